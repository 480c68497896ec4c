import { etcdConformance } from './etcd.ts'
import { QUICK } from './runner.ts'

await etcdConformance(QUICK)
