/** The lines of a real logger. pino falls back on a writer of its own at a cycle, and redacts in a copy of the object. */
import { inspect } from 'node:util'
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { pino } from '../support/clients/pino.js'
import { memoryQueue } from '../support/queues.ts'
import { reservePort } from '../support/servers/free-ports.ts'

function logged(value: object, ...redact: string[]) {
  const lines: string[] = []
  pino({ base: null, timestamp: false, redact }, { write: (line) => lines.push(line) }).info(value)
  return JSON.parse(lines[0])
}

it('a delivery shows its message, without the fields that the logger redacts', async () => {
  const { queue } = memoryQueue()
  await queue.enqueue({ card: '4111' }, { id: 'a', key: 'anna', headers: { cookie: 'crumb' } })
  const delivery = await queue.receive()
  const paths = ['payload.card', 'headers.cookie', 'key']
  const redacted = { id: 'a', key: '[Redacted]', headers: { cookie: '[Redacted]' }, payload: { card: '[Redacted]' } }
  const line = logged({ delivery }, ...paths.map((path) => `delivery.${path}`))
  expect(line.delivery).toEqual({ ...JSON.parse(JSON.stringify(delivery)), ...redacted })
  expect(logged(delivery, ...paths)).toEqual({ level: 30, queue: queue.name, renewals: {}, ...redacted })
  expect([delivery.payload, delivery.headers]).toEqual([{ card: '4111' }, { cookie: 'crumb' }])
  await delivery.ack()
})

it('so does the delivery of a run and of its step, in a middleware', async () => {
  const seen: object[] = []
  const middleware = [{ work: ({ deliveries }, next) => seen.push(...deliveries) && next() }]
  await using order = new Workflow('order', { backend: memoryBackend(), middleware })
  order.work((run) => run.do('pay', () => {})).catch(() => {})
  await order.start(1, { id: 'a' })
  await order.outcome('a')
  expect(seen.length).toBeGreaterThan(1)
  for (const delivery of seen) expect(logged({ delivery }, 'delivery.payload').delivery.id).toBe(delivery.id)
})

it.each([
  ['redis', redisBackend],
  ['postgres', postgresBackend],
  ['etcd', etcdBackend],
])('a backend of %s shows its server, and no object shows its password', async (name, open) => {
  const { port, release } = await reservePort()
  onTestFinished(release)
  const backend = open(`${name}://ada:s3cr3t@127.0.0.1:${port}`)
  const queue = new Queue('mails', { backend })
  expect(logged({ backend }).backend).toEqual({ name, server: { address: '127.0.0.1', port } })
  for (const each of [backend, queue, queue.source()])
    expect(inspect([each, logged(each), logged({ each })], { depth: null })).not.toContain('s3cr3t')
  await backend.close()
})
