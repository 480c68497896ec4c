import { natsRig } from './nats.js'
import { rabbitRig } from './rabbit.js'
import { sqsRig } from './sqs.js'

export const RIGS = [sqsRig, rabbitRig, natsRig]
