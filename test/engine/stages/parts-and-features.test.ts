/** Each feature that reads a claim, with a part in place of a message. */
import {
  batch,
  broadcast,
  circuitBreaker,
  concatMap,
  deadLetter,
  drain,
  filter,
  flatMapPayload,
  mapPayload,
  mergeMap,
  oneAtATime,
  pipe,
  retryLater,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const rows = (count: number) => flatMapPayload(() => upTo(count))
const download = () => mapPayload((n) => wait(100).then(() => n), { concurrency: 1 })

describe('during drainMs, a message that a stage has begun goes on through', () => {
  it.each([
    ['a split', () => [rows(3)], 3],
    ['two splits', () => [rows(3), rows(2)], 6],
    ['an operator of RxJS', () => [rx.tap(() => {}), rows(3), rx.tap(() => {})], 3],
    ['a stage with a prefetch', () => [flatMapPayload(() => upTo(3), { prefetch: 5 })], 3],
  ])('%s', (_, operatorsOf, saved) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const save = worker(1)
      const flow = queue.source().pipe(download(), ...operatorsOf(), mergeMap(save, 1))
      const { acked } = await run(flow, { signal: stopAt(50), drainMs: 60_000 })
      expect([acked, save.done.length]).toEqual([1, saved])
    }),
  )
})

it('a stage that fails between two policies follows the one upstream', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const calledAt: number[] = []
    const flaky = mapPayload(
      () => {
        if (calledAt.push(rx.asyncScheduler.now()) === 1) throw new Error('bad')
      },
      { concurrency: 1 },
    )
    const [soon, late] = [retryLater(() => 100), retryLater(() => 5_000)]
    await run(pipe(queue.source(), soon, flaky, late, mergeMap(worker(1), 1)), { signal: stopAt(6_000), ...quiet })
    expect(calledAt[1] - calledAt[0]).toBe(100)
  }))

describe('the progress of a split message', () => {
  it('is the number of its finished parts, so it is not stuck', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const working = drain(pipe(queue.source(), rows(100), mergeMap(worker(1_000), 1)))
      await wait(31_500)
      const { progress } = await queue.explain('0')
      expect(progress.partsDone).toBeGreaterThanOrEqual(26)
      expect(progress.partsDone).toBeLessThanOrEqual(31)
      await working
    }))

  it('is what user code reports, if it does', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const save = mergeMap((row) => wait(1_000).then(() => row.payload === 0 && row.progress('begun')), 1)
      const working = drain(pipe(queue.source(), rows(40), save))
      await wait(31_500)
      expect(await queue.explain('0')).toMatchObject({ progress: 'begun' })
      await working
    }))
})

it('the wait of a part for its lane does not count towards maxLeaseMs', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 6)
    const [picture, sound] = [worker(10), worker(900)]
    const source = queue.source({ leaseMs: 100, maxLeaseMs: 1_000 })
    const summary = await drain(pipe(source, broadcast([mergeMap(picture, 12), mergeMap(sound, 1)])))
    expect([summary.acked, picture.done.length, sound.done.length, seen.warnings]).toEqual([6, 6, 6, []])
  }))

it('the last part of a message frees its key before the clean-up of that message', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = worker(10)
    const split = flatMapPayload(() => [1], { cleanUp: () => wait(500) })
    const working = drain(pipe(queue.source(), split, oneAtATime({ by: () => 'the same' }), mergeMap(save, 4)))
    await wait(31)
    expect([save.done.length, save.most, (await working).acked]).toEqual([3, 1, 3])
  }))

