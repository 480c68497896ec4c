/**
 * The text of the script. The build replaces this module by one with the finished text, so that the published package
 * reads no files and can be bundled.
 *
 * The files of `lua/`, in reading order:
 *
 *   constants.ts    the words in capitals
 *   head.lua        the time, and how a queue is read and saved
 *   run.lua         runs the operations of a call
 *   fast-path.lua   the plain enqueue, claim and ack
 *   lifecycle/      the rules of a message's life. Files and functions have the names of their twins in `sources/lifecycle`
 *   store/          the parts that only Redis needs. Begin with `verbs.lua` and `wire.lua`
 *   assemble.ts     puts them together, checks each name, and formats the integers of commands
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

/** A script whose `main` file can use all modules, and more commands. @internal */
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
