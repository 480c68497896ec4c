import { etcdConformance } from './etcd.ts'
import { DRIVER_WAITS } from './runner.ts'

await etcdConformance(DRIVER_WAITS)
