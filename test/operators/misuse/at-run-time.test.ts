/** Code that looks right and is not gets an error or a warning that names the mistake, and loses no message. */
import {
  BatchError,
  batch,
  consume,
  type Delivery,
  deadLetter,
  drain,
  type Failure,
  mapPayload,
  merge,
  mergeMap,
  type Operator,
  oneAtATime,
  pipe,
  Queue,
  rateLimit,
  route,
  run,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles, testDelivery } from 'millrace/testing'
import { BehaviorSubject } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'

const work = () => {}
const fail = () => Promise.reject(new Error('no'))
const acks = mergeMap(work, 1)
const inTime = (body: () => Promise<void>) => marbles(body, { maxFrames: 10_000 })

async function queueOf(name: string, options = {}): Promise<Queue<string>> {
  const queue = new Queue<string>(name, { backend: memoryBackend(), ...options })
  await queue.enqueue('a', { id: 'a' })
  return queue
}

describe('a function that must be synchronous', () => {
  const OPERATORS: Record<string, (fn: () => never) => Operator<Delivery<string>, unknown>> = {
    'route.by': (by) => route(by, { a: acks }),
    'oneAtATime.by': (by) => oneAtATime({ by }),
    'rateLimit.cost': (cost) => rateLimit({ limit: 1, perMs: 1, cost }),
    'batch.bytesOf': (bytesOf) => batch({ size: 1, withinMs: 0, bytes: 1, bytesOf }),
  }

  it.each(Object.entries(OPERATORS))('%s is refused at once if it is async', (field, build) => {
    expect(() => build((async () => 'a') as never)).toThrow(`${field} must be synchronous`)
  })

  it.each(Object.entries(OPERATORS))(
    '%s fails the attempt with a promise, whose rejection is handled',
    (field, build) =>
      inTime(async () => {
        const failures: Failure[] = []
        const source = (await queueOf('q')).source({ until: 'empty' })
        const flow = build(fail as never)(source)
        await drain(field === 'route.by' ? flow : acks(flow), { onFailure: (failure) => failures.push(failure) })
        expect(failures).toMatchObject([
          { error: { message: expect.stringMatching(`^${field} must be synchronous.*mapPayload`) } },
        ])
      }),
  )
})

describe('BatchError', () => {
  const [error, failed] = [new Error('no'), [testDelivery('sesame')]]

  it.each([
    ['the deliveries without their name', [error, failed]],
    ['one delivery', [error, failed[0]]],
    ['a set of deliveries', [error, new Set(failed)]],
    ['another name for failed', [error, { failures: failed }]],
    ['the deliveries first', [failed, error]],
    ['the options first', [{ failed }]],
  ])('refuses %s, which would fail the whole batch', (_, given) => {
    expect(() => new BatchError(...(given as [unknown]))).toThrow('The call is new BatchError(error, { failed })')
  })

  it('accepts options without a list of failed deliveries', () => {
    for (const options of [{ cause: error }, { failed: undefined }, {}])
      expect(new BatchError('down', options as never).failed).toBeUndefined()
  })

  it('fails only the bad row if the handler calls it wrongly', () =>
    inTime(async () => {
      const queue = await queueOf('q', { maxDeliveries: 1, onWarning() {} })
      await queue.enqueueAll([{ payload: 'b' }, { payload: 'c' }])
      const save = (rows: Delivery<string>[]) => {
        const bad = rows.filter(({ payload }) => payload === 'b')
        return bad.length > 0 && Promise.reject(new BatchError(error, bad as never))
      }
      const flow = pipe(queue.source(), batch({ size: 3, withinMs: 1 }), mergeMap(save, 1))
      expect(await drain(flow)).toMatchObject({ acked: 2, deadLettered: 1 })
    }))
})

