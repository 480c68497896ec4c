import { etcdConformance, OF_CONSUMERS } from './etcd.ts'

await etcdConformance(OF_CONSUMERS)
