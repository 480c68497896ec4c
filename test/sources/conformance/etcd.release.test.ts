import { etcdConformance } from './etcd.ts'
import { OF_ENGINE } from './runner.ts'

await etcdConformance(OF_ENGINE)
