import { natsClusterRig, natsRig } from './nats.js'
import { rabbitRig } from './rabbit.js'
import { motoRig, sqsRig } from './sqs.js'

/** One rig of each broker, for the bench. */
export const RIGS = [sqsRig, rabbitRig, natsRig]
export const ALL_RIGS = [...RIGS, motoRig, natsClusterRig]
