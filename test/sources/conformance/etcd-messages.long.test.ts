import { etcdConformance, OF_MESSAGES } from './etcd.ts'

await etcdConformance(OF_MESSAGES)
