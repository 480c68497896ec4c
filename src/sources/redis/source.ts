/**
 * Builds the source text of the Lua script from the files in `lua/`, for `backend.ts`. The build replaces this module
 * with the finished text, so that the published package reads no files and can be bundled.
 *
 * The files of `lua/`, in reading order:
 *
 *   constants.ts    the upper-case constants that the Lua uses
 *   head.lua        reads the clock, and loads and saves the state of a queue
 *   run.lua         the main loop, which runs the operations of one script call
 *   fast-path.lua   optimised versions of the plain enqueue, claim and ack
 *   lifecycle/      the queue logic. Files and functions are named after their TypeScript versions in `sources/lifecycle`
 *   store/          the parts that only Redis needs. Start with `verbs.lua` and `wire.lua`
 *   assemble.ts     joins the files, checks every name, and formats the integer arguments of commands
 */
import { readdirSync, readFileSync } from 'node:fs'
import { assemble, type LuaFile } from './lua/assemble.ts'
import { COMMANDS, CONSTANTS } from './lua/constants.ts'

const FOLDER = new URL('./lua/', import.meta.url)

function read(name: string): LuaFile {
  return { name, text: readFileSync(new URL(name, FOLDER), 'utf8') }
}

function readAll(folder: string): LuaFile[] {
  const names = readdirSync(new URL(folder, FOLDER)).filter((name) => name.endsWith('.lua'))
  return names.sort().map((name) => read(`${folder}/${name}`))
}

/**
 * Builds a script with `main` as its entry point and all Lua modules. `commands` are the extra Redis commands that it
 * may call. @internal
 */
export function scriptWith(main: LuaFile, commands: Readonly<Record<string, number>> = {}): string {
  return assemble({
    heads: [read('head.lua'), read('fast-path.lua')],
    modules: [...readAll('lifecycle'), ...readAll('store')],
    main,
    constants: CONSTANTS,
    commands: { ...COMMANDS, ...commands },
  })
}

export const SOURCE = scriptWith(read('run.lua'))
