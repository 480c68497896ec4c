/** Ends a request in every way at every point before its message is written. The message must stay as good as new. */
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { type Fault, faultyBackend } from 'millrace/testing'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { served, socketPair, untilNoConsumer, untilWaiting } from '../support/http/client.ts'
import { expectStats, queueOn } from '../support/queues.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { gate, tick, until } from '../support/wait.ts'

ignoreStalls()

const redis = await startRedis()
const BACKENDS = { memory: memoryBackend(), redis: redisBackend(redis.url) }
afterAll(async () => {
  await BACKENDS.redis.close()
  await redis.stop()
})

const REQUESTS = {
  'a long poll': 'POST /queues/q/receive HTTP/1.1\r\nHost: x\r\nContent-Length: 20\r\n\r\n{"timeoutMs":300000}',
  'a batch':
    'POST /queues/q/batch/receive HTTP/1.1\r\nHost: x\r\nContent-Length: 30\r\n\r\n{"timeoutMs":300000,"limit":5}',
  'a stream': 'GET /queues/q/stream?credit=5 HTTP/1.1\r\nHost: x\r\n\r\n',
  'a stream with autoAck': 'GET /queues/q/stream?autoAck=true HTTP/1.1\r\nHost: x\r\n\r\n',
}
const CUTS = ['the client closes', 'the client resets', 'the server closes'] as const
/** More than the buffers of both sockets take. */
const HUGE = 'x'.repeat(12_000_000)

type Hook = 'authorize' | 'queues' | 'schema'

async function setUp(store: keyof typeof BACKENDS, request: string) {
  const resumed = gate()
  const hooks = new Map<Hook, () => void>()
  const pass = async <T>(hook: Hook, value: T) => {
    hooks.get(hook)?.()
    if (hooks.has(hook)) await resumed.promise
    return value
  }
  const schema = {
    '~standard': { version: 1 as const, vendor: 'test', validate: (value: unknown) => pass('schema', { value }) },
  }
  const backend = faultyBackend(BACKENDS[store])
  // No lease ends during a test, so only a release brings a message back.
  const options = { leaseMs: 600_000, limits: { maxPayloadBytes: 2 * HUGE.length } }
  const queue = queueOn(backend, { ...options, schema })
  const other = queueOn(faultyBackend(BACKENDS[store]), options, queue.name)
  const { server } = await served(queue, {
    authorize: () => pass('authorize', true),
    queues: () => pass('queues', queue),
  })
  const { client, accepted } = await socketPair(server.url)
  const enqueue = (payload = 'a') => other.enqueue(payload, { id: 'm' })
  const send = async (text = request) => {
    client.write(text)
    await until('the server has read the request', () => accepted.bytesRead === text.length)
  }
  const hold = (where: Hook | Fault) => {
    if (typeof where === 'string') return new Promise<void>((resolve) => hooks.set(where, resolve))
    const fault = backend.inject(where)
    void resumed.promise.then(fault.release)
    return fault.reached
  }
  return { request, queue, other, server, client, accepted, enqueue, send, hold, resume: resumed.open }
}

type Stage = Awaited<ReturnType<typeof setUp>>

const heldIn =
  (where: Hook | Fault) =>
  async ({ enqueue, hold, send }: Stage) => {
    await enqueue()
    await Promise.all([hold(where), send()])
  }

type Points = Record<string, (stage: Stage) => Promise<unknown>>

/** The request has not reached the store yet, so one store is enough. */
const EARLY_POINTS: Points = {
  'in the head of the request': ({ enqueue, send, request }) => enqueue().then(() => send(request.slice(0, 30))),
  'before its last byte': ({ enqueue, send, request }) => enqueue().then(() => send(request.slice(0, -1))),
  'in authorize': heldIn('authorize'),
  'in the search for the queue': heldIn('queues'),
}

const POINTS: Points = {
  'while the queue opens': heldIn({ verb: 'settings', kind: 'hold-reply' }),
  'while the claim is on its way': heldIn({ verb: 'claim', kind: 'hold-request' }),
  'while the reply is on its way': heldIn({ verb: 'claim', kind: 'hold-reply' }),
  'in the schema': heldIn('schema'),
  'while it waits': ({ send, queue }) => send().then(() => untilWaiting(queue)),
  'while two requests wait on one connection': ({ send, queue, request }) =>
    send(request + request).then(() => untilWaiting(queue, 2)),
  async 'when a message has woken it'({ send, queue, hold, enqueue }) {
    await send()
    await untilWaiting(queue)
    await Promise.all([hold({ verb: 'claim', kind: 'hold-reply' }), enqueue()])
  },
}

async function inTheWrite({ enqueue, send, accepted, other }: Stage) {
  await enqueue(HUGE)
  await other.enqueue('behind it')
  await send()
  await until('the socket is full', () => accepted.writableLength > HUGE.length)
  await expectStats(other, { claimed: 1, ready: 1 })
}

async function cutAndCheck(stage: Stage, cut: (typeof CUTS)[number]) {
  const { server, client, accepted, queue, other } = stage
  const warn = vi.spyOn(process, 'emitWarning')
  if (cut === 'the server closes') {
    const closed = server.close()
    await tick()
    stage.resume()
    await closed
    await expectStats(other, { claimed: 0 })
  } else {
    if (cut === 'the client closes') client.resume().destroy()
    else client.resetAndDestroy()
    await until('the server has seen the end', () => accepted.closed)
    stage.resume()
  }
  await tick()
  await untilNoConsumer(queue)
  await stage.enqueue()
  await until('no claim is left', async () => (await other.stats()).claimed === 0)
  const { id, attempt, deliveryCount } = (await other.tryReceive()) ?? {}
  expect({ id, attempt, deliveryCount }).toEqual({ id: 'm', attempt: 1, deliveryCount: 1 })
  await expectStats(other, { claimed: 1, ackedTotal: 0 })
  expect(warn).not.toHaveBeenCalled()
  await other.purge({ state: 'claimed' })
}

describe.each(['memory', 'redis'] as const)('on %s', (store) => {
  describe.each(Object.entries(REQUESTS))('%s consumes nothing', (_, request) => {
    describe.each(CUTS)('if %s', (cut) => {
      // A huge message takes its time on Redis, so one kind of cut must do there.
      const hasWrite = store === 'memory' || cut === 'the client resets'
      it.each(
        Object.entries({
          ...(store === 'memory' && EARLY_POINTS),
          ...POINTS,
          ...(hasWrite && { 'in the write': inTheWrite }),
        }),
      )('%s', async (_, reach) => {
        const stage = await setUp(store, request)
        await reach(stage)
        await cutAndCheck(stage, cut)
      })
    })
  })
})
