/** Work on a settled message never comes again, so no cancel aborts it early. `matrix/` has the work that never ends. */
import { batch, CancelledError, filter, handle, mapPayload, mergeMap, pipe, run, runWorker } from 'millrace'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../../support/fake-clock.ts'
import { filled, memoryQueue } from '../../support/queues.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

/** A mail that takes `ms`, and obeys its signal. */
function mailer(ms: number) {
  const sent: unknown[] = []
  const send = ({ payload, signal }) =>
    rx.firstValueFrom(
      rx.timer(ms).pipe(
        rx.takeUntil(rx.fromEvent(signal, 'abort')),
        rx.map(() => sent.push(payload) > 0),
      ),
    )
  return { sent, send }
}

const passOn = rx.tap<never>(() => {})
const idle = mergeMap(() => {}, 1)

describe('a mail of 300 ms finishes in a stop', () => {
  it.each([
    ['run', run],
    ['runWorker', (flow, options) => runWorker(flow, { ...options, handleSignals: false, drainMs: 0 })],
  ])('under autoAck and %s', (_, sink) =>
    onFakeClock(async () => {
      const { queue } = await filled('a')
      const { sent, send } = mailer(300)
      const stop = new AbortController()
      const working = sink(pipe(queue.source({ autoAck: true }), mergeMap(send, 1)), { signal: stop.signal })
      await pass(100)
      stop.abort()
      await working
      expect(sent).toEqual(['a'])
    }),
  )

  it('in a filter that has made a dead letter first', () =>
    onFakeClock(async () => {
      const { queue } = await filled('a')
      const { sent, send } = mailer(300)
      const source = queue.source()
      const refuse = (delivery) => delivery.deadLetter('spam').then(() => send(delivery))
      pipe(source, filter(refuse, { otherwise: 'ack' }), idle).subscribe()
      await pass(100)
      await source.stop()
      expect(sent).toEqual(['a'])
    }))
})

it.each([
  ['warns', true, 20_000, [/"a" is acked.*will not run again.*graceMs/]],
  ['does not warn if the work ends in time', true, 300, []],
  ['does not warn if the message returns to its queue', false, 20_000, []],
])('a stop beside acked work %s', (_, autoAck, ms, expected) =>
  onFakeClock(async () => {
    const warnings: string[] = []
    const { queue } = memoryQueue({ onWarning: ({ message }) => void warnings.push(message) })
    await queue.enqueue('mail', { id: 'a' })
    const source = queue.source({ autoAck })
    const stop = new AbortController()
    const working = run(pipe(source, mergeMap(mailer(ms).send, 1)), { signal: stop.signal })
    await pass(100)
    stop.abort()
    await working
    expect(warnings).toEqual(expected.map((text) => expect.stringMatching(text)))
  }),
)

it('a stop does not warn of the members that a batch has acked after their work', () =>
  onFakeClock(async () => {
    const warnings: string[] = []
    const { queue } = memoryQueue({ onWarning: ({ message }) => void warnings.push(message) })
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const ackOneAndHang = ([first]) => first.ack().then(() => new Promise(() => {}))
    const stop = new AbortController()
    void pass(100).then(() => stop.abort())
    await run(pipe(queue.source(), batch({ size: 2, withinMs: 1 }), mergeMap(ackOneAndHang, 1)), {
      signal: stop.signal,
    })
    expect(warnings).not.toContainEqual(expect.stringContaining('will not run again'))
    expect(await queue.stats()).toMatchObject({ ackedTotal: 1, ready: 1, claimed: 0 })
  }))

describe.each([
  ['handle', (send) => rx.concatMap(handle(send))],
  ['a lane behind a delay', (send) => rx.pipe(rx.delay(20), mergeMap(send, 1))],
])('a stop aborts no acked work that follows other work, in %s', (_, operatorOf) => {
  it.each([
    [30_000, 30_000],
    [30_000, 100],
    [30_000, 0],
    [0, 30_000],
  ])('with a drain of %i ms and a grace of %i ms', (drainMs, graceMs) =>
    onFakeClock(async () => {
      const { queue } = await filled('a', 'b', 'c', 'd', 'e')
      const aborted: boolean[] = []
      const send = ({ signal }) => pass(200).then(() => aborted.push(signal.aborted))
      const stop = new AbortController()
      void pass(300).then(() => stop.abort())
      await run(pipe(queue.source({ autoAck: true }), passOn, operatorOf(send)), {
        signal: stop.signal,
        drainMs,
        graceMs,
      })
      await pass(1_000)
      expect(aborted.length).toBeGreaterThan(2)
      expect(aborted).not.toContain(true)
    }),
  )

  it('but tells such work when the drain and the grace are over', () =>
    onFakeClock(async () => {
      const { queue } = await filled('a', 'b')
      const signals: AbortSignal[] = []
      const hangSecond = ({ signal }) => (signals.push(signal) === 1 ? pass(400) : new Promise(() => {}))
      const stop = new AbortController()
      void pass(300).then(() => stop.abort())
      const flow = pipe(queue.source({ autoAck: true }), passOn, operatorOf(hangSecond))
      await run(flow, { signal: stop.signal, drainMs: 1_000, graceMs: 1_000 })
      expect(signals.map(({ aborted }) => aborted)).toEqual([false, true])
    }))
})

it('the reason of the late abort names the reason of the stop', () =>
  onFakeClock(async () => {
    const { queue } = await filled('a')
    const stop = new AbortController()
    let signal: AbortSignal
    const hang = (delivery) => {
      signal = delivery.signal
      stop.abort('deploy')
      return new Promise(() => {})
    }
    await run(pipe(queue.source({ autoAck: true }), mergeMap(hang, 1)), { signal: stop.signal })
    expect(signal.reason).toBeInstanceOf(CancelledError)
    expect(signal.reason.cause).toBe('deploy')
  }))

