import { natsClusterRig, natsRig } from './nats.js'
import { rabbit4Rig, rabbitRig } from './rabbit.js'
import { motoRig, sqsRig } from './sqs.js'

/** One rig of each broker, for the bench. */
export const RIGS = [sqsRig, rabbitRig, natsRig]
export const ALL_RIGS = [...RIGS, motoRig, rabbit4Rig, natsClusterRig]
