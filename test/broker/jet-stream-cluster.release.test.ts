/** All promises on a cluster of NATS. A stall of several seconds makes its nodes elect a leader, and can fail these tests. */
import { keepsPromises } from './promises.system.js'
import { natsClusterRig } from './rigs/nats.js'

await keepsPromises(natsClusterRig)
