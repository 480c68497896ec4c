/**
 * The version of the package. The build replaces this module by one with the finished text, so that it can be bundled.
 */
import { readFileSync } from 'node:fs'

export const VERSION: string = JSON.parse(
  readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'),
).version
