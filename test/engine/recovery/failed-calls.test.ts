/** After a failed call: the calls that follow, and the failures that are reported. */
import {
  BatchError,
  batch,
  circuitBreaker,
  collect,
  deadLetter,
  drain,
  mapBatch,
  merge,
  mergeMap,
  mergeMapSettled,
  RetryAfter,
  retryInPlace,
  retryLater,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, wait } from '../../support/pipelines.ts'
import { countRemembered } from '../../support/remembered.ts'
import { failsFirst, failuresOf, recorder, untilAborted } from '../../support/stages/calls.ts'

const batchOf = (size: number) => batch({ size, withinMs: 1 })
const membersOf = ({ calls }) => calls.map((call) => call.split('@')[0]).join(' ')
const IDLE = { until: 'idle' } as const

describe('the search of a failed batch', () => {
  it('runs quarters, rounded up', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 17), vi.fn(failsFirst('no'))]
      await drain(queue.source().pipe(batchOf(17), mergeMap(save, 1)), quiet)
      expect(save.mock.calls.map(([all]) => all.length)).toEqual([17, 5, 5, 5, 2])
    }))

  const limit = new RetryAfter(50)
  it.each([
    ['goes on with halves', {}, [], ['no', limit], '0,1,2 0 0,1 2'],
    ['goes on with halves on a broker', { broker: {} }, [], ['no', limit], '0,1,2 0 0,1 2'],
    [
      'repeats the whole batch with retryInPlace',
      {},
      [retryInPlace({ times: 1 })],
      ['no', limit, 'no'],
      '0,1,2 0,1,2 0,1,2 0,1,2',
    ],
  ])('%s after a RetryAfter', (_, options, policies, errors, expected) =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 3, options), recorder(failsFirst(...errors))]
      await run(queue.source().pipe(...policies, batchOf(3), mergeMap(save, 1)), { signal: stopAt(200), ...quiet })
      expect(membersOf(save)).toBe(expected)
    }),
  )

  it('leaves a newcomer its retry in place', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const save = recorder(failsFirst('no', 'no', limit, undefined, undefined, 'no'))
      void wait(20).then(() => queue.enqueue(2))
      const flow = queue.source(IDLE).pipe(retryInPlace({ times: 1 }), batchOf(3), mergeMap(save, 1))
      expect(await run(flow, quiet)).toMatchObject({ acked: 3, requeued: 0 })
      expect(membersOf(save)).toBe('0,1 0,1 0 0 1 2 2')
    }))

  it.each([
    ['a BatchError has named', [new BatchError('no')], '0,1 0,1'],
    ['have each failed alone', ['no', 'no', 'no'], '0,1 0 1 0,1'],
  ])('is over for members that %s', (_, errors, expected) =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 2), recorder(failsFirst(...errors))]
      const flow = queue.source().pipe(
        retryLater(() => 50),
        batch({ size: 2, withinMs: 9 }),
        mergeMap(save, 1),
      )
      await run(flow, { signal: stopAt(100), ...quiet })
      expect(membersOf(save)).toBe(expected)
    }),
  )

  it('forgets the members that have succeeded', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const flow = queue.source().pipe(batchOf(2), mergeMap(failsFirst('no'), 1))
      expect(await countRemembered(`["${queue.name}","`, () => drain(flow, quiet))).toBe(0)
    }))

  it('goes on after a member that is cancelled in its own call', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const save = (all) => (all.length === 2 ? Promise.reject('no') : all[0].id === '1' || untilAborted(all[0]))
      void wait(5).then(() => queue.cancel('0'))
      expect(await drain(queue.source().pipe(batchOf(2), mergeMap(save, 1)), quiet)).toMatchObject({
        acked: 1,
        requeued: 0,
      })
    }))
})

describe('a BatchError', () => {
  const blaming = (id: string) => async (all) => {
    const failed = all.filter((each) => each.signal && each.id === id)
    await wait(10)
    if (failed.length > 0) throw new BatchError('no', { failed })
  }

  it('fails its member although another one is cancelled during the call', () =>
    marbles(async (helpers) => {
      const [{ queue }, save] = [await numbers(helpers, 3), recorder(blaming('1'))]
      void wait(5).then(() => queue.cancel('0'))
      await drain(queue.source().pipe(batchOf(3), mergeMap(save, 1)), quiet)
      expect(save.calls).toEqual(['0,1,2@0', '2@10'])
    }))

  it('asks the policies once about its member', () =>
    marbles(async (helpers) => {
      const [{ queue }, when] = [await numbers(helpers, 3), vi.fn(() => true)]
      await drain(queue.source().pipe(deadLetter({ when }), batchOf(3), mergeMap(blaming('1'), 1)), quiet)
      expect(when.mock.calls.map(([, { id }]) => id)).toEqual(['1'])
    }))
})

