import {
  batch,
  broadcast,
  circuitBreaker,
  collect,
  concatMap,
  type Delivery,
  deadLetter,
  drain,
  flatMapPayload,
  forEach,
  mapPayload,
  merge,
  mergeMap,
  pipe,
  retryInPlace,
  retryLater,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { filled } from '../../support/queues.ts'
import { failuresOf, untilAborted } from '../../support/stages/calls.ts'

describe('route and broadcast', () => {
  it('route gives each branch its own batch and lanes, and claims no more than all hold', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 300)
      const [insert, charge] = [worker<number>(5), worker<number>(20)]
      const branches = route(({ payload }: Delivery<number>) => (payload % 3 === 0 ? 'order' : 'click'), {
        click: (clicks) => pipe(clicks, batch({ size: 20, withinMs: 60_000 }), mergeMap(insert, 2)),
        order: mergeMap(charge, 4),
      })
      expect(await drain(pipe(queue.source(), branches))).toMatchObject({ acked: 300, released: 0 })
      expect([insert.done.length, charge.done.length, charge.most]).toEqual([200, 100, 4])
      expect(seen.mostClaims).toBeLessThanOrEqual(44)
      expect(helpers.scheduler.now()).toBeLessThan(520)
    }))

  it('route fails a message for which it has no branch', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const branches = route(({ id }: Delivery<number>) => id as '0', { 0: mergeMap(worker<number>(1), 1) })
      expect(await drain(pipe(queue.source(), branches), quiet)).toMatchObject({ acked: 1, requeued: 1 })
    }))

  it('route takes the name of a field, and fails a payload whose field names no branch', async () => {
    const { source } = await filled({ kind: 'mail' }, { kind: 7 }, { kind: 'constructor' }, {}, null)
    const errors: string[] = []
    const flow = pipe(source, route('kind', { mail: mergeMap(() => 'sent', 1), 7: mergeMap(() => 'seven', 1) }))
    expect(await collect(flow, { onFailure: ({ error }) => errors.push(error.message) })).toEqual(['sent', 'seven'])
    expect(errors).toEqual(
      ['"constructor"', 'undefined', 'undefined'].map((name) => `route() has no branch ${name} for the field "kind"`),
    )
  })

  it('broadcast acks after the slowest branch, and fails once', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3)
      const failures: string[] = []
      const fails = (ms: number) => async (delivery: Delivery<number>) => {
        await wait(ms)
        if (delivery.payload === 1) throw new Error('down')
      }
      const flow = pipe(queue.source(), broadcast([mergeMap(fails(1), 3), mergeMap(fails(50), 3)]))
      await drain(flow, { onFailure: ({ id }) => failures.push(id) })
      expect([seen.acks, failures, seen.warnings, helpers.scheduler.now()]).toEqual([['0', '2'], ['1'], [], 50])
    }))

  it('an open circuit in one branch releases nothing again and again', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 20)
      const flaky = () => {
        if (helpers.scheduler.now() < 100) throw new Error('down')
      }
      const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 60 })
      const branches = route(({ payload }: Delivery<number>) => (payload % 2 ? 'odd' : 'even'), {
        odd: (odd) => pipe(odd, circuit, mergeMap(flaky, 2)),
        even: mergeMap(worker<number>(1), 2),
      })
      const summary = await run(pipe(queue.source({ until: 'idle' }), retryLater({ baseMs: 1 }), branches), quiet)
      expect(summary.acked).toBe(20)
      expect(summary.released).toBeLessThan(3)
    }))

  it('a circuit in a branch behind a split lets a bad part use the attempts of its message', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 2 })
      const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 20 })
      const failOnOne = ({ payload }: Delivery<number>) => (payload === 1 ? Promise.reject(new Error('bad')) : wait(1))
      const flow = pipe(
        queue.source({ until: 'idle' }),
        retryLater(() => 0),
        flatMapPayload(() => upTo(2)),
        broadcast([(all) => pipe(all, circuit, retryInPlace({ times: 1 }), concatMap(failOnOne))]),
      )
      await run(flow, { ...quiet, signal: stopAt(1_000) })
      expect(await queue.stats()).toMatchObject({ ready: 0, dead: 1 })
    }))

  it('a loop that leaves does not wait for a copy that an operator of RxJS has not passed on', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const copies = broadcast<number, Delivery<number>>([(all) => all, rx.delay(3)])
      for await (const delivery of pipe(queue.source(), copies)) {
        await delivery.ack()
        break
      }
      expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0 })
      expect(helpers.scheduler.now()).toBe(0)
    }))

  it('a loop that leaves does not wait for a copy that it has not read', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const copies = broadcast<number, Delivery<number>>([(all) => all, rx.delay(3)])
      for await (const delivery of pipe(queue.source(), copies)) {
        await wait(5).then(() => delivery.ack())
        break
      }
      expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0 })
      expect(helpers.scheduler.now()).toBe(5)
    }))

  it('a circuit behind a merge lets its trial through a stage', () =>
    marbles(async (helpers) => {
      const [one, other] = [await numbers(helpers, 4), await numbers(helpers, 4)]
      const staged = pipe(
        one.queue.source({ until: 'idle' }),
        mapPayload((n: number) => wait(3).then(() => n), { concurrency: 2 }),
      )
      const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 20 })
      const flaky = () => (helpers.scheduler.now() < 50 ? Promise.reject(new Error('down')) : undefined)
      const both = merge([staged, other.queue.source({ until: 'idle' })])
      expect(
        await run(
          pipe(
            both,
            retryLater(() => 0),
            circuit,
            concatMap(flaky),
          ),
          quiet,
        ),
      ).toMatchObject({ acked: 8 })
    }))

  it('merge shares lanes between a stage and a plain source', () =>
    marbles(async (helpers) => {
      const [one, other] = [await numbers(helpers, 5), await numbers(helpers, 20)]
      const save = worker<number>(5)
      const parts = pipe(
        one.queue.source(),
        flatMapPayload(() => upTo(10)),
      )
      const summary = await drain(pipe(merge([[parts], [other.queue.source()]]), mergeMap(save, 3)))
      expect([summary.acked, summary.released, save.done.length, save.most]).toEqual([25, 0, 70, 3])
    }))

  it('branches without a handler fill the batches behind them', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 200, { latencies: { claim: '-s-r' } })
      const branches = route(({ payload }: Delivery<number>) => (payload % 2 ? 'odd' : 'even'), {
        odd: mapPayload((n: number) => -n),
        even: (all) => all,
      })
      const flow = pipe(
        queue.source({ until: 'empty' }),
        branches,
        batch({ size: 50, withinMs: 60_000 }),
        concatMap((rows) => rows.length),
      )
      expect(await collect(flow)).toEqual([50, 50, 50, 50])
      expect(helpers.scheduler.now()).toBeLessThan(30)
    }))

  it('a slow loop gets the results of all branches before the error of the signal', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 40)
      const branches = route(({ payload }: Delivery<number>) => (payload < 8 ? 'first' : 'later'), {
        first: mergeMap(() => wait(1), 8),
        later: mergeMap(() => rx.NEVER, 1),
      })
      let results = 0
      await forEach(pipe(queue.source({ signal: stopAt(15) }), branches), () => wait(10).then(() => results++))
      expect([results, seen.acks.length]).toEqual([8, 8])
    }))

  it('a slow loop gets the results of all branches after the signal of its sink', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 8)
      const flow = pipe(queue.source(), broadcast([mergeMap(() => wait(1), 8)]))
      let results = 0
      await forEach(flow, () => wait(10).then(() => results++), { signal: stopAt(15) })
      expect([results, seen.acks.length]).toEqual([8, 8])
    }))

  it('a policy in a branch holds for that branch alone', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const down = mapPayload(() => Promise.reject(new Error('down')), { concurrency: 1 })
      const branches = route(({ id }: Delivery<number>) => id as '0' | '1', {
        0: (all) =>
          pipe(
            all,
            down,
            deadLetter({ when: () => true }),
            concatMap(() => {}),
          ),
        1: (all) =>
          pipe(
            all,
            down,
            concatMap(() => {}),
          ),
      })
      expect(await drain(pipe(queue.source(), branches), quiet)).toMatchObject({ deadLettered: 1, requeued: 1 })
    }))

  it('route goes on while one branch pauses, and gives its messages back when all do', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 40)
      const [rare, usual] = [new rx.BehaviorSubject(0), new rx.BehaviorSubject(4)]
      const branches = route(({ payload }: Delivery<number>) => (payload === 1 ? 'rare' : 'usual'), {
        rare: mergeMap(worker(10), rare),
        usual: mergeMap(worker(10), usual),
      })
      const working = drain(pipe(queue.source(), branches))
      await wait(35)
      usual.next(0)
      await wait(100)
      expect(queue.inspect().stats).toMatchObject({ claimed: 0, ackedTotal: 16 })
      for (const lanes of [rare, usual]) lanes.next(1)
      expect(await working).toMatchObject({ acked: 40 })
    }))

  it('broadcast claims nothing while one branch pauses', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 5)
      await run(pipe(queue.source(), broadcast([mergeMap(worker(1), 4), mergeMap(worker(1), rx.of(0))])), {
        signal: stopAt(100),
      })
      expect(seen.mostClaims).toBe(0)
    }))

  it.each([
    ['a handler', () => undefined, /the result of route.branches.all must be a flow/],
    ['a flow that reads nothing', () => rx.NEVER, /route.branches.all does not read its deliveries/],
    ['a partition of RxJS', (all) => rx.merge(...rx.partition(all, () => true)), /reads its deliveries twice/],
  ])('route refuses %s as a branch, and keeps no claim', (_, all, message) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const branches = route(() => 'all', { all, other: concatMap(() => {}) })
      await expect((async () => drain(pipe(queue.source(), branches)))()).rejects.toThrow(message)
      expect(queue.inspect().stats).toMatchObject({ ready: 2, claimed: 0 })
    }),
  )
})

