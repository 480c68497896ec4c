import { expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { startPgBouncer } from '../../../support/servers/postgres/pgbouncer.ts'
import { startPostgresService } from '../../../support/servers/postgres/service.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { until } from '../../../support/wait.ts'

ignorePostgresStalls()

it('a stalled synchronous standby confirms no call, and piles up no sessions, also behind a pooler', async () => {
  const [rig, other] = [new Rig(onTestFinished), new Rig(onTestFinished)]
  const service = await rig.use(startPostgresService())
  const { primary } = service
  const pooler = await rig.use(startPgBouncer(primary, { default_pool_size: 10 }))
  const queues = [rig.client(primary.url), other.client(pooler.url)]
  for (const queue of queues) await queue.enqueue('a')
  const standby = await service.addSynchronousStandby()
  await standby.kill()

  const ownCommit = primary.query('CREATE TABLE orders ()')
  const [confirmed, seen] = [[] as unknown[], new Set<unknown>()]
  for (const queue of queues) queue.enqueue('b').then((answer) => confirmed.push(answer), String)
  const waiting = () => primary.query(`SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'`)
  await until('both clients have replaced a session', async () => {
    for (const { pid } of await waiting()) seen.add(pid)
    return seen.size >= 5
  })
  await expect.poll(waiting).toHaveLength(3)
  expect(confirmed).toEqual([])

  await Promise.all([standby.restart(), ownCommit])
  for (const queue of queues) await expectStats(queue, { enqueuedTotal: 2 })
})
