/** ioredis has timers and sockets that no clock of ours shows. Only a count of the whole process finds them. */
import { run } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { it } from 'vitest'
import { within } from '../../support/real-time.ts'
import { backendOn, freshServer, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'
import { closeEarly, TARGETS } from './early-closes.ts'

ignoreStalls()

const resources = () => process.getActiveResourcesInfo().length

it('closed backends leave nothing that holds the process, whether they were connecting or idle', async () => {
  const server = await freshServer()
  const before = resources()
  const queue = queueOn(backendOn(server.url))
  run(queue.source()).catch(() => {})
  await until('it listens', async () => String(await server.command('PUBSUB', 'CHANNELS')) !== '')
  await queue.close()
  await within(1_000, 'the idle one has left nothing', () => resources() <= before)
  for (const [, target] of TARGETS) await closeEarly(() => redisBackend(target(server)))
  await within(3_000, 'nothing is open', () => resources() <= before)
})
