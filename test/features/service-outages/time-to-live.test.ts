/** In an outage, a message's `ttlMs` counts the time that the message waits, and not the time that it works. */
import {
  batch,
  flatMapPayload,
  mapPayload,
  mergeMap,
  Outage,
  outlastOutages,
  pipe,
  rateLimit,
  retryInPlace,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import { fileOf } from '../../support/splits/kit.ts'

const ttlMs = 60_000
const WORK_MS = 75_000

const play = (test) =>
  marbles(
    async (helpers) => {
      const file = await fileOf(helpers, 20, { ttlMs })
      const work = (steps, ms = 600_000) => file.work([outlastOutages(), ...steps], ms)
      const now = () => helpers.scheduler.now()
      const downBetween = (from, until) => () => now() >= from && now() < until && Promise.reject(new Outage('503'))
      await test({ ...file, work, now, downBetween })
    },
    { maxFrames: 2_000_000 },
  )

const after = (ms, call) => mergeMap(() => wait(ms).then(call), 1)

async function* readSlowly(count) {
  for (const row of upTo(count)) yield await wait(WORK_MS / count).then(() => row)
}

/** Each works for longer than `ttlMs`, and then makes a call. */
const JOBS = {
  'an import': (call) => [flatMapPayload(upTo), after(5_000, call)],
  'an import behind a rateLimit': (call) => [
    flatMapPayload(upTo),
    rateLimit({ limit: 1, perMs: 5_000 }),
    after(1, call),
  ],
  'a slow reader': (call) => [flatMapPayload(readSlowly), batch({ size: 20, withinMs: 90_000 }), after(1, call)],
  'a handler': (call) => [after(WORK_MS, call)],
  'a stage': (call) => [mapPayload(() => wait(WORK_MS), { concurrency: 1 }), after(1, call)],
  'a handler that fails by hand': (call) => [mergeMap(({ fail }) => wait(WORK_MS).then(call).catch(fail), 1)],
  'a handler with a quick retry in place': (call, calls = 0) => [
    retryInPlace({ times: 1 }),
    mergeMap(() => wait(calls++ === 0 ? WORK_MS : 1).then(call), 1),
  ],
}

describe.each(Object.entries(JOBS))('%s', (_, stepsOf) => {
  it('outlasts a short outage', () =>
    play(async ({ work, state, downBetween }) => {
      await work(stepsOf(downBetween(WORK_MS, WORK_MS + 500)))
      expect(await state()).toBe('done')
    }))

  it('becomes a dead letter in a long outage', () =>
    play(async ({ work, state, downBetween }) => {
      await work(stepsOf(downBetween(WORK_MS, Number.POSITIVE_INFINITY)))
      expect(await state()).toBe('dead')
    }))
})

it('the work before a deploy does not count', () =>
  play(async ({ work, state, downBetween }) => {
    const steps = JOBS['an import'](downBetween(100_000, 105_000))
    await work(steps, WORK_MS)
    await work(steps)
    expect(await state()).toBe('done')
  }))

it('the work in the body of a loop does not count', () =>
  play(async ({ files, state }) => {
    for await (const { deliveryCount, fail, ack } of pipe(files.source({ until: 'idle' }), outlastOutages())) {
      await wait(WORK_MS)
      await (deliveryCount === 1 ? fail(new Outage('503')) : ack())
    }
    expect(await state()).toBe('done')
  }))

it('the short waits of a long import do not add up', () =>
  play(async ({ work, state }) => {
    let calls = 0
    await work([
      flatMapPayload(() => upTo(100)),
      after(1, () => ++calls % 2 === 0 && Promise.reject(new Outage('503'))),
    ])
    expect([await state(), calls]).toEqual(['done', 199])
  }))

it.each([
  ['a handler', []],
  ['a stage', [mapPayload(() => wait(10), { concurrency: 4 })]],
  ['a split', [flatMapPayload(upTo, { concurrency: 4 })]],
])('stale messages expire in time, although %s has begun with them', (_, upstream) =>
  play(async ({ files, work, downBetween }) => {
    await files.enqueueAll(upTo(5).map(() => ({ payload: 20 })))
    const { acked } = await work([...upstream, after(10, downBetween(0, ttlMs + 5_000))])
    expect([acked, (await files.stats()).dead]).toEqual([0, 6])
  }),
)

describe.each([
  ['a handler', []],
  ['a stage', [mapPayload(() => wait(10), { concurrency: 1 })]],
  ['a split', [flatMapPayload(upTo)]],
])('if the service of %s hangs', (_, upstream) => {
  const hang = ({ signal }) => new Promise((_resolve, reject) => signal.addEventListener('abort', reject))

  it('a stale message expires at most one timeoutMs late', () =>
    play(async ({ work, state, now }) => {
      const timeoutMs = 30_000
      const call = (delivery) => now() <= ttlMs + timeoutMs && hang(delivery)
      await work([...upstream, mergeMap(call, { concurrency: 2, timeoutMs })])
      expect(await state()).toBe('dead')
    }))

  it('one timeout ends no message', () =>
    play(async ({ work, state, now }) => {
      const call = (delivery) => now() < WORK_MS && hang(delivery)
      await work([...upstream, mergeMap(call, { concurrency: 2, timeoutMs: WORK_MS })])
      expect(await state()).toBe('done')
    }))
})
