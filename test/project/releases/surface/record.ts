/** `npm run surface`: records additions to the public surface. It refuses removals and incompatible changes. */

import { writeSnapshot } from '../../../support/releases/surface/entries.js'
import { readSurface } from './current.js'

writeSnapshot(await readSurface())
