/** A `RetryAfter` downstream of a stage throws the stage's work away, which must not go on for ever. */
import { mapPayload, mergeMap, pipe, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'

it('a message ends although its stage uses up the quota that its handler needs', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    let [calls, freeAt] = [0, 0]
    const call = () => {
      const now = helpers.scheduler.now()
      if (now < freeAt) throw new RetryAfter(freeAt - now)
      freeAt = now + 1_000
      calls += 1
    }
    await run(pipe(queue.source(), mapPayload(call, { concurrency: 1 }), mergeMap(call, 1)), { signal: stopAt(60_000) })
    expect([seen.acks, calls, seen.warnings]).toEqual([['0'], 5, []])
  }))

it('a first refusal still pauses all workers, and needs no warning', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 1)
    const refuse = () => Promise.reject(new RetryAfter(1_000))
    const running = run(pipe(queue.source(), mapPayload(String, { concurrency: 1 }), mergeMap(refuse, 1)), {
      signal: stopAt(500),
    })
    await wait(100)
    await queue.enqueue(1)
    expect([await queue.tryReceive(), queue.inspect().stats.claimed]).toEqual([undefined, 0])
    await running
    expect(seen.warnings).toEqual([])
  }))

it('a key that is refused for long keeps no lane from other keys', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 0, { perKey: {} })
    const send = ({ key }) => key === 'throttled' && Promise.reject(new RetryAfter(1_000))
    const running = run(pipe(queue.source(), mapPayload(String, { concurrency: 1 }), mergeMap(send, 1)), {
      signal: stopAt(8_000),
    })
    await queue.enqueue(0, { key: 'throttled' })
    await wait(6_500)
    await queue.enqueue(1, { id: 'healthy', key: 'healthy' })
    await wait(10)
    expect(seen.acks).toEqual(['healthy'])
    await running
  }))
