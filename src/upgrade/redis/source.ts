/**
 * The text of the script that converts a queue. The build replaces this module by one with the finished text.
 */
import { readFileSync } from 'node:fs'
import { scriptWith } from '../../sources/redis/source.ts'

const main = { name: 'convert.lua', text: readFileSync(new URL('./convert.lua', import.meta.url), 'utf8') }

export const SOURCE = scriptWith(main, { HEXISTS: 2, LPUSH: 2 })
