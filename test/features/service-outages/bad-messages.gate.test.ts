/** Under `outlastOutages`, a bad message still dies, and blocks no other. */
import { batch, flatMapPayload, mergeMap, outlastOutages, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import {
  FAILURES,
  HOUR,
  inHours,
  MINUTE,
  now,
  orders,
  paidStage,
  runFor,
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

const limit = { timeoutMs: SECOND }
const LIKE_AN_OUTAGE = Object.entries(FAILURES).slice(1)

function deathsOf(queue): number[] {
  const times: number[] = []
  queue.dead.subscribe(() => times.push(now()))
  return times
}

/** Sends a good message each second. */
async function trickle(send, from: number, count: number): Promise<void> {
  for (const n of upTo(count)) await wait(SECOND).then(() => send(from + n))
}

it('an ordinary error kills its message as fast as without the policy', async () => {
  const times: number[][] = []
  for (const policies of [[], [outlastOutages()]])
    await inHours(async (helpers) => {
      const { queue } = await orders(helpers, 1, { maxDeliveries: 5 })
      times.push(deathsOf(queue))
      await runFor(
        MINUTE,
        queue.source().pipe(
          ...policies,
          mergeMap(() => JSON.parse('{'), 1),
        ),
      )
    })
  expect([times[0].length, times[1]]).toEqual([1, times[0]])
})

describe.each(LIKE_AN_OUTAGE)('messages for which the service %s', (_, how) => {
  describe.each([
    ['without keys', {}, undefined],
    ['in a key with two places', { perKey: { concurrency: 2 } }, () => 'anna'],
  ])('%s', (_, options, keyOf) => {
    it.each([
      ['a handler', (call) => [mergeMap(call, 2, limit)]],
      ['a handler downstream of a stage', (call) => [paidStage(), mergeMap(call, 2, limit)]],
      ['a batch', (call) => [batch({ size: 4, withinMs: 9 }), mergeMap(call, 2, limit)]],
    ])('die in %s, and the others go on meanwhile', (_, stepsOf) =>
      inHours(async (helpers) => {
        const { queue, send } = await orders(helpers, 8, options, keyOf)
        const call = service(({ payload }) => payload < 8, how)
        void trickle(send, 8, 200)
        const summary = await runFor(4 * MINUTE, queue.source().pipe(outlastOutages(), ...stepsOf(call)))
        expect(summary).toMatchObject({ acked: 200, deadLettered: 8 })
        expect(call.doneAt.get(8)).toBeLessThan(30 * SECOND)
      }),
    )
  })

  it('wait for maxMs if no other message shows that the service is up, and the warning names one', () =>
    inHours(async (helpers) => {
      const warnings: unknown[] = []
      const queue = helpers.testQueue('a', undefined, { maxDeliveries: 1, onWarning: (each) => warnings.push(each) })
      const deaths = deathsOf(queue)
      await runFor(
        HOUR,
        queue.source().pipe(
          outlastOutages({ ...UNCLEAR, maxMs: 20 * MINUTE }),
          mergeMap(
            service(() => true, how),
            1,
            limit,
          ),
        ),
      )
      expect(deaths.map((ms) => Math.floor(ms / MINUTE))).toEqual([20])
      expect(warnings[0]).toMatchObject({
        code: 'MILLRACE_OUTAGE',
        message: expect.stringMatching(/message "a" waits.*outlastOutages.maxMs.*may be bad/),
      })
    }))

  it('are set aside in a lone file', () =>
    inHours(async (helpers) => {
      const [{ queue }, aside] = [await orders(helpers, 1, { maxDeliveries: 5 }), helpers.testQueue('')]
      const call = service(({ payload }) => payload === 7, how)
      const rows = flatMapPayload(() => upTo(40), { resumable: true, setAside: { to: aside } })
      const summary = await runFor(2 * MINUTE, queue.source().pipe(outlastOutages(), rows, mergeMap(call, 4, limit)))
      expect([summary.acked, call.doneAt.size, aside.inspect().stats.ready]).toEqual([1, 39, 1])
    }))
})

it('a message with a dead host keeps no lane from the others, although it has passed a stage', () =>
  inHours(async (helpers) => {
    const [{ queue, send }, call] = [await orders(helpers, 1), service(({ payload }) => payload === 0)]
    void trickle(send, 1, 100)
    const summary = await runFor(101 * SECOND, queue.source().pipe(outlastOutages(), paidStage(), mergeMap(call, 1)))
    expect(summary).toMatchObject({ acked: 100, deadLettered: 0 })
    expect(call.doneAt.get(1)).toBeLessThan(10 * SECOND)
  }))

it('the warnings name each bad message that waits', () =>
  inHours(async ({ testQueue }) => {
    const named = new Set()
    const onWarning = ({ message }) => named.add(/message "(.)"/.exec(message)?.[1])
    const flow = testQueue('abc', undefined, { onWarning })
      .source()
      .pipe(outlastOutages(), mergeMap(FAILURES['answers 500'], 1))
    await runFor(5 * MINUTE, flow)
    expect([...named].sort()).toEqual(['a', 'b', 'c'])
  }))

it('restarts do not let a bad message outlive maxMs for long', () =>
  inHours(async (helpers) => {
    const [{ queue }, call] = [await orders(helpers, 1), service(() => true, FAILURES['answers 500'])]
    const deaths = deathsOf(queue)
    for (const _ of upTo(9))
      await runFor(10 * MINUTE, queue.source().pipe(outlastOutages({ ...UNCLEAR, maxMs: HOUR }), mergeMap(call, 1)))
    expect(deaths.map((ms) => ms >= HOUR && ms < HOUR + 2 * MINUTE)).toEqual([true])
  }))

it('a good message survives a service that fails half of all calls', () =>
  inHours(async (helpers) => {
    const { queue, send } = await orders(helpers, 300, { maxDeliveries: 2 })
    let state = 1
    const isUnlucky = () => {
      state = (state * 48_271) % 2_147_483_647
      return state % 2 === 0
    }
    void trickle(send, 300, 300)
    const flow = queue.source().pipe(outlastOutages(), mergeMap(service(isUnlucky, FAILURES['answers 500']), 4))
    expect(await runFor(10 * MINUTE, flow)).toMatchObject({ acked: 600, deadLettered: 0 })
  }))

it.each([
  'getaddrinfo ENOTFOUND gone.example',
  'connect ECONNREFUSED 192.0.2.1:443',
  'curl: (6) Could not resolve host: gone.example',
  'curl: (7) Failed to connect to gone.example port 443 after 9 ms',
])('a row is set aside if only the text "%s" names its dead address', (text) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 1, { maxDeliveries: 5 })
    const { queue: to } = await orders(helpers, 0)
    const urls = upTo(30).map((n) => `https://${n === 3 ? 'gone' : 'shop'}.example/${n}`)
    const download = service(
      ({ payload }) => payload === urls[3],
      () => Promise.reject(new Error(text)),
    )
    const split = flatMapPayload(() => urls, { setAside: { to, max: 5 } })
    const { acked } = await runFor(2 * MINUTE, queue.source().pipe(outlastOutages(), split, mergeMap(download, 4)))
    expect([acked, download.doneAt.size, (await to.stats()).ready]).toEqual([1, 29, 1])
  }),
)

it('a last message that times out keeps a script alive for maxMs', () =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 3, { maxDeliveries: 3 })
    const call = service(({ payload }) => payload === 2, FAILURES.hangs)
    const options = { outlastOutages: { maxMs: 10 * MINUTE }, handleSignals: false, publishReports: false }
    const summary = await runWorker(queue.source({ until: 'idle' }).pipe(mergeMap(call, 2, limit)), options)
    expect([summary.acked, summary.deadLettered, Math.floor(now() / MINUTE)]).toEqual([2, 1, 10])
  }))
