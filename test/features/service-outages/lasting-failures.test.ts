/** Under `outlastOutages`, a failing message comes back for hours. No operator may take each return for news. */
import { circuitBreaker, filter, merge, mergeMap, Outage, outlastOutages, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../support/pipelines.ts'

const MINUTE = 60_000
const LONG = { maxFrames: 20 * MINUTE }
const DEAD = upTo(8).map((n) => ({ payload: 'dead', key: `tenant ${n}` }))
const onWarning = () => {}

/** Sends a healthy message each 20 s for ten minutes. Fulfils with the waits of the last five. */
async function lastWaitsOf({ scheduler }, queue, source, failMs: number) {
  const waits: number[] = []
  async function send({ payload }) {
    if (payload === 'dead') throw await wait(failMs).then(() => new Outage())
    waits.push(scheduler.frame - payload)
  }
  const working = run(source.pipe(outlastOutages(), mergeMap(send, 1)), { signal: stopAt(11 * MINUTE), ...quiet })
  for (const _ of upTo(30)) await wait(20_000).then(() => queue.enqueue(scheduler.frame, { key: 'healthy' }))
  await working
  expect(waits).toHaveLength(30)
  return waits.slice(-5)
}

it.each([{}, { perKey: {} }])('dead tenants do not open a circuit again and again: %j', (options) =>
  marbles(async (helpers) => {
    const queue = helpers.testQueue('', undefined, { onWarning, ...options })
    await queue.enqueueAll(DEAD)
    const circuit = circuitBreaker({ failures: 3, windowMs: MINUTE, halfOpenAfterMs: 15_000 })
    expect(Math.max(...(await lastWaitsOf(helpers, queue, queue.source().pipe(circuit), 1)))).toBeLessThan(1_000)
  }, LONG),
)

it('a circuit stays open for the whole outage of its service', () =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue('', undefined, { onWarning })
    await queue.enqueueAll(DEAD)
    const circuit = circuitBreaker({ failures: 3, windowMs: MINUTE, halfOpenAfterMs: 3 * MINUTE })
    let calls = 0
    const send = mergeMap(() => ++calls && Promise.reject(new Outage()), 1)
    await run(queue.source().pipe(circuit, outlastOutages(), send), { signal: stopAt(10 * MINUTE), ...quiet })
    expect(calls).toBe(3 + 3)
  }, LONG))

it('under ageing, the old failures of a bulk queue do not starve an urgent one', () =>
  marbles(async (helpers) => {
    const [urgent, bulk] = upTo(2).map(() => helpers.testQueue('', undefined, { onWarning }))
    await bulk.enqueueAll(DEAD)
    const both = merge([[urgent.source()], [bulk.source(), { priority: 1 }]], { ageing: { stepMs: MINUTE } })
    expect(Math.max(...(await lastWaitsOf(helpers, urgent, both, 10_000)))).toBeLessThanOrEqual(10_000)
  }, LONG))

it('one RetryAfter at the end of an outage causes no warning of endless repeats', () =>
  marbles(async ({ testQueue, scheduler }) => {
    const codes = new Set<string>()
    const queue = testQueue('a', undefined, { onWarning: ({ code }) => codes.add(code) })
    let refusals = 0
    const isUp = async () => scheduler.frame > 10 * MINUTE || Promise.reject(new Outage())
    const send = mergeMap(() => refusals++ === 0 && Promise.reject(new RetryAfter(100)), 1)
    const { acked } = await run(
      queue.source({ until: 'idle' }).pipe(outlastOutages(), filter(isUp, { otherwise: 'ack' }), send),
      quiet,
    )
    expect([acked, [...codes]]).toEqual([1, ['MILLRACE_OUTAGE']])
  }, LONG))
