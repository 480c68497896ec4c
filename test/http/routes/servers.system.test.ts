import { it, onTestFinished } from 'vitest'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { startRedis } from '../../support/servers/redis-server.js'
import { takeCourse } from './course.js'
import { storeOf } from './operator.js'

it.for([
  ['redis', startRedis],
  ['etcd', startEtcd],
] as const)('each route answers as the OpenAPI file says, on %s', async ([kind, start]) => {
  const server = await start()
  onTestFinished(async () => void (await server.stop()))
  await takeCourse(storeOf(kind, server.url))
})