describe('a circuit', () => {
  function eventsOf(source): string[] {
    const types: string[] = []
    source.events.subscribe(({ type }) => type.startsWith('circuit-') && types.push(type))
    return types
  }

  it.each([
    [1, []],
    [2, ['circuit-opened']],
  ])('of two failures counts each bad file once: %i', (files, events) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, files, { maxDeliveries: 1 })
      const source = queue.source()
      const types = eventsOf(source)
      const breaker = circuitBreaker({ failures: 2, windowMs: 1_000, halfOpenAfterMs: 10 })
      const refuse = mergeMap(() => wait(1).then(() => Promise.reject(new Error('a bad row'))), 8)
      await drain(pipe(source, breaker, rows(8), refuse), quiet)
      expect(types).toEqual(events)
    }),
  )

  it.each([
    ['is filtered behind a stage', () => [download(), filter(({ payload }) => payload !== 1, { otherwise: 'ack' })]],
    ['splits into nothing', () => [flatMapPayload((n) => (n === 1 ? [] : [n]))]],
    [
      'has only parts that are filtered',
      () => [flatMapPayload((n) => [n]), filter(({ payload }) => payload !== 1, { otherwise: 'ack' })],
    ],
  ])('stays open after a trial that %s', (_, operatorsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4, { maxDeliveries: 1 })
      const source = queue.source()
      const types = eventsOf(source)
      const breaker = circuitBreaker({ failures: 1, windowMs: 1_000, halfOpenAfterMs: 500 })
      const save = concatMap(({ payload }) => (payload < 3 ? Promise.reject(new Error('down')) : undefined))
      await drain(source.pipe(breaker, ...operatorsOf(), save), quiet)
      expect(types).toEqual(['circuit-opened', 'circuit-opened', 'circuit-closed'])
    }),
  )

  const dropAll = () => filter(() => false, { otherwise: 'ack' })
  it.each([
    ['a stage before a filter', (check) => [mapPayload(check, { concurrency: 1 }), dropAll()]],
    ['a split that finds nothing', (check) => [flatMapPayload(check)]],
    ['a stage of parts', (check) => [rows(1), mapPayload(check, { concurrency: 1 }), dropAll()]],
    ['an async filter', (check) => [download(), filter(() => check().then(() => false), { otherwise: 'ack' })]],
  ])('that %s has opened closes when a trial has passed that step', (_, operatorsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4, { maxDeliveries: 1 })
      const source = queue.source()
      const types = eventsOf(source)
      const breaker = circuitBreaker({ failures: 1, windowMs: 1_000, halfOpenAfterMs: 500 })
      const errors = [new Error('down')]
      const check = async () => (errors.length > 0 ? Promise.reject(errors.pop()) : [])
      await drain(source.pipe(breaker, ...operatorsOf(check), concatMap(worker(1))), quiet)
      expect(types).toEqual(['circuit-opened', 'circuit-closed'])
    }),
  )
})

describe('the bytes of a batch of parts', () => {
  const sizesOf = (options, split) => async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const sizes: number[] = []
    const count = concatMap((all: unknown[]) => sizes.push(all.length))
    const failures: string[] = []
    const onFailure = ({ error }) => failures.push(error.message)
    await drain(pipe(queue.source(), split, batch({ size: 100, withinMs: 10, ...options }), count), { onFailure })
    return [...sizes, ...failures]
  }
  const texts = flatMapPayload(() => upTo(10).map(() => 'x'.repeat(98)))

  it.each([
    ['count the payload of each part', { bytes: 400 }, texts, [4, 4, 2]],
    ['count the bytes of a Buffer', { bytes: 400 }, flatMapPayload(() => upTo(3).map(() => Buffer.alloc(200))), [2, 1]],
    ['count what bytesOf says', { bytes: 400, bytesOf: ({ payload }) => 2 * payload.length }, texts, [2, 2, 2, 2, 2]],
    [
      'need a number from bytesOf',
      { bytes: 400, bytesOf: () => '1' },
      rows(1),
      [expect.stringMatching(/batch.bytesOf must be a number/)],
    ],
  ])('%s', (_, options, split, expected) =>
    marbles(async (helpers) => expect(await sizesOf(options, split)(helpers)).toEqual(expected)),
  )

  it('need a limit for bytesOf', () => {
    expect(() => batch({ size: 1, withinMs: 1, bytesOf: () => 1 })).toThrow(/batch.bytes must be given/)
  })
})

describe('the results of the parts', () => {
  it.each([
    ['one split', () => [rows(40)]],
    ['two splits', () => [rows(8), rows(5)]],
  ])('of %s are dropped as soon as they exceed the limit of a result', (_, splitsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const megabyte = Buffer.alloc(2 ** 20)
      const errors: unknown[] = []
      const flow = queue.source().pipe(
        ...splitsOf(),
        mergeMap(() => megabyte, 1, { storeResult: true }),
      )
      await drain(flow, { onFailure: ({ error }) => errors.push(error) })
      expect(errors).toMatchObject([{ name: 'LimitError', message: expect.stringContaining(`${17 * 2 ** 20}`) }])
      expect(await queue.outcome('0')).toMatchObject({
        state: 'done',
        resultError: expect.stringMatching(/maxResultBytes/),
      })
    }),
  )
})

describe('the branches of a broadcast', () => {
  it('share the payload, unless a branch copies it before a change', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<{ email?: string }>('')
      await queue.enqueue({ email: 'ada@example.com' })
      const save = worker(10)
      const anonymise = concatMap(({ payload }) => delete payload.email)
      const index = (all) =>
        pipe(
          all,
          mapPayload((order) => structuredClone(order)),
          anonymise,
        )
      await drain(pipe(queue.source(), broadcast([index, concatMap(save)])))
      expect(save.done).toEqual([{ email: 'ada@example.com' }])
    }))

  it('share the fate of the message, on which the policies of the failed branch decide', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const failAt = (n: number) => concatMap(({ payload }) => (payload === n ? Promise.reject(new Error('bad')) : 1))
      const strict = (all) => pipe(all, deadLetter({ when: () => true }), failAt(0))
      const patient = (all) =>
        pipe(
          all,
          retryLater(() => 60_000),
          failAt(1),
        )
      await drain(pipe(queue.source(), broadcast([strict, patient])), quiet)
      expect(queue.inspect().stats).toMatchObject({ dead: 1, delayed: 1 })
    }))
})
