import { expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../../support/queues.ts'
import { postgresUrl, startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import { startTcpProxy } from '../../../support/servers/tcp-proxy.ts'
import { expectRefusal, expectToWork, hasListener, Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { followed } from '../../../support/traffic.ts'
import { until } from '../../../support/wait.ts'

ignorePostgresStalls()

it('refuses a read-only replica with the cause, whether it has the tables or not, and works after its promotion', async () => {
  const rig = new Rig(onTestFinished)
  const primary = await rig.use(startPostgres())
  await rig.client(primary.url).stats()
  const replica = await rig.use(startPostgres({ standbyOf: primary }))
  const queue = rig.client(replica.url)
  await expectRefusal(queue, /read-only.*primary/)
  await expectRefusal(new Rig(onTestFinished).client(replica.url), /read-only.*primary/)
  await replica.promote()
  await expectToWork(queue)
})

it('a worker waits while its address leads to a standby, and leaves the standby when the address leads back', async () => {
  const rig = new Rig(onTestFinished)
  const primary = await rig.use(startPostgres())
  let target = primary
  const address = await rig.use(startTcpProxy(() => target.port))
  const queue = rig.client(postgresUrl(address))
  const worker = followed(queue)
  await queue.stats()
  target = await rig.use(startPostgres({ standbyOf: primary }))
  address.resetAll()
  const enqueued = queue.enqueue('a', { id: 'a' })
  await until('the standby has refused a write', () => target.log.includes('read-only transaction'))
  target = primary
  expect(await enqueued).toEqual({ id: 'a', status: 'enqueued' })
  await expect.poll(() => worker.seen).toEqual(['a 1'])
})

it.concurrent.for(['its URL', 'a listenUrl'])(
  'a worker that listens by %s leaves an old primary that is read-only',
  async (by, { onTestFinished }) => {
    const rig = new Rig(onTestFinished)
    const blue = await rig.use(startPostgres())
    let target = blue
    const url = postgresUrl(await rig.use(startTcpProxy(() => target.port)))
    const queue = rig.queue(rig.backend(url, by === 'its URL' ? {} : { listenUrl: url }), {}, 'jobs')
    const worker = followed(queue)
    await queue.stats()
    await until('the worker listens', () => hasListener(blue))
    const green = await rig.use(startPostgres({ standbyOf: blue }))
    await green.promote()
    target = green
    await blue.query('ALTER SYSTEM SET default_transaction_read_only = on')
    await blue.query('SELECT pg_reload_conf()')
    await until('the worker listens to the new primary', () => hasListener(green))
    await rig.client(green.url).enqueue('a', { id: 'a' })
    await until('the worker has the message', () => worker.seen.includes('a 1'))
    await worker.stop()
  },
)

it('goes on from the state of a standby that lacks the last commits, and takes no ack of a claim that was lost', async () => {
  const rig = new Rig(onTestFinished)
  const primary = await rig.use(startPostgres())
  const standby = await rig.use(startPostgres({ standbyOf: primary }))
  let target = primary
  const address = await rig.use(startTcpProxy(() => target.port))
  const [one, other] = [1, 2].map(() => rig.client(postgresUrl(address), { leaseMs: 600_000 }))
  await one.enqueueAll(['a', 'b'].map((id) => ({ payload: id, id })))
  await other.stats()
  const copied = () => standby.query(`SELECT FROM ${rig.schema}.messages`).catch(() => [])
  await expect.poll(copied).toHaveLength(2)
  await standby.promote()
  const lost = await one.receive()
  await (await one.receive()).ack()
  await one.enqueue('never copied')

  target = standby
  await primary.kill()
  const held = await other.receive()
  expect([lost.id, held.id]).toEqual(['a', 'a'])
  expect([await lost.ack(), await held.ack()]).toEqual(['stale', 'settled'])
  expect((await one.receive()).id).toBe('b')
  await expectStats(one, { enqueuedTotal: 2, ackedTotal: 1, claimed: 1 })
})