it.each([
  ['until', { until: 'empty' } as const, passOn],
  ['take', {}, rx.take(2)],
  ['until and a delay', { until: 'empty' } as const, rx.delay(10)],
])('%s ends the input, and lets work under autoAck outlast the grace', (_, options, operator) =>
  onFakeClock(async () => {
    const { queue } = await filled('a', 'b')
    const { sent, send } = mailer(30_000)
    await run(pipe(queue.source({ autoAck: true, ...options }), operator, mergeMap(send, 2)))
    expect(sent).toEqual(['a', 'b'])
  }),
)

it.each([
  ['in the buffer of concatMap', (handler) => rx.concatMap(handler)],
  [
    'for a lookup',
    (handler) =>
      rx.pipe(
        rx.mergeMap((delivery) => (delivery.payload === 'a' ? rx.of(delivery) : rx.of(delivery).pipe(rx.delay(10)))),
        rx.mergeMap(handler),
      ),
  ],
])('take lets handle outlast the grace, if its message has waited %s under autoAck', (_, operatorOf) =>
  onFakeClock(async () => {
    const { queue } = await filled('a', 'b', 'c')
    const [short, long] = [mailer(100), mailer(30_000)]
    const send = handle((delivery) => (delivery.payload === 'a' ? short : long).send(delivery))
    await run(queue.source({ autoAck: true }).pipe(rx.take(2), operatorOf(send)))
    expect([short.sent, long.sent]).toEqual([['a'], ['b']])
  }),
)

it('a take upstream of a stage lets a handler that has acked outlast the grace', () =>
  onFakeClock(async () => {
    const { queue } = await filled('a', 'b')
    const { sent, send } = mailer(30_000)
    const ackFirst = mergeMap((delivery) => delivery.ack().then(() => send(delivery)), 2)
    await run(queue.source().pipe(rx.take(2), mapPayload(String, { concurrency: 2 }), ackFirst))
    expect(sent).toEqual(['a', 'b'])
  }))

it.each([
  ['progress', (delivery) => delivery.progress()],
  ['advance', (delivery) => delivery.advance(1)],
])('a handler under autoAck that calls %s outlasts maxLeaseMs', (_, showLife) =>
  onFakeClock(async () => {
    const { queue } = await filled('a')
    const { sent, send } = mailer(60_000)
    const work = (delivery) => {
      const signs = rx.interval(5_000).subscribe(() => showLife(delivery))
      return send(delivery).finally(() => signs.unsubscribe())
    }
    await run(pipe(queue.source({ autoAck: true, until: 'empty', maxLeaseMs: 10_000 }), mergeMap(work, 1)))
    expect(sent).toEqual(['a'])
  }),
)

it.each([
  ['mapPayload', (call) => mapPayload((payload, delivery) => call(delivery).then(() => payload))],
  ['filter', (call) => filter(call, { otherwise: 'ack' })],
  ['the by of a batch', (call) => batch({ size: 1, withinMs: 1, by: (delivery) => call(delivery).then(String) })],
])('an async %s passes a message on that autoAck has acked at an RxJS operator', (_, operatorOf) =>
  onFakeClock(async () => {
    const { queue } = await filled('a', 'b')
    const handled: unknown[] = []
    const note = mergeMap((value) => handled.push([value].flat()[0].payload), 1)
    await run(pipe(queue.source({ autoAck: true, until: 'empty' }), passOn, operatorOf(mailer(300).send), note))
    expect(handled).toEqual(['a', 'b'])
  }),
)

describe('a handler that begins after its consumer has ended', () => {
  async function lateFlow(operatorOf) {
    const { queue } = await filled('a')
    const now = stopwatch()
    const ends: number[] = []
    const endless = () => rx.interval(70).pipe(rx.finalize(() => ends.push(Math.round(now()))))
    const source = queue.source({ autoAck: true, until: 'empty', graceMs: 1_000 })
    return { ends, flow: pipe(source, rx.delay(100), operatorOf(endless)) }
  }

  it.each([
    ['signal', 1_500],
    ['killSignal', 500],
  ])('is told before a sink with a %s fulfils', (option, toldAt) =>
    onFakeClock(async () => {
      const { ends, flow } = await lateFlow((work) => mergeMap(work, 1))
      const stop = new AbortController()
      void pass(500).then(() => stop.abort())
      await expectUnfinished(run(flow, { [option]: stop.signal }))
      expect(ends).toEqual([toldAt])
      expect(vi.getTimerCount()).toBe(0)
    }),
  )

  it.each([
    ['mergeMap', (work) => mergeMap(work, 1)],
    ['handle', (work) => rx.mergeMap(handle(work), 1)],
  ])('is told of an unsubscribe, in %s', (_, operatorOf) =>
    onFakeClock(async () => {
      const { ends, flow } = await lateFlow(operatorOf)
      const subscription = flow.subscribe()
      await pass(500)
      subscription.unsubscribe()
      await pass(1_001)
      expect(ends).toHaveLength(1)
      expect(vi.getTimerCount()).toBe(0)
    }),
  )
})

it('a stop gives drainMs to a handler that has begun after the end of its consumer', () =>
  onFakeClock(async () => {
    const { queue } = await filled('a')
    const { sent, send } = mailer(3_000)
    const source = queue.source({ autoAck: true, until: 'empty', graceMs: 1_000 })
    const stop = new AbortController()
    void pass(500).then(() => stop.abort())
    await expectUnfinished(run(pipe(source, rx.delay(100), mergeMap(send, 1)), { signal: stop.signal, drainMs: 5_000 }))
    expect(sent).toEqual(['a'])
  }))
