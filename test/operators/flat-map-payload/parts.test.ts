import {
  concatMap,
  type Delivery,
  deadLetter,
  drain,
  flatMapPayload,
  mergeMap,
  pipe,
  RetryAfter,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

describe('a flow that splits its messages', () => {
  it('repeats only the failed part with retryInPlace', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const runs: number[] = []
      const save = ({ payload }: Delivery<number>) => {
        if (runs.push(payload) === 2) throw new Error('busy')
      }
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(3)),
        retryInPlace({ times: 1 }),
        concatMap(save),
      )
      expect(await drain(flow, quiet)).toMatchObject({ acked: 1, requeued: 0 })
      expect(runs).toEqual([0, 1, 1, 2])
    }))

  it('moves the message once to the queue for all dead letters, if its parts ask for that', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const to = helpers.testQueue<unknown>('')
      const split = flatMapPayload(() => upTo(3))
      await drain(
        pipe(
          queue.source(),
          split,
          deadLetter({ to, all: true }),
          mergeMap((part) => part.deadLetter('bad'), 3),
        ),
      )
      expect([await to.size(), queue.inspect().stats.dead]).toEqual([1, 0])
    }))

  it('counts no attempt for a RetryAfter of a part', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const attempts: number[] = []
      const save = ({ attempt }: Delivery<number>) => {
        if (attempts.push(attempt) === 1) throw new RetryAfter(500)
      }
      await run(
        pipe(
          queue.source({ until: 'idle' }),
          flatMapPayload(() => upTo(2)),
          concatMap(save),
        ),
      )
      expect(attempts).toEqual([1, 1, 1])
      expect(helpers.scheduler.now()).toBeGreaterThanOrEqual(500)
    }))

  it('keeps a message beyond maxLeaseMs while its parts get done', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const source = queue.source({ leaseMs: 100, maxLeaseMs: 200 })
      const summary = await drain(
        pipe(
          source,
          flatMapPayload(() => upTo(20)),
          concatMap(worker(90)),
        ),
      )
      expect([summary.acked, summary.lost, seen.warnings]).toEqual([1, 0, []])
    }))

  it('keeps a split message while the lanes pause, and gives it back uncounted after maxLeaseMs', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const lanes = new rx.BehaviorSubject(1)
      const source = queue.source({ leaseMs: 100, maxLeaseMs: 1_000 })
      const working = run(
        pipe(
          source,
          flatMapPayload(() => upTo(20)),
          mergeMap(worker(10), lanes),
        ),
        { signal: stopAt(3_000) },
      )
      await wait(25)
      lanes.next(0)
      await wait(900)
      expect(queue.inspect().stats.claimed).toBe(1)
      await wait(900)
      expect(queue.inspect().messages).toMatchObject([{ state: 'ready', attempt: 1 }])
      await working
      expect(seen.warnings).toEqual(['MILLRACE_STALLED'])
    }))

  it('waits at a stop for the finally of its generator', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      let closedAt = 0
      const split = flatMapPayload(async function* () {
        try {
          yield* upTo(100)
        } finally {
          await wait(30)
          closedAt = helpers.scheduler.now()
        }
      })
      await run(
        pipe(
          queue.source(),
          split,
          concatMap(() => rx.NEVER),
        ),
        { signal: stopAt(5) },
      )
      expect([closedAt, helpers.scheduler.now(), queue.inspect().stats.ready]).toEqual([35, 35, 1])
    }))

  it('aborts its parts when the message is cancelled', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const reasons: string[] = []
      const work = ({ signal }: Delivery<number>) =>
        rx.firstValueFrom(rx.fromEvent(signal, 'abort')).then(() => reasons.push(signal.reason.constructor.name))
      const working = drain(
        pipe(
          queue.source(),
          flatMapPayload(() => upTo(5)),
          mergeMap(work, 2),
        ),
      )
      await wait(5)
      await queue.cancel('0')
      expect(await working).toMatchObject({ acked: 0 })
      expect([reasons, queue.inspect().stats.cancelledTotal]).toEqual([
        ['MessageCancelledError', 'MessageCancelledError'],
        1,
      ])
    }))

  it('retries a split message whose move the other queue refuses', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const to = helpers.testQueue<number>('', undefined, { limits: { maxLength: 1 } })
      await to.enqueue(0)
      const refuse = () => Promise.reject(new Error('bad'))
      const flow = pipe(
        queue.source(),
        deadLetter({ to, when: () => true }),
        flatMapPayload(() => upTo(2)),
        mergeMap(refuse, 2),
      )
      expect(await drain(flow, quiet)).toMatchObject({ requeued: 1, deadLettered: 0, lost: 0 })
    }))

  it('warns of a part that an operator of RxJS has dropped', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(9)),
        rx.filter(({ payload }) => payload > 0),
        concatMap(() => {}),
      )
      await run(flow, { signal: stopAt(45_000) })
      expect([seen.warnings, seen.acks]).toEqual([['MILLRACE_STALLED'], []])
    }))

  it('lets a loop settle the parts', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 2)
      for await (const part of pipe(
        queue.source({ until: 'empty' }),
        flatMapPayload(() => upTo(2)),
      ))
        seen.acks.push(`part ${part.payload} ${await part.ack()}`)
      expect(seen.acks.join()).toBe('part 0 settled,part 1 settled,0,part 0 settled,part 1 settled,1')
    }))

  it.each([
    ['ackIn', (part: Delivery<number>) => part.ackIn({})],
    ['ackWithin', (part: Delivery<number>) => part.ackWithin({ query() {} })],
    ['advance', (part: Delivery<number>) => part.advance(1)],
  ])('refuses %s of a part', (method, work) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors: unknown[] = []
      await drain(
        pipe(
          queue.source(),
          flatMapPayload(() => [0]),
          concatMap(work),
        ),
        { onFailure: ({ error }) => errors.push(error) },
      )
      expect(errors).toMatchObject([
        { name: 'PipelineError', message: expect.stringContaining(`${method}() needs a whole message`) },
      ])
    }),
  )

  it.each([
    ['a string', 'abc'],
    ['an Observable', rx.of(1)],
    ['nothing', undefined],
  ])('fails the attempt if its function returns %s', (_, items) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const errors: string[] = []
      await drain(
        pipe(
          queue.source(),
          flatMapPayload(() => items),
          concatMap(() => {}),
        ),
        { onFailure: ({ error }) => errors.push(error.message) },
      )
      expect(errors).toEqual([expect.stringContaining('must return an iterable')])
    }),
  )
})

it.each([
  ['fails', 'is released'],
  ['is released', 'fails'],
])('a message loses its attempt if one part %s, and a later part %s', (...ends) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a', undefined, { maxDeliveries: 1, onWarning() {} })
    const work = async (part: Delivery<string>) => {
      if (part.deliveryCount > 1) return
      await wait(1 + ends.indexOf(part.payload))
      if (part.payload === 'fails') throw new Error('down')
      await part.release()
    }
    const split = flatMapPayload((_: string) => ends)
    await drain(pipe(queue.source(), split, mergeMap(work, 2)), quiet)
    expect(await queue.stats()).toMatchObject({ dead: 1, ackedTotal: 0 })
  }),
)
