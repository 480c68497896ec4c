/** A step opens a stream with its signal, and later code reads that stream. Many clients just end at an abort. */
import {
  batch,
  batchSignal,
  broadcast,
  flatMapPayload,
  forEach,
  mapBatch,
  mapPayload,
  mergeMap,
  pipe,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { stopAt, wait } from '../../support/pipelines.ts'

const WORDS = 20

/** A word takes 10 frames. */
async function* answer(signalOf: () => AbortSignal) {
  const signal = signalOf()
  for (let word = 0; word < WORDS && !signal.aborted; word += 1) yield await wait(10)
}

const open = (signal: AbortSignal) => ({ words: answer(() => signal) })
const opening = (options?) => mapPayload(async (_, { signal }) => open(signal), options)
const streams = new Map<string, object>()

const OPENERS = {
  'a stage': [opening({ concurrency: 2 })],
  'a stage with a time limit': [opening({ timeoutMs: 50 })],
  'a mapPayload without lanes': [opening()],
  'a generator that reads the signal late': [
    mapPayload(async (_, job) => ({ words: answer(() => job.signal) }), { concurrency: 2 }),
  ],
  'such a generator under a time limit': [
    mapPayload(async (_, job) => ({ words: answer(() => job.signal) }), { timeoutMs: 50 }),
  ],
  mapBatch: [
    batch({ size: 1, withinMs: 1 }),
    mapBatch((_, members) => [open(batchSignal(members))], { concurrency: 1 }),
  ],
  'rx.tap': [rx.tap(({ id, signal }) => void streams.set(id, open(signal)))],
}

const READERS = {
  'a handler': (flow, save, options) => run(pipe(flow, mergeMap(save, 1)), options),
  'a handler with a time limit': (flow, save, options) => run(pipe(flow, mergeMap(save, { timeoutMs: 900 })), options),
  'a branch': (flow, save, options) => run(pipe(flow, broadcast([mergeMap(save, 1)])), options),
  'a loop': (flow, save, options) => forEach(flow, (job) => save(job).then(() => job.ack()), options),
}

/** Stops the worker after seven words. */
async function play(opener: string, reader: string, graceMs: number) {
  const result = { words: 0, acked: 0, ready: 0 }
  await marbles(async ({ testQueue }) => {
    const queue = testQueue('a', {}, { onWarning() {} })
    const save = async ({ id, payload }) => {
      result.words = (await Array.fromAsync((payload.words ? payload : streams.get(id)).words)).length
    }
    await READERS[reader](pipe(queue.source(), ...OPENERS[opener]), save, { signal: stopAt(65), graceMs }).catch(
      () => {},
    )
    await wait(500)
    const { ackedTotal: acked, ready } = queue.inspect().stats
    Object.assign(result, { acked, ready })
  })
  return result
}

describe.each(Object.keys(OPENERS))('a stream from %s', (opener) => {
  it.each(Object.keys(READERS))('reaches %s whole within the grace', async (reader) => {
    expect(await play(opener, reader, 500)).toEqual({ words: WORDS, acked: 1, ready: 0 })
  })

  it.each(Object.keys(READERS))(
    'is aborted when the grace of %s is over, and its message goes back',
    async (reader) => {
      expect(await play(opener, reader, 20)).toEqual({ words: 9, acked: 0, ready: 1 })
    },
  )
})

it('a split does not take a stream that the stop has ended for whole', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a')
    const flow = pipe(
      queue.source(),
      opening(),
      flatMapPayload(({ words }) => words),
      mergeMap(() => {}, 1),
    )
    await run(flow, { signal: stopAt(65) })
    expect(queue.inspect().stats).toMatchObject({ ackedTotal: 0, ready: 1 })
  }))

it.each(['a stage', 'rx.tap'])('a payment behind %s that has read the signal counts after a stop', (opener) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a')
    await run(
      pipe(
        queue.source(),
        ...OPENERS[opener],
        mergeMap(() => wait(100), 1),
      ),
      { signal: stopAt(50) },
    )
    expect(queue.inspect().stats).toMatchObject({ ackedTotal: 1, ready: 0 })
  }),
)

