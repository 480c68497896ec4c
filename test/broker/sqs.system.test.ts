import { keepsPromises } from './promises.system.js'
import { sqsRig } from './rigs/sqs.js'
import { passesSqsCases } from './sqs-cases.system.js'

passesSqsCases((await keepsPromises(sqsRig)).port)