describe("deadLetter with the message's own queue", () => {
  it.each([{}, { when: () => true }, { all: true }])('and %o makes a dead letter there, and warns', (rule) =>
    inTime(async () => {
      const onWarning = vi.fn()
      const backend = memoryBackend()
      const queue = await queueOf('q', { backend, maxDeliveries: 1, onWarning })
      const stop = new AbortController()
      const handler = vi.fn(fail).mockImplementation(() => {
        if (handler.mock.calls.length > 3) stop.abort()
        return fail()
      })
      const deadLetter = { to: new Queue('q', { backend }), ...rule } as never
      await consume(queue.source({ until: 'idle' }), handler, { deadLetter, onFailure() {}, signal: stop.signal })
      expect(handler).toHaveBeenCalledOnce()
      expect(await queue.explain('a')).toMatchObject({ state: 'dead', reason: 'Error: no' })
      expect(onWarning.mock.calls).toMatchObject([
        [{ code: 'MILLRACE_ERROR', event: { error: { field: 'deadLetter.to' } } }],
      ])
    }),
  )

  it('still moves the messages of the other sources of a merge', () =>
    inTime(async () => {
      const options = { backend: memoryBackend(), maxDeliveries: 1, onWarning() {} }
      const [orders, again] = [await queueOf('orders', options), new Queue<string>('again', options)]
      const queues: string[] = []
      const handler = mergeMap(({ queue }: Delivery<string>) => (queues.push(queue) < 5 ? fail() : undefined), 1)
      for (const _ of [1, 2])
        await drain(pipe(merge([orders.source(), again.source()]), deadLetter({ to: again }), handler))
      expect([queues, (await again.stats()).dead]).toEqual([['orders', 'again'], 1])
    }))
})

describe('a loop', () => {
  const warningsOf = (body, options = {}) => {
    const warnings: string[] = []
    const playing = marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 9)
      const source = queue.source({ ...options, graceMs: 0 })
      void wait(600).then(() => warnings.push(...seen.warnings) + source.stop())
      for await (const delivery of source) await body(delivery)
    })
    return playing.then(() => warnings)
  }

  it.each([0, 4, 8])('warns within a second if it skips message %i and settles the others', async (skipped) => {
    expect(await warningsOf((delivery) => delivery.payload !== skipped && delivery.ack())).toEqual(['MILLRACE_STALLED'])
  })

  it('does not warn of a source whose message waits while the messages of another get settled', () =>
    marbles(async (helpers) => {
      const [first, second] = [await numbers(helpers, 3), await numbers(helpers, 1)]
      const [one, other] = [first.queue.source({ until: 'empty' }), second.queue.source({ until: 'empty' })]
      for await (const delivery of merge([one, other]))
        void wait(delivery.queue === first.queue.name ? 100 : 700).then(delivery.ack)
      expect([second.seen.acks, second.seen.warnings]).toEqual([['0'], []])
    }))

  it('does not warn if it settles in the background, in batches, or has a credit', async () => {
    const inBackground = (delivery) => wait(delivery.payload < 2 ? 1 : 5_000).then(delivery.ack)
    const held: { ack(): unknown }[] = []
    const inBatches = (delivery) => held.push(delivery) === 3 && Promise.all(held.splice(0).map(({ ack }) => ack()))
    expect(await warningsOf((delivery) => void inBackground(delivery))).toEqual([])
    expect(await warningsOf(inBatches)).toEqual([])
    expect(await warningsOf((delivery) => delivery.payload !== 4 && delivery.ack(), { credit: 5 })).toEqual([])
  })
})

it.each([
  ['warns if a stage must run again', 10, 0, ['MILLRACE_STALLED'], 4],
  ['is silent if one lane is left', 10, 1, [], 0],
  ['is silent for the prefetched messages of a stage', 100, 0, [], 4],
])('a pause of the handler %s', (_, stageMs, lanesLeft, warnings, ready) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 6)
    const lanes = new BehaviorSubject(2)
    const stage = mapPayload(() => wait(stageMs), { concurrency: 2, prefetch: 4 })
    const working = run(
      pipe(
        queue.source(),
        stage,
        mergeMap(() => wait(20), lanes),
      ),
      { signal: stopAt(50) },
    )
    await wait(15)
    lanes.next(lanesLeft)
    await wait(10)
    expect([seen.warnings, queue.inspect().stats.ready]).toEqual([warnings, ready])
    await working
  }),
)

it('the warning of a pause does not hide a stall of the same minute', () =>
  marbles(async ({ testQueue }) => {
    const events: string[] = []
    const queue = testQueue('(ab)', undefined, { onWarning: ({ event }) => events.push(event.type) })
    const lanes = new BehaviorSubject(1)
    const stage = mapPayload(() => wait(10), { concurrency: 2 })
    const handler = mergeMap(() => wait(20), lanes)
    void wait(15).then(() => lanes.next(0))
    await run(pipe(queue.source(), stage, handler), { signal: stopAt(100) })
    await run(queue.source({ graceMs: 0 }), { signal: stopAt(1_000) })
    expect(events).toEqual(['backend-warning', 'stalled'])
  }))
