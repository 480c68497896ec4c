/** A worker keeps sending a settlement while its lease lasts, so a restart of the store repeats no finished work. */
import { batch, consume, flatMapPayload, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

/** Eight mails with one attempt each. The store goes away for `ms` while the first ones are being sent. */
async function mailsOf({ testQueue }, ms: number, kind = 'fail-request') {
  const queue = testQueue('', undefined, { maxDeliveries: 1, leaseMs: 30_000, onWarning() {} })
  await queue.enqueueAll(upTo(8).map((payload) => ({ payload })))
  void wait(50).then(async () => {
    const outage = queue.backend.inject({ verb: '*', kind, times: Number.POSITIVE_INFINITY })
    await wait(ms)
    outage.remove()
  })
  return queue
}

const WORKERS = {
  'a handler': (source, send) => consume(source, send, { concurrency: 8 }),
  'a handler that acks by itself': (source, send) => consume(source, (mail) => send(mail).then(() => mail.ack())),
  'a batch': (source, send) =>
    run(
      source.pipe(
        batch({ size: 8, withinMs: 1 }),
        mergeMap((mails) => Promise.all(mails.map(send)), 1),
      ),
    ),
  'a split': (source, send) =>
    run(
      source.pipe(
        flatMapPayload((mail) => [mail]),
        mergeMap(send, 8),
      ),
    ),
  async 'a loop'(source, send) {
    for await (const mail of source) await send(mail).then(() => mail.ack())
  },
}

it.each(Object.entries(WORKERS))('%s sends each mail once, although the store is away for 12 s', (_, work) =>
  marbles(async (helpers) => {
    for (const kind of ['fail-request', 'drop-request', 'fail-reply']) {
      const [queue, send] = [await mailsOf(helpers, 12_000, kind), worker(100)]
      const source = queue.source()
      await Promise.all([work(source, send), wait(31_000).then(() => source.stop())])
      expect([send.done, await queue.stats()], kind).toMatchObject([upTo(8), { ackedTotal: 8, dead: 0 }])
    }
  }),
)

it('a requeue that counts no attempt outlasts the restart too', () =>
  marbles(async (helpers) => {
    const queue = await mailsOf(helpers, 12_000)
    const postpone = ({ requeue }) => wait(100).then(() => requeue({ delayMs: 90_000, countAttempt: false }))
    await queue.work(postpone, { concurrency: 8, signal: stopAt(40_000), ...quiet })
    expect(await queue.stats()).toMatchObject({ delayed: 8, dead: 0 })
  }))

it('the worker gives an ack up just before its lease ends', () =>
  marbles(async (helpers) => {
    const source = (await mailsOf(helpers, 35_000)).source()
    const errors: unknown[] = []
    source.events.subscribe(({ type, error }) => type === 'error' && errors.push([helpers.scheduler.frame, error.code]))
    expect(await consume(source, worker(100), { signal: stopAt(40_000) })).toMatchObject({ lost: 1, acked: 7 })
    expect(errors).toEqual([[29_000, 'ERR_MILLRACE_SETTLEMENT_UNKNOWN']])
  }))

it('a stop waits 5 s at most for an ack, even if it shares a call with the acks of a worker that goes on', () =>
  marbles(async (helpers) => {
    const queue = await mailsOf(helpers, 20_000)
    const sent = wait(100)
    const [stopped, running] = [6_000, 40_000].map((ms) => queue.work(() => sent, { signal: stopAt(ms), graceMs: 0 }))
    expect(await stopped).toMatchObject({ acked: 0, lost: 0 })
    expect(helpers.scheduler.frame).toBeLessThanOrEqual(11_000)
    expect(await running).toMatchObject({ acked: 7, lost: 0 })
  }))
