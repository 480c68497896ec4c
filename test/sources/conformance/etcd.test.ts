import { etcdConformance } from './etcd.js'
import { QUICK } from './runner.js'

await etcdConformance(QUICK)
