import { etcdConformance, OF_CONSUMERS } from './etcd.js'

await etcdConformance(OF_CONSUMERS)