it('the stop of one source excuses a failed call that has read no signal', () =>
  marbles(async ({ testQueue }) => {
    const sources = [testQueue('a').source(), testQueue('b|').source()]
    const save = recorder((all) => wait(10).then(() => all.length === 1 || Promise.reject('closed')))
    const onFailure = vi.fn()
    void wait(5).then(() => sources[0].stop())
    await run(merge(sources).pipe(batchOf(2), mergeMap(save, 1)), { onFailure })
    expect([save.calls, onFailure.mock.calls]).toEqual([['a,b@0', 'b@10'], []])
  }))

it.each([
  ['its own ack', ({ ack }) => ack().then(() => Promise.reject('no')), 'acked'],
  ['the loss of its lease', (each) => untilAborted(each).catch(() => Promise.reject('no')), 'lost'],
])('an error of a handler after %s is reported, and nothing follows', (_, work, outcome) =>
  marbles(async (helpers) => {
    const [{ queue }, onFailure] = [await numbers(helpers, 1, { maxDeliveries: 1 }), vi.fn()]
    const source = queue.source({ until: 'empty', leaseMs: 300, maxLeaseMs: 600 })
    expect(await collect(source.pipe(mergeMapSettled(work, 1)), { onFailure })).toMatchObject([
      { outcome, error: 'no' },
    ])
    expect(onFailure.mock.calls).toMatchObject([[{ error: 'no', next: 'none' }]])
  }),
)

it('a message whose failure opens the circuit does not wait for its retry in place', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const circuit = circuitBreaker({ failures: 1, windowMs: 100, halfOpenAfterMs: 900 })
    const releases: number[] = []
    queue.released.subscribe(() => releases.push(helpers.scheduler.now()))
    const flow = queue.source().pipe(circuit, retryInPlace({ times: 1, baseMs: 100 }), mergeMap(failsFirst('no'), 1))
    await run(flow, { signal: stopAt(200), ...quiet })
    expect(releases).toEqual([1])
  }))

describe('the errors that mapBatch returns', () => {
  function returning(...errors: unknown[]) {
    const call = recorder((all) => all.map(() => errors.shift()))
    const stage = mapBatch((_, all) => call(all), { concurrency: 1, returnsErrors: true })
    return { call, steps: [batchOf(errors.length), stage, mergeMap(() => {}, 1)] }
  }

  it('are each reported, and share a retry in place after the longest of their delays', () =>
    marbles(async (helpers) => {
      const { call, steps } = returning(new Error('no'), new Error('no'))
      const sourceOf = async (baseMs: number) =>
        (await numbers(helpers, 1)).queue.source().pipe(retryInPlace({ times: 1, baseMs, jitter: 0 }))
      const failures = await failuresOf(merge([await sourceOf(10), await sourceOf(30)]).pipe(...steps))
      expect(failures).toMatchObject([{ delayMs: 10 }, { delayMs: 30 }])
      expect(call.calls).toEqual(['0,0@0', '0,0@30'])
    }))

  it.each([
    ['the longest', 21, 2],
    ['the first of the longest', 20, 0],
  ])('follow %s RetryAfter', (_, secondMs, released) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const { call, steps } = returning(new RetryAfter(20, { inPlace: true }), new RetryAfter(secondMs))
      expect(await run(queue.source(IDLE).pipe(...steps))).toMatchObject({ acked: 2, released })
      expect(call.calls).toEqual(['0,1@0', `0,1@${secondMs}`])
    }),
  )
})

it('a retry in place without a delay waits for no timer', () =>
  marbles(async (helpers) => {
    const [{ queue }, steps] = [await numbers(helpers, 1), []]
    const work = () => {
      if (steps.push('call') > 1) return
      void wait(0).then(() => steps.push('timer'))
      throw new Error('no')
    }
    await drain(queue.source().pipe(retryInPlace({ times: 1 }), mergeMap(work, 1)), quiet)
    expect(steps.slice(0, 2)).toEqual(['call', 'call'])
  }))

it('a lane claims no further message until its search has ended', () =>
  marbles(async (helpers) => {
    const [{ queue, seen }, save] = [await numbers(helpers, 6), recorder(failsFirst('no'))]
    await drain(queue.source().pipe(batchOf(3), mergeMap(save, 1)), quiet)
    expect([save.calls, seen.mostClaims]).toEqual([['0,1,2@0', '0@1', '1@2', '2@3', '3,4,5@4'], 3])
  }))
