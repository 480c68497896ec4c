/** `npm run surface`: records additions to the public surface. It refuses removals and incompatible changes. */
import { readSurface } from './current.js'
import { writeSnapshot } from './entries.js'

writeSnapshot(await readSurface())
