/**
 * The text of the script that converts a queue. The build replaces this module by one with the finished text.
 */
import { readFileSync } from 'node:fs'
import { scriptWith } from '../../sources/redis/source.js'

export const SOURCE = scriptWith(readFileSync(new URL('./convert.lua', import.meta.url), 'utf8'))