it("the handler's own signal aborts at the stop, and that of the stage when the message goes back", () =>
  marbles(async ({ testQueue }) => {
    const aborts: string[] = []
    const note = (name: string, { signal }) =>
      signal.addEventListener('abort', () => aborts.push(`${name} ${rx.asyncScheduler.now()}`))
    const stage = mapPayload(async (_, job) => note('stage', job), { concurrency: 1 })
    const handler = mergeMap((job) => wait(100, note('handler', job)), 1)
    await run(pipe(testQueue('a').source(), stage, handler), { signal: stopAt(50) })
    expect(aborts).toEqual(['handler 50', 'stage 100'])
  }))

describe('an abort of one message', () => {
  /** Acts on the message after seven words. Only the first attempt saves. */
  async function steer(act: (queue) => unknown, opener: string, reader: string) {
    const result = { words: 0, state: '' }
    await marbles(async ({ testQueue }) => {
      const queue = testQueue('a', {}, { onWarning() {} })
      const save = async ({ id, payload, deliveryCount }) => {
        if (deliveryCount > 1) return
        result.words = (await Array.fromAsync((payload.words ? payload : streams.get(id)).words)).length
      }
      void wait(65).then(() => act(queue))
      await READERS[reader](pipe(queue.source(), ...OPENERS[opener]), save, { signal: stopAt(500) })
      result.state = (await queue.get('a')).state
    })
    return result
  }

  describe.each(Object.keys(OPENERS))('ends a stream from %s at once', (opener) => {
    it.each(['a handler', 'a handler with a time limit', 'a branch'])(
      'at a cancel, and %s acks no half',
      async (reader) => {
        expect(await steer((queue) => queue.cancel('a'), opener, reader)).toEqual({ words: 7, state: 'cancelled' })
      },
    )

    it('when a retry takes its lease', async () => {
      expect(await steer((queue) => queue.retry('a'), opener, 'a handler')).toMatchObject({ words: 7 })
    })
  })

  it.each([
    ['has no earlier read of the signal', mapPayload(async (payload) => payload, { concurrency: 1 }), {}],
    ["has afterAbort: 'keep'", opening(), { afterAbort: 'keep' }],
  ])('leaves a cancelled payment done that %s', (_, stage, options) =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('a')
      void wait(50).then(() => queue.cancel('a'))
      await run(
        pipe(
          queue.source(),
          stage,
          mergeMap(() => wait(100), options),
        ),
        { signal: stopAt(500) },
      )
      expect(await queue.get('a')).toMatchObject({ state: 'done' })
    }),
  )
})

describe.each([0, 10])('a stop with a drainMs of %d that has ended a stream', (drainMs) => {
  it.each([
    ['waits for the clean-up of its handler', 5, 30, 'cleaned', 105],
    ['waits no longer than another grace', 1_000, 30, 'busy', 125],
    ['does not wait without a grace', 1_000, 0, 'busy', 65],
  ])('%s', (_, cleanUpMs, graceMs, state, endsAt) =>
    marbles(async ({ testQueue }) => {
      let seen = 'busy'
      const save = async ({ payload }) => {
        await Array.fromAsync(payload.words)
        await wait(cleanUpMs)
        seen = 'cleaned'
      }
      const flow = pipe(testQueue('a', {}, { onWarning() {} }).source(), opening(), mergeMap(save, 1))
      await run(flow, { signal: stopAt(65 - drainMs), drainMs, graceMs })
      expect([seen, rx.asyncScheduler.now()]).toEqual([state, endsAt])
    }),
  )
})

it.each([
  [20, 'done'],
  [200, 'cancelled'],
])('a handler that ignores a cancel for %d ms, with a grace of 100, ends %s', (ms, state) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('a', {}, { onWarning() {} })
    void wait(10).then(() => queue.cancel('a'))
    await queue.work(() => wait(10 + ms), { signal: stopAt(500), graceMs: 100 })
    expect(await queue.get('a')).toMatchObject({ state })
  }),
)
