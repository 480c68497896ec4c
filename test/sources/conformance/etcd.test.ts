import { etcdConformance, QUICK } from './etcd.js'

await etcdConformance(QUICK)
