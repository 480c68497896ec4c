/**
 * Assembles the Lua script that upgrades a Redis queue, from `convert.lua` and the Redis backend's Lua modules.
 * `store.ts` runs it. In the published package, the build replaces this module with the finished script text.
 */
import { readFileSync } from 'node:fs'
import { scriptWith } from '../../sources/redis/source.ts'

const main = { name: 'convert.lua', text: readFileSync(new URL('./convert.lua', import.meta.url), 'utf8') }

export const SOURCE = scriptWith(main, { HEXISTS: 2, LPUSH: 2 })
