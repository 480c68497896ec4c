/**
 * The adapter sends the same requests to a cluster as to one server. Only the loss of a node or of a worker can differ. A stall of
 * the machine makes the nodes elect a leader, which may cost a message a delivery, and these tests allow that.
 */

import { natsClusterRig } from '../support/broker/rigs/nats.ts'
import { outlastsCrashes, startForFile } from './promises.real-time.ts'

const { server, filled } = await startForFile(natsClusterRig)
outlastsCrashes(natsClusterRig, server, filled)
