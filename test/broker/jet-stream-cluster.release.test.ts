/** All promises on a cluster of NATS. A stall of several seconds makes its nodes elect a leader, and can fail these tests. */

import { natsClusterRig } from '../support/broker/rigs/nats.ts'
import { keepsPromises } from './promises.real-time.ts'

await keepsPromises(natsClusterRig)
