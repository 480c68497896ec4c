import { etcdConformance } from './etcd.ts'
import { OF_STORE } from './runner.ts'

await etcdConformance(OF_STORE)
