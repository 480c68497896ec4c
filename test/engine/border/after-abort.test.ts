import { EventEmitter, on, once } from 'node:events'
import {
  batch,
  type ConsumeOptions,
  concatMap,
  consume,
  type Delivery,
  type HandlerOptions,
  handle,
  mergeMap,
  mergeMapSettled,
  pipe,
  Queue,
  type QueueOptions,
  run,
  type Summary,
  toQueue,
} from 'millrace'
import { Workflow } from 'millrace/workflow'
import * as rx from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'

aroundEach(onFakeClock)

type Start = (queue: Queue<string>, options: HandlerOptions, signal: AbortSignal) => Promise<Summary>

async function endQuietly({ signal }: Delivery<string>): Promise<string> {
  await once(signal, 'abort')
  return 'half'
}

async function setUp(options: Partial<QueueOptions<string>> = {}, ids = ['a']) {
  const warnings: string[] = []
  const { queue } = memoryQueue({ ...options, onWarning: ({ code }) => warnings.push(code) })
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  return { queue, warnings }
}

function abortedAt(ms: number): AbortSignal {
  const controller = new AbortController()
  void pass(ms).then(() => controller.abort())
  return controller.signal
}

const STARTS: Record<string, Start> = {
  work: (queue, options, signal) => queue.work(endQuietly, { ...options, signal }),
  concatMap: (queue, options, signal) => run(pipe(queue.source(), concatMap(endQuietly, options)), { signal }),
  mergeMapSettled: (queue, options, signal) =>
    run(pipe(queue.source(), mergeMapSettled(endQuietly, 2, options)), { signal }),
  handle: (queue, options, signal) => run(pipe(queue.source(), rx.mergeMap(handle(endQuietly, options))), { signal }),
  toQueue: (queue, options, signal) => toQueue(queue.source(), memoryQueue().queue, endQuietly, { ...options, signal }),
  'a batch': (queue, options, signal) =>
    run(
      pipe(
        queue.source(),
        batch({ size: 2, withinMs: 1 }),
        mergeMap((all) => Promise.all(all.map(endQuietly)), 1, options),
      ),
      { signal },
    ),
  'an Observable': (queue, options, signal) =>
    queue.work((d) => rx.fromEvent(d.signal, 'abort').pipe(rx.take(1)), { ...options, signal }),
}

describe.each<[string, Partial<QueueOptions<string>>]>([
  ['without middleware', {}],
  ['inside middleware', { middleware: [{ work: (_, next) => next() }] }],
])('%s', (_, queueOptions) => {
  describe.each(Object.entries(STARTS))('a return after a stop, in %s,', (_, start) => {
    it.each([
      ['is released with discard', { afterAbort: 'discard' }, { acked: 0, released: 1 }, []],
      ['is acked with keep', { afterAbort: 'keep' }, { acked: 1 }, []],
      ['is released by default', {}, { acked: 0, released: 1 }, []],
    ] as const)('%s', async (_, options, summary, codes) => {
      const { queue, warnings } = await setUp(queueOptions)
      expect(await start(queue, options, abortedAt(10))).toMatchObject(summary)
      expect(warnings).toEqual(codes)
    })
  })

  it('a return after timeoutMs fails the attempt', async () => {
    const { queue } = await setUp({ ...queueOptions, maxDeliveries: 1 })
    await consume(queue.source({ until: 'empty' }), endQuietly, { timeoutMs: 10 })
    expect(await queue.outcome('a')).toEqual({ state: 'dead', reason: expect.stringMatching(/^HandlerTimeoutError/) })
  })

  it.each([
    ['is acked by default', {}, 'done'],
    ["fails with 'discard'", { afterAbort: 'discard' }, 'dead'],
  ] as const)('a generator that outlasts timeoutMs in its last step %s', async (_, options, state) => {
    const { queue } = await setUp({ ...queueOptions, maxDeliveries: 1 })
    async function* handler() {
      yield await pass(100)
    }
    await consume(queue.source({ until: 'empty' }), handler, { timeoutMs: 10, ...options })
    expect(await queue.outcome('a')).toMatchObject({ state })
  })

  describe('an async generator that is stopped in its first await', () => {
    /** Each step takes 100 ms, and the `finally` 5 ms. The stop comes after 10 ms. */
    async function stopGenerator(steps: number, options: ConsumeOptions) {
      const { queue, warnings } = await setUp(queueOptions)
      const elapsed = stopwatch()
      const seen: { claimedInFinally?: number } = {}
      async function* handler() {
        try {
          for (let step = 0; step < steps; step += 1) yield await pass(100)
        } finally {
          await pass(5)
          seen.claimedInFinally = (await queue.stats()).claimed
        }
      }
      const summary = await queue.work(handler, { ...options, signal: abortedAt(10) })
      return { ...summary, seen, warnings, tookMs: elapsed() }
    }

    it.each([
      ['is acked if it then yields its result and ends', 1, {}, { acked: 1, tookMs: 105 }],
      ['is closed at its second yield', 1_000, {}, { released: 1, tookMs: 205 }],
      ['is closed at its first yield with discard', 1, { afterAbort: 'discard' }, { released: 1, tookMs: 105 }],
      ['runs to its end with keep', 5, { afterAbort: 'keep' }, { acked: 1, tookMs: 505 }],
    ] as const)('%s, and holds its message until its finally has run', async (_, steps, options, expected) => {
      expect(await stopGenerator(steps, options)).toMatchObject({
        ...expected,
        seen: { claimedInFinally: 1 },
        warnings: [],
      })
    })

    it('loses its message at the end of the grace, and is then closed', async () => {
      const stopped = await stopGenerator(1_000, { afterAbort: 'keep', graceMs: 250 })
      await pass(50)
      expect(stopped).toMatchObject({ released: 1, tookMs: 260, seen: { claimedInFinally: 0 } })
    })

    it('is released if it has read its signal and ends quietly', async () => {
      const { queue } = await setUp(queueOptions)
      async function* handler(delivery: Delivery<string>) {
        yield 'half'
        await endQuietly(delivery)
      }
      expect(await queue.work(handler, { signal: abortedAt(10) })).toMatchObject({ acked: 0, released: 1 })
    })
  })
})

