import { keepsPromises } from './promises.system.js'
import { natsClusterRig } from './rigs/nats.js'

await keepsPromises(natsClusterRig)
