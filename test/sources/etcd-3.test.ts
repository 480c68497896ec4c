/** The second half of the suite. `vitest.config.ts` leaves it out unless the run is whole. */
import { etcdConformance } from './etcd/conformance.js'

await etcdConformance({ first: 1, every: 2 })