it('a generator does not pass a yield after its message was cancelled', async () => {
  const { queue } = await setUp()
  const steps: string[] = []
  await consume(queue.source({ until: 'empty' }), async function* () {
    await queue.cancel('a')
    await pass(100)
    yield steps.push('prepare')
    yield steps.push('commit')
  })
  expect(steps).toEqual(['prepare'])
  expect(await queue.outcome('a')).toEqual({ state: 'cancelled' })
})

it('a stop closes an iterator at once whose next() waits for that', async () => {
  const { queue } = await setUp()
  const elapsed = stopwatch()
  expect(await queue.work(() => on(new EventEmitter(), 'data'), { signal: abortedAt(10) })).toMatchObject({
    released: 1,
  })
  expect(elapsed()).toBe(10)
})

it('a cancelled message whose handler ends quietly is cancelled, and has no result', async () => {
  const { queue } = await setUp()
  void pass(10).then(() => queue.cancel('a'))
  await consume(queue.source({ until: 'empty' }), endQuietly, { storeResult: true })
  expect(await queue.outcome('a')).toEqual({ state: 'cancelled' })
})

it('a cursor that follows a page which the abort has cut short is not stored', async () => {
  const { queue } = await setUp()
  async function* handler(delivery: Delivery<string>) {
    yield 1
    await endQuietly(delivery)
    yield 2
  }
  await queue.work(handler, { resumable: true, signal: abortedAt(10) })
  const { cursor, ack } = await queue.receive()
  await ack()
  expect(cursor).toBe(1)
})

describe('a closure of a workflow', () => {
  async function started(backend = memoryQueue().backend) {
    const workflow = new Workflow('answers', { backend })
    await workflow.start('', { id: 'r' })
    return workflow
  }

  it.each([
    ['runs again if it has read its signal', endQuietly, {}, 'whole'],
    ['is done if it has not read its signal', () => pass(100).then(() => 'paid'), {}, 'paid'],
    ["is done with 'keep'", endQuietly, { afterAbort: 'keep' }, 'half'],
  ])('%s', async (_, closure, options, result) => {
    await using workflow = await started()
    await workflow.work((run) => run.do('ask', closure), { ...options, signal: abortedAt(10) })
    await workflow.work((run) => run.do('ask', () => 'whole'), { signal: abortedAt(60_000) })
    expect(await workflow.outcome('r')).toEqual({ state: 'done', result })
  })

  it.each(['do', 'step'])('that run.%s finishes after a cancel is undone', async (kind) => {
    const { backend } = memoryQueue()
    await using workflow = await started(backend)
    await using payments = new Queue('payments', { backend })
    const undone: string[] = []
    const order = async (run) => {
      await (kind === 'do' ? run.do('charge', endQuietly) : run.step('charge', payments, ''))
      run.undo('refund', () => void undone.push('charge'))
      await run.sleep('ship', 1_000)
    }
    void pass(100).then(() => workflow.cancel('r'))
    const signal = abortedAt(60_000)
    await Promise.all([workflow.work(order, { signal }), payments.work(endQuietly, { signal })])
    expect(undone).toEqual(['charge'])
  })
})

it.each([
  ['has not read its signal', () => pass(100), { timeoutMs: 50 }],
  ['acks by itself', (d: Delivery<string>) => endQuietly(d).then(d.ack), {}],
  ['acks by itself despite discard', (d: Delivery<string>) => endQuietly(d).then(d.ack), { afterAbort: 'discard' }],
] as const)('a handler that %s is done', async (_, handler, options) => {
  const { queue } = await setUp()
  expect(await queue.work(handler, { ...options, signal: abortedAt(10) })).toMatchObject({ acked: 1 })
})

it('a batch that is discarded for one cancelled member counts no attempt against the others', async () => {
  const { queue } = await setUp({ maxDeliveries: 1 }, ['a', 'b'])
  const handler = ([first]: Delivery<string>[]) => (first?.id === 'a' ? endQuietly(first) : 'whole')
  const flow = pipe(
    queue.source({ until: 'empty' }),
    batch({ size: 2, withinMs: 1 }),
    mergeMap(handler, 1, { afterAbort: 'discard' }),
  )
  void pass(10).then(() => queue.cancel('a'))
  expect(await rx.lastValueFrom(flow.pipe(rx.toArray()))).toEqual(['whole'])
  await expectStats(queue, { cancelledTotal: 1, ackedTotal: 1 })
})

it('a requester gets the reply of the next worker in place of a discarded one', async () => {
  const { queue } = memoryQueue()
  const reply = queue.request('a')
  await queue.work(endQuietly, { signal: abortedAt(10) })
  await queue.work(() => 'whole', { signal: abortedAt(10) })
  expect(await reply).toBe('whole')
})
