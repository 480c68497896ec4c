/**
 * The version of the package, for the `about` route. The build replaces this module with a constant, so that the
 * published code reads no file and can be bundled.
 */
import { readFileSync } from 'node:fs'

export const VERSION: string = JSON.parse(
  readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'),
).version
