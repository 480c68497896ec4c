/** `handle` in the flattening operators of RxJS. */
import { batch, type Delivery, drain, type Flow, handle, mapPayload, merge, mergeMap, pipe, retryLater } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { failsAfter, frames, takes } from '../../support/marbles/handlers.ts'
import { recordWarnings } from '../../support/marbles/warnings.ts'

const hangs = () => new Promise<never>(() => {})

describe('handle', () => {
  it('runs as many at once as mergeMap allows, acks them, and claims one more', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const results = ' -----(ab)-(cd|)'
      const claimOfC = '^---------!'
      const claimOfD = '-----^----!'

      const queue = testQueue('(abcd|)')

      expectObservable(queue.source().pipe(rx.mergeMap(handle(takes(5)), 2))).toBe(results)
      expectObservable(queue.acks).toBe('-----(ab)-(cd)')
      expectSubscriptions(queue.claimsOf('c')).toBe(claimOfC)
      expectSubscriptions(queue.claimsOf('d')).toBe(claimOfD)
    }))

  it('lets the policies decide on a failure, and the flow goes on', () =>
    marbles(({ testQueue, expectObservable }) => {
      const work = (delivery: Delivery<string>) => (delivery.attempt === 1 ? failsAfter(1) : takes(1))(delivery)
      const flow = pipe(testQueue('a|').source(), retryLater({ baseMs: 3, jitter: 0 }), rx.mergeMap(handle(work), 2))
      expectObservable(flow).toBe('-----(a|)')
    }))

  it.each([
    ['handle', (source, work) => source.pipe(rx.concatMap(handle(work)))],
    [
      'lanes behind tap',
      (source, work) =>
        pipe(
          source,
          rx.tap(() => {}),
          mergeMap(work, 1),
        ),
    ],
  ])('counts no attempt for a message that waits behind a hung handler: %s', (name, flowOf) =>
    marbles(async ({ testQueue }) => {
      recordWarnings()
      const queue = testQueue('(ab)', undefined, { leaseMs: 60, maxDeliveries: 1 })
      const source = queue.source({ maxLeaseMs: 120, graceMs: 400, ...(name !== 'handle' && { credit: 2 }) })
      await drain(flowOf(source, ({ id }) => (id === 'a' ? hangs() : undefined)))
      expect(await queue.outcome('b')).toMatchObject({ state: 'done' })
    }),
  )

  it('begins maxLeaseMs anew when the handler of a message that has waited begins', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('(ab)', undefined, { leaseMs: 60 }).source({ maxLeaseMs: 400 })
      expect(await drain(source.pipe(rx.concatMap(handle(takes(320)))))).toMatchObject({ acked: 2, lost: 0 })
    }))

  it('takes the options of a handler', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(ab)')
      const work = ({ id }: Delivery<string>) => (id === 'a' ? rx.NEVER : 7)
      const flow = queue.source().pipe(rx.concatMap(handle(work, { timeoutMs: 5, storeResult: true })))
      expect(await drain(flow)).toMatchObject({ acked: 1, requeued: 1 })
      expect(await queue.outcome('b')).toMatchObject({ state: 'done', result: 7 })
      expect(() => handle(work, { ordered: true } as never)).toThrow('there is no option handle.ordered')
    }))

  it('releases the running and the waiting messages at an unsubscribe', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('(abc)')
      expectObservable(queue.source().pipe(rx.concatMap(handle(takes(9)))), '^--!').toBe('')
      for (const id of 'ab') expectSubscriptions(queue.claimsOf(id)).toBe('^--!')
      expectSubscriptions(queue.claimsOf('c')).toBe([])
    }))

  it('releases a message after the grace when its handler alone is unsubscribed', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const queue = testQueue('a')
      const forTwoFrames = (delivery: Delivery<string>) => handle(hangs)(delivery, 0).pipe(rx.takeUntil(rx.timer(2)))
      expectObservable(queue.source({ graceMs: 3 }).pipe(rx.mergeMap(forTwoFrames)), '^-----!').toBe('')
      expectObservable(queue.released, '^-----!').toBe('-----a')
    }))

  it('passes on the error of a value without a delivery, and ends its stream at an unsubscribe', () =>
    marbles(({ cold, expectObservable, expectSubscriptions }) => {
      const endless = cold('-')
      expectObservable(cold('a').pipe(rx.mergeMap(handle(failsAfter(1))))).toBe('-#', undefined, new Error('no'))
      expectObservable(cold('a').pipe(rx.mergeMap(handle(() => endless))), '^-!').toBe('')
      expectSubscriptions(endless.subscriptions).toBe('^-!')
    }))

  it('finishes the messages that take lets through', () =>
    marbles(({ testQueue, expectObservable }) => {
      const source = testQueue('(abcd)').source()
      expectObservable(source.pipe(rx.take(3), rx.concatMap(handle(takes(2))))).toBe('--a-b-(c|)')
    }))

  it('works on several batches at once', () =>
    marbles(({ testQueue, expectObservable }) => {
      const count = handle((members: Delivery<string>[]) => takes(5)({ id: String(members.length) }))
      const flow = pipe(testQueue('(abcd|)').source(), batch({ size: 2, withinMs: 9 }), rx.mergeMap(count, 2))
      expectObservable(flow).toBe('-----(22|)')
    }))

  it('keeps the order within each group of groupBy', () =>
    marbles(({ testQueue, expectObservable }) => {
      const flow = pipe(
        testQueue('(aAbB|)').source(),
        rx.groupBy(({ id }) => id < 'a'),
        rx.mergeMap((group) => group.pipe(rx.concatMap(handle(takes(5))))),
      )
      expectObservable(flow).toBe('-----(aA)-(bB|)')
    }))

  it('holds 1,000 messages in a mergeMap without a limit, and warns', () =>
    marbles(async ({ testQueue }) => {
      const warnings = recordWarnings()
      const queue = testQueue('')
      await queue.enqueueAll(Array.from({ length: 1_005 }, () => ({ payload: 'x' })))
      const working = pipe(queue.source(), rx.mergeMap(handle(takes(9)))).subscribe()
      await frames(1)
      expect(queue.inspect().stats.claimed).toBe(1_000)
      expect(warnings()).toEqual([expect.stringMatching(/^MILLRACE_CREDIT: .* 1000 /)])
      working.unsubscribe()
    }))

  it('goes on one at a time, and warns, when switchMap has cancelled a handler', () =>
    marbles(({ testQueue, expectObservable }) => {
      const warnings = recordWarnings()
      const flow = pipe(testQueue('(abc|)').source(), rx.switchMap(handle(takes(2))))
      const checked = flow.pipe(rx.tap(() => expect(warnings()).toEqual([expect.stringContaining('switchMap')])))
      expectObservable(checked).toBe('--b-a-(c|)')
    }))

  it('does not warn of a message that waits for the handler of another queue', () =>
    marbles(async ({ testQueue }) => {
      const warnings = recordWarnings()
      const sources = ['(a|)', '(b|)'].map((messages) => testQueue(messages).source({ leaseMs: 60 }))
      const results = merge(sources).pipe(rx.mergeMap(handle(takes(200)), 1), rx.toArray())
      expect(await rx.lastValueFrom(results)).toEqual(['a', 'b'])
      expect(warnings()).toEqual([])
    }))

  it('gets no warning if another stream emits while the first message is in an async mapPayload', () =>
    marbles(async ({ testQueue }) => {
      const warnings = recordWarnings()
      const lookUp = mapPayload(() => frames(4))
      const flow = pipe(testQueue('a|').source(), lookUp, rx.mergeMap(handle(takes(2))), rx.mergeWith(rx.timer(2)))
      await rx.lastValueFrom(flow)
      expect(warnings()).toEqual([])
    }))

  it('names exhaustMap when that has dropped a message', () =>
    marbles(async ({ testQueue }) => {
      const warnings = recordWarnings()
      const source = testQueue('(ab)').source({ leaseMs: 60 })
      const working = source.pipe(rx.exhaustMap(handle(takes(2)))).subscribe()
      await frames(120)
      expect(warnings()).toEqual([expect.stringMatching(/^MILLRACE_STALLED: .*exhaustMap/)])
      working.unsubscribe()
    }))

  it.each([
    ['switchMap', (source: Flow<Delivery<string>>) => source.pipe(rx.switchMap(handle(takes(2))))],
    ['exhaustMap', (source: Flow<Delivery<string>>) => source.pipe(rx.exhaustMap(handle(takes(2))))],
  ])('loses no turn in %s with a credit of 1', (_, flatten) =>
    marbles(({ testQueue, expectObservable }) => {
      expectObservable(flatten(testQueue('(abc|)').source({ credit: 1 }))).toBe('--a-b-(c|)')
    }),
  )
})

describe('a handler that acks by hand in the mergeMap of RxJS', () => {
  it.each([
    ['gets one warning that names handle', {}, [expect.stringMatching(/^MILLRACE_CREDIT: .*handle\(/)]],
    ['gets no warning with a credit', { credit: 1 }, []],
  ])('%s', (_, options, expected) =>
    marbles(async ({ testQueue }) => {
      const warnings = recordWarnings()
      const work = (delivery: Delivery<string>) => frames(40_000).then(() => delivery.ack())
      await drain(pipe(testQueue('(ab)').source({ ...options, leaseMs: 90_000 }), rx.mergeMap(work, 4)))
      expect(warnings()).toEqual(expected)
    }),
  )
})
