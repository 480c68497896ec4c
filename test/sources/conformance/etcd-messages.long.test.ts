import { etcdConformance, OF_MESSAGES } from './etcd.js'

await etcdConformance(OF_MESSAGES)
