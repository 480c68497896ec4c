import { natsClusterRig, natsRig } from './nats.ts'
import { rabbit4Rig, rabbitRig } from './rabbit.ts'
import { motoRig, sqsRig } from './sqs.ts'

export const ALL_RIGS = [sqsRig, rabbitRig, natsRig, motoRig, rabbit4Rig, natsClusterRig]
