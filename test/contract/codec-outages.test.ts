import {
  type AsyncCodec,
  BackendUnavailableError,
  type Codec,
  consume,
  json,
  type QueueOptions,
  RetryAfter,
  toQueue,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Task, Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../support/fake-clock.ts'
import { expectStats, memoryQueue, queueOn } from '../support/queues.ts'

aroundEach(onFakeClock)

const QUIET = { maxDeliveries: 1, onWarning: () => {} }

describe.each([
  ['RetryAfter', () => new RetryAfter(1_000)],
  ['BackendUnavailableError', () => new BackendUnavailableError('the key service is down')],
])('%s', (name, makeError) => {
  /** Codecs whose key service goes down for 2.5 s when they first encode or decode this value. */
  function downAt(verb: 'encode' | 'decode', trigger: unknown) {
    let downFor: (() => number) | undefined
    const refused: unknown[] = []
    const check = (called: string, value: unknown): unknown => {
      if (called === verb && value === trigger) downFor ??= stopwatch()
      if (called !== verb || !downFor || downFor() >= 2_500) return value
      refused.push(value)
      throw makeError()
    }
    const sync: Codec<unknown> = {
      name: 'own',
      encode: (value) => json().encode(check('encode', value)),
      decode: (bytes) => check('decode', json().decode(bytes)),
    }
    const codec: AsyncCodec<unknown> = {
      name: 'own',
      encode: async (value) => sync.encode(value),
      decode: async (bytes) => sync.decode(bytes),
    }
    const schema = {
      '~standard': { version: 1, vendor: 'own', validate: async (value: unknown) => ({ value: check(verb, value) }) },
    } as const
    return { sync, codec, schema, refused }
  }

  async function holding(payloads: unknown[], options: Partial<QueueOptions<unknown>> = {}) {
    const { queue: producer, backend } = memoryQueue<unknown>({
      ...QUIET,
      ...(options.codec && { codec: { ...json(), name: 'own' } }),
    })
    await producer.enqueueAll(payloads.map((payload) => ({ payload, id: String(payload) })))
    return { producer, backend, queue: queueOn(backend, { ...QUIET, ...options }, producer.name) }
  }

  it.each([
    ['codec', 'codec'],
    ['sync', 'codec'],
    ['schema', 'schema'],
  ] as const)('from a decode (%s) pauses the worker, counts nothing, and keeps the order', async (kind, option) => {
    const outage = downAt('decode', 3)
    const payloads = Array.from({ length: 50 }, (_, index) => index)
    const warnings: string[] = []
    const { queue } = await holding(payloads, { [option]: outage[kind], onWarning: ({ code }) => warnings.push(code) })
    const handled: unknown[] = []
    await consume(queue.source({ until: 'empty' }), (d) => handled.push([d.payload, d.attempt, d.deliveryCount]), {
      concurrency: 8,
    })
    expect(handled).toEqual(payloads.map((payload) => [payload, 1, 1]))
    expect(outage.refused).toEqual([3, 3, 3])
    expect(warnings).toEqual(['MILLRACE_CODEC_UNAVAILABLE'])
  })

  it('leaves the message to a worker whose codec works, and does not delay a stop', async () => {
    const { queue, producer } = await holding([], { codec: downAt('decode', 'a').codec })
    const elapsed = stopwatch()
    const source = queue.source()
    const working = consume(source, () => {})
    await pass(1)
    const taking = producer.take()
    await pass(1)
    await producer.enqueue('a')
    expect(await taking).toBe('a')
    await source.stop()
    expect(await working).toMatchObject({ released: 1, acked: 0 })
    expect(elapsed()).toBe(2)
  })

  it('rejects a receive whose time ends during the outage, and lets a longer one wait', async () => {
    const { queue } = await holding(['a'], { codec: downAt('decode', 'a').codec })
    const elapsed = stopwatch()
    await expect(queue.tryTake()).rejects.toThrow(BackendUnavailableError)
    await expect(queue.receive({ timeoutMs: 100 })).rejects.toMatchObject({ cause: { name } })
    expect(elapsed()).toBe(100)
    expect(await queue.take({ timeoutMs: 5_000 })).toBe('a')
  })

  it('rejects a purge of undecodable dead letters, and deletes none', async () => {
    const { queue, producer } = await holding(['a'], { codec: downAt('decode', 'a').codec })
    await (await producer.receive())?.deadLetter('no')
    await expect(queue.deadLetters.purgeAll(({ payload }) => payload === undefined)).rejects.toMatchObject({ name })
    await expectStats(queue, { dead: 1 })
  })

  it.each(['forward', 'enqueue', 'deadLetter'] as const)('from the target of %s counts no attempt', async (way) => {
    const { queue, backend } = await holding(['a'])
    const to = queueOn(backend, { codec: downAt('encode', 'a').codec })
    const source = queue.source({ until: 'idle' })
    if (way === 'forward') await toQueue(source, to)
    else if (way === 'enqueue') await consume(source, ({ payload }) => to.enqueue(payload))
    else await consume(source, () => Promise.reject(new Error('no')), { deadLetter: { to } })
    expect(await to.tryTake()).toBe('a')
  })

  it.each(['encode', 'decode'] as const)('from the %s of a reply delays it, and repeats no work', async (verb) => {
    const { codec, refused } = downAt(verb, 1)
    const { queue } = await holding([], { resultCodec: codec })
    let calls = 0
    const reply = queue.request('a')
    await consume(queue.source({ until: 'empty' }), () => ++calls)
    expect([await reply, calls, refused.length]).toEqual([1, 1, 3])
  })

  it('from the encode of a result holds up a stop only for the grace', async () => {
    const { queue } = await holding(['a'], { resultCodec: downAt('encode', 1).codec })
    const source = queue.source({ graceMs: 100 })
    const failures: unknown[] = []
    const working = consume(source, () => 1, { storeResult: true, onFailure: (failure) => failures.push(failure) })
    await pass(10)
    await source.stop()
    expect([await working, failures]).toMatchObject([{ released: 1 }, []])
  })

  it.each([
    ['decode', 'input'],
    ['encode', 'again'],
    ['encode', 'emitted'],
    ['encode', 'of closure'],
    ['decode', 'of closure'],
    ['encode', 'for task'],
    ['decode', 'for task'],
    ['encode', 'of task'],
    ['decode', 'of task'],
    ['encode', 'child'],
    ['encode', 'of closure, of task, of child'],
  ] as const)('from the %s of the value "%s" only delays a run', async (verb, value) => {
    const { sync, codec, refused } = downAt(verb, value)
    const backend = memoryBackend()
    const task = new Task('task', { backend, codec, resultCodec: codec, ...QUIET })
    const workflow = new Workflow('flow', { backend, codec: sync, onWarning: () => {} })
    const workers = Promise.allSettled([
      task.work(() => 'of task'),
      workflow.work(async (run, input) => {
        if (input === 'input') return run.restart('again')
        if (input === 'child') return 'of child'
        const first = await run.do(
          'closure',
          ({ emit }) => {
            emit('emitted')
            return 'of closure'
          },
          { maxDeliveries: 1 },
        )
        return [first, await run.step('task', task, 'for task'), await run.step('child', workflow, 'child')].join(', ')
      }),
    ])
    const { id } = await workflow.start('input')
    const outcome = await workflow.outcome(id, { timeoutMs: 20_000 })
    await Promise.all([backend.close(), workers])
    expect(outcome).toEqual({ state: 'done', result: 'of closure, of task, of child' })
    expect(refused).toContain(value)
  })

  it('from the decode of a result does not make a cancel skip the undos', async () => {
    const backend = memoryBackend()
    const workflow = new Workflow('flow', { backend, codec: downAt('decode', 'paid').sync, onWarning: () => {} })
    const refunds: string[] = []
    const working = workflow.work(async (run) => {
      const payment = await run.do('charge', () => 'paid')
      run.undo('refund', () => refunds.push(payment))
      await run.waitFor('never')
    })
    const { id } = await workflow.start(null)
    await pass(500)
    await workflow.cancel(id)
    await workflow.outcome(id, { timeoutMs: 20_000 })
    await Promise.allSettled([backend.close(), working])
    expect(refunds).toEqual(['paid'])
  })
})
