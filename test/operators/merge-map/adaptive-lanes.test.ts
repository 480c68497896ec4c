/** The manual's recipe for a service whose capacity is unknown: additive increase, multiplicative decrease. */
import { marbles } from 'millrace/testing'
import { BehaviorSubject, map } from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'

const [CAPACITY, CALL_MS, RUN_MS] = [12, 100, 6_000]

async function measure(increaseOf: (limit: number) => number) {
  const calls = { inFlight: 0, served: 0, refused: 0 }
  const callService = async () => {
    if (calls.inFlight >= CAPACITY) {
      calls.refused += 1
      await wait(CALL_MS / 10)
      throw new Error('overloaded')
    }
    calls.inFlight += 1
    await wait(CALL_MS - 10 + ((calls.served * 7 + calls.inFlight) % 21))
    calls.inFlight -= 1
    calls.served += 1
  }
  await marbles(
    async (helpers) => {
      const { queue } = await numbers(helpers, 800)
      const limit = new BehaviorSubject(8)
      const grow = () => limit.next(Math.min(limit.value + increaseOf(limit.value), 32))
      const halve = () => limit.next(Math.max(limit.value / 2, 1))
      const concurrency = limit.pipe(map(Math.floor))
      await queue.work(() => callService().then(grow), { concurrency, onFailure: halve, signal: stopAt(RUN_MS) })
    },
    { maxFrames: 100_000 },
  )
  return {
    refused: calls.refused / (calls.served + calls.refused),
    used: (calls.served * CALL_MS) / (CAPACITY * RUN_MS),
  }
}

it('adding 1 / limit for each success gets few calls refused, and uses most of the capacity', async () => {
  const { refused, used } = await measure((limit) => 1 / limit)
  expect(refused).toBeLessThan(0.025)
  expect(used).toBeGreaterThan(0.7)
})

it('adding a whole lane for each success overloads the service', async () => {
  expect((await measure(() => 1)).refused).toBeGreaterThan(0.1)
})