it.each([
  ['broadcast.branches', () => broadcast([])],
  ['broadcast.branches', () => broadcast({ a: rx.identity })],
  ['broadcast.resumable', () => broadcast([rx.identity], { resumable: 'a' })],
  ['broadcast.resumable', () => broadcast([rx.identity], { resumable: ['a', 'b'] })],
  ['broadcast.resumable[0]', () => broadcast([rx.identity], { resumable: [7] })],
  ['one operator or more', () => route(String, {})],
  ['one operator or more', () => route(String, null)],
  ['one operator or more', () => route(String, 'a')],
])('bad branches get an error that says %s (%#)', (text, build) => {
  expect(build).toThrow(text)
})

it('route does not take an array for the name of a branch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const failures = await failuresOf(queue.source().pipe(route(() => ['a'], { a: mergeMap(worker(1), 1) })))
    expect(failures[0].error.message).toContain('has no branch')
  }))

it.each([
  ['a broker', { broker: {} }, [], 'keeps no cursors'],
  ['parts', {}, [flatMapPayload(() => [1])], 'gets parts'],
])('a resumable broadcast refuses %s, and releases the message', (_, options, upstream, text) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, options)
    await expect(
      drain(queue.source().pipe(...upstream, broadcast([mergeMap(worker(1), 1)], { resumable: ['a'] }))),
    ).rejects.toThrow(text)
    expect([helpers.scheduler.now(), queue.inspect().stats.ready]).toEqual([0, 1])
  }),
)

it.each([
  ['completes', rx.take(1), 'complete'],
  ['fails', rx.mergeMap(() => rx.throwError(() => 'broken')), 'broken'],
])('a branch that %s ends the flow, and no claim is left', (_, tail, end) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    const ends: unknown[] = []
    const watch = rx.tap({ complete: () => ends.push('complete'), error: (error) => ends.push(error) })
    const branches = {
      0: (all) => all.pipe(mergeMap(worker(5), 1), tail),
      1: (all) => all.pipe(mergeMap(untilAborted, 1), watch),
    }
    expect(
      await run(queue.source().pipe(route(({ payload }) => payload % 2, branches))).then(() => 'complete', String),
    ).toBe(end)
    expect([ends, helpers.scheduler.now(), queue.inspect().stats.claimed]).toEqual([[end], 5, 0])
  }),
)
