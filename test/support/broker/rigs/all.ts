import { natsClusterRig, natsRig } from './nats.js'
import { rabbit4Rig, rabbitRig } from './rabbit.js'
import { motoRig, sqsRig } from './sqs.js'

export const ALL_RIGS = [sqsRig, rabbitRig, natsRig, motoRig, rabbit4Rig, natsClusterRig]
