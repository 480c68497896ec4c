/** Messages that are acked before their work. `test/search/chains` draws many more such pipelines, but only small ones. */
import { batch, circuitBreaker, handle, mapPayload, merge, mergeMap, pipe, rateLimit, run, runWorker } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../../support/pipelines.ts'

const HOUR_MS = 3_600_000
const inVirtualTime = (test: (helpers: MarbleHelpers) => Promise<void>) => marbles(test, { maxFrames: 10 * HOUR_MS })

/** Hides an operator in `rx.pipe`. The source then does not pause for it, and acks its whole backlog. */
const hidden = (operator) => rx.pipe(rx.tap(rx.noop), operator)

async function backlogOf({ testQueue, scheduler }: MarbleHelpers, count: number, jobMs: number) {
  const warnings: string[] = []
  const queue = testQueue<number>('', undefined, { onWarning: ({ message }) => void warnings.push(message) })
  await queue.enqueueAll(upTo(count).map((payload) => ({ payload })))

  const seen = { began: 0, done: 0, abortedAt: [] as number[] }
  const job = async (value): Promise<void> => {
    const members = [value].flat()
    const { signal } = members[0]
    seen.began += members.length
    await rx.firstValueFrom(rx.race(rx.timer(jobMs), rx.fromEvent(signal, 'abort')))
    if (signal.aborted) seen.abortedAt.push(scheduler.now())
    else seen.done += members.length
  }
  const ackFirst = (delivery) => delivery.ack().then(() => job(delivery))
  return { queue, warnings, seen, job, ackFirst, now: () => scheduler.now() }
}

describe('no operator releases a message that autoAck has acked at an RxJS operator', () => {
  it.each([
    ['batch', (input) => input.pipe(batch({ size: 100, withinMs: 10 }))],
    ['merge', (input) => merge([input, input])],
  ])('in %s', (_, flowOf) =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, job } = await backlogOf(helpers, 250, 3_000)
      const input = queue.source({ autoAck: true, until: 'empty' }).pipe(rx.delay(1))
      await run(pipe(flowOf(input), mergeMap(job, 1)))
      expect(seen.done).toBe(250)
    }),
  )

  it('in a circuitBreaker that opens while such messages wait', () =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, job } = await backlogOf(helpers, 10, 100)
      const failFirst = (delivery) => job(delivery).then(() => delivery.payload < 2 && Promise.reject(new Error('no')))
      const breaker = circuitBreaker({ failures: 1, windowMs: 60_000, halfOpenAfterMs: 1_000 })
      const source = queue.source({ autoAck: true, until: 'empty' })
      await run(pipe(source, rx.delay(10), breaker, mergeMap(failFirst, 1)), { onFailure() {} })
      expect(seen.done).toBe(10)
    }))
})

it.each([
  ['a rateLimit', () => rateLimit({ limit: 1_000, perMs: 100 })],
  ['a lookup', () => mapPayload((payload) => wait(payload % 20).then(() => payload))],
])('take(250) before %s and a slow batch handles 250 messages', (_, operatorOf) =>
  inVirtualTime(async (helpers) => {
    const { queue, seen, job } = await backlogOf(helpers, 400, 5_000)
    await run(pipe(queue.source(), rx.take(250), operatorOf(), batch({ size: 100, withinMs: 10 }), mergeMap(job, 1)))
    expect(seen.done).toBe(250)
  }),
)

describe('a job of 90 minutes that acks first', () => {
  const JOB_MS = 1.5 * HOUR_MS

  it.each([
    ['until', { until: 'empty' } as const, rx.identity],
    ['take', {}, rx.take(2)],
  ])('leaves its lane after an hour, and finishes although %s ends the flow', (_, options, operator) =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, warnings, ackFirst, now } = await backlogOf(helpers, 2, JOB_MS)
      await run(pipe(queue.source(options), operator, mergeMap(ackFirst, 1)))
      expect(now()).toBeLessThan(2.1 * HOUR_MS)

      await wait(HOUR_MS)
      expect(seen).toEqual({ began: 2, done: 2, abortedAt: [] })
      expect(warnings[0]).toMatch(/no progress for an hour. It continues/)
    }),
  )

  it.each([
    ['a stop', (flow, signal) => run(flow, { signal })],
    ['an unsubscribe', (flow, signal) => run(flow.pipe(rx.takeUntil(rx.fromEvent(signal, 'abort'))))],
  ])('is aborted by %s after it has left its lane', (_, sink) =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, ackFirst } = await backlogOf(helpers, 1, JOB_MS)
      await sink(pipe(queue.source({ graceMs: 2_000 }), mergeMap(ackFirst, 1)), stopAt(1.25 * HOUR_MS))
      expect(seen.abortedAt).toEqual([1.25 * HOUR_MS + 2_000])
    }),
  )

  it('does not delay a stop that comes after its end', () =>
    inVirtualTime(async (helpers) => {
      const { queue, ackFirst, now } = await backlogOf(helpers, 1, JOB_MS)
      await run(pipe(queue.source({ graceMs: 2_000 }), mergeMap(ackFirst, 1)), { signal: stopAt(JOB_MS + 1_000) })
      expect(now()).toBe(JOB_MS + 1_000)
    }))

  it('is aborted by a maxLeaseMs that the user has given, with a warning that names it', () =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, warnings, ackFirst } = await backlogOf(helpers, 1, JOB_MS)
      await run(pipe(queue.source({ until: 'empty', maxLeaseMs: HOUR_MS, graceMs: 0 }), mergeMap(ackFirst, 1)))
      expect(seen.abortedAt).toEqual([HOUR_MS])
      expect(warnings).toEqual([expect.stringContaining('maxLeaseMs has aborted')])
    }))
})

describe.each([
  ['delay', (job) => rx.pipe(rx.delay(10), mergeMap(job, 4))],
  ['observeOn', (job) => rx.pipe(rx.observeOn(rx.asyncScheduler, 10), mergeMap(job, 4))],
  ['a hidden mergeMap of RxJS', (job) => hidden(rx.mergeMap(handle(job), 4))],
])('when %s has let autoAck ack a backlog', (_, operatorOf) => {
  const dropped = (warnings: string[]) => warnings.flatMap((text) => /up to (\d+) acked/.exec(text)?.[1] ?? [])

  it('a stop works until its deadline, and then counts the rest', () =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, warnings, job, now } = await backlogOf(helpers, 2_000, 3_000)
      const options = { signal: stopAt(1_000), handleSignals: false }
      await runWorker(pipe(queue.source({ autoAck: true }), operatorOf(job)), options)

      expect(now()).toBe(8_000)
      expect(seen).toEqual({ began: 12, done: 8, abortedAt: [8_000, 8_000, 8_000, 8_000] })
      expect(dropped(warnings)).toEqual(['1988'])
      expect(warnings).toContainEqual(expect.stringMatching(/autoAck has acked \d+ messages ahead/))
    }))

  it('an unsubscribe counts the rest', () =>
    inVirtualTime(async (helpers) => {
      const { queue, warnings, job } = await backlogOf(helpers, 50, 3_000)
      const subscription = pipe(queue.source({ autoAck: true }), operatorOf(job)).subscribe()
      await wait(1_000)
      subscription.unsubscribe()
      await wait(20_000)
      expect(dropped(warnings)).toEqual(['46'])
      expect(warnings).toHaveLength(1)
    }))
})

describe('when autoAck pauses for the mergeMap of RxJS, which has one waiting message', () => {
  it('a stop finishes each acked message', () =>
    inVirtualTime(async (helpers) => {
      const { queue, seen, warnings, job } = await backlogOf(helpers, 50, 3_000)
      const options = { signal: stopAt(1_000), handleSignals: false }
      await runWorker(pipe(queue.source({ autoAck: true }), rx.mergeMap(handle(job), 4)), options)
      expect(seen).toEqual({ began: 5, done: 5, abortedAt: [] })
      expect(await queue.stats()).toMatchObject({ ackedTotal: 5, ready: 45 })
      expect(warnings).toEqual([])
    }))

  it('an unsubscribe counts that message', () =>
    inVirtualTime(async (helpers) => {
      const { queue, warnings, job } = await backlogOf(helpers, 50, 3_000)
      const subscription = pipe(queue.source({ autoAck: true }), rx.mergeMap(handle(job), 4)).subscribe()
      await wait(1_000)
      subscription.unsubscribe()
      await wait(20_000)
      expect(warnings).toEqual([expect.stringContaining('up to 1 acked message ')])
    }))
})

it('a stop neither waits for the messages that an RxJS filter has dropped, nor counts them', () =>
  inVirtualTime(async (helpers) => {
    const { queue, warnings, job, now } = await backlogOf(helpers, 500, 1)
    const isRare = rx.filter(({ payload }) => payload % 100 === 0)
    await run(pipe(queue.source({ autoAck: true }), isRare, mergeMap(job, 1)), { signal: stopAt(1_000) })
    expect({ endedAt: now(), warnings }).toEqual({ endedAt: 1_000, warnings: [] })
  }))

it.each([
  ['filter', rx.filter(({ payload }) => payload % 2 === 0)],
  ['skip', rx.skip(5)],
])('a source that ends with an error does not count the messages that %s has dropped', (_, operator) =>
  inVirtualTime(async (helpers) => {
    const { queue, warnings, job } = await backlogOf(helpers, 20, 10)
    const source = queue.source({ autoAck: true, signal: stopAt(1_000) })
    const loop = async () => {
      for await (const delivery of pipe(source, operator)) await job(delivery)
    }
    await expect(loop()).rejects.toMatchObject({ name: 'AbortError' })
    await wait(HOUR_MS)
    expect(warnings).toEqual([])
  }),
)

it('take does not warn of the message that a map upstream has passed on', () =>
  inVirtualTime(async (helpers) => {
    const { queue, warnings } = await backlogOf(helpers, 10, 0)
    const payloads = queue.source({ autoAck: true }).pipe(
      rx.map(({ payload }) => payload),
      rx.take(3),
      rx.toArray(),
    )
    expect(await rx.lastValueFrom(payloads)).toEqual([0, 1, 2])
    await wait(1_000)
    expect(warnings).toEqual([])
  }))

it('a stop does not wait for the timers of a pipeline that has no handler', () =>
  inVirtualTime(async (helpers) => {
    const { queue, now } = await backlogOf(helpers, 1, 0)
    await run(queue.source({ autoAck: true }).pipe(rx.switchMap(() => rx.interval(30))), { signal: stopAt(1_000) })
    expect(now()).toBe(1_000)
  }))

it.each([
  ['takeUntil', (input, rows) => rows.pipe(rx.takeUntil(input))],
  ['takeUntil after a map', (input, rows) => rows.pipe(rx.takeUntil(input.pipe(rx.map(String))))],
  [
    'withLatestFrom',
    (input, rows) =>
      rx
        .defer(() => rows)
        .pipe(
          rx.delay(5),
          rx.withLatestFrom(input, (row) => row),
        ),
  ],
])('a cancel neither waits for a message that %s has used up, nor counts it', (_, inputOf) =>
  inVirtualTime(async (helpers) => {
    const [commands, rows] = [await backlogOf(helpers, 1, 0), await backlogOf(helpers, 3, 0)]
    const flow = pipe(inputOf(commands.queue.source({ autoAck: true }), rows.queue.source()), mergeMap(rx.noop, 1))
    await run(flow.pipe(rx.takeUntil(rx.timer(1_000))))
    expect(rows.now()).toBeLessThanOrEqual(1_000)
    await wait(1_000)
    expect([commands.warnings, rows.warnings]).toEqual([[], []])
  }),
)

describe.each([
  ['a delay and mergeMap', (send) => [rx.delay(10), mergeMap(send, 1)]],
  ['a hidden concatMap of RxJS', (send) => [hidden(rx.concatMap(send))]],
  ['a hidden handle', (send) => [hidden(rx.concatMap(handle(send)))]],
])('when map has replaced 20 acked messages before %s', (_, operatorsOf) => {
  async function stopped(helpers, sendMs: number) {
    const { queue, warnings } = await backlogOf(helpers, 20, 0)
    const sent: number[] = []
    const send = (payload) => wait(sendMs).then(() => sent.push(payload))
    const flow = pipe(
      queue.source({ autoAck: true }),
      rx.map(({ payload }) => payload),
      ...operatorsOf(send),
    )
    await run(flow, { signal: stopAt(150), graceMs: 5_000 })
    return {
      sent: sent.length,
      dropped: warnings.flatMap((text) => /up to (\d+) acked/.exec(text)?.[1] ?? []).map(Number),
    }
  }

  it('a stop waits for their work', () =>
    inVirtualTime(async (helpers) => expect(await stopped(helpers, 100)).toEqual({ sent: 20, dropped: [] })))

  it('a stop counts those that its grace cuts off', () =>
    inVirtualTime(async (helpers) => {
      const { sent, dropped } = await stopped(helpers, 1_000)
      expect([sent, dropped]).toEqual([5, [expect.toBeOneOf([14, 15])]])
    }))
})

describe('an unsubscribe', () => {
  const payloads = rx.map(({ payload }) => payload)
  const saveIn = (ms: number) => rx.concatMap(() => wait(ms))

  it.each([
    ['arrays that are saved', [], [payloads, rx.bufferCount(10), saveIn(1)]],
    ['the rest of a buffer', ['2'], [payloads, rx.bufferCount(7), saveIn(1)]],
    ['the members of arrays that wait', ['20'], [payloads, rx.bufferCount(10), saveIn(700)]],
    ['work that has emitted nothing', [], [rx.mergeMap(() => rx.timer(1).pipe(rx.ignoreElements()))]],
    ['what switchMap has superseded', [], [rx.switchMap(() => wait(1))]],
    ['what debounceTime has dropped', [], [rx.debounceTime(5), mergeMap(rx.noop, 1)]],
  ])('counts %s as %j', (_, counts, operators) =>
    inVirtualTime(async (helpers) => {
      const { queue, warnings } = await backlogOf(helpers, 30, 0)
      const subscription = pipe(queue.source({ autoAck: true }), ...operators).subscribe()
      await wait(1_000)
      subscription.unsubscribe()
      await wait(10)
      expect(warnings.flatMap((text) => /up to (\d+) acked/.exec(text)?.[1] ?? [])).toEqual(counts)
    }),
  )
})

it('a stop flushes the acked messages in a buffer after an endless stream', () =>
  inVirtualTime(async (helpers) => {
    const { queue, seen, warnings, job, now } = await backlogOf(helpers, 5, 10)
    const flow = pipe(queue.source({ autoAck: true }), rx.mergeWith(rx.NEVER), rx.bufferCount(10), mergeMap(job, 1))
    await run(flow, { signal: stopAt(1_000) })
    expect([seen.done, warnings, now()]).toEqual([5, [], 1_010])
  }))

it('a stage in a group refuses autoAck at its first message, and a retry loses no second one', () =>
  inVirtualTime(async (helpers) => {
    const { queue, warnings, job } = await backlogOf(helpers, 120, 0)
    const groups = rx.groupBy(({ payload }) => payload % 2)
    const staged = rx.mergeMap(mapPayload(String, { concurrency: 2 }))
    await expect(
      run(pipe(queue.source({ autoAck: true }), groups, staged, rx.retry(3), mergeMap(job, 1))),
    ).rejects.toThrow('autoAck')
    expect([await queue.size(), warnings]).toEqual([119, [expect.stringContaining('up to 1 acked')]])
  }))

it('a stop does not count a dead letter as an acked message', () =>
  inVirtualTime(async (helpers) => {
    const { queue, warnings, job } = await backlogOf(helpers, 1, 1)
    const reject = rx.concatMap((delivery) => delivery.deadLetter('spam').then(() => delivery))
    await run(pipe(queue.source(), reject, rx.delay(HOUR_MS), mergeMap(job, 1)), { signal: stopAt(1_000) })
    expect(warnings).not.toContainEqual(expect.stringContaining('acked'))
  }))

it('autoAck may ack one message for each of 200 lanes without a warning', () =>
  inVirtualTime(async (helpers) => {
    const { queue, seen, warnings, job } = await backlogOf(helpers, 200, 100)
    await run(pipe(queue.source({ autoAck: true, until: 'empty' }), rx.delay(10), mergeMap(job, 200)))
    expect({ done: seen.done, warnings }).toEqual({ done: 200, warnings: [] })
  }))

it.each([
  ['brings the deadline of acked work forward', { drainMs: 0 }, 4_000],
  ['counts its drainMs from the first stop', { drainMs: 3_000 }, 6_000],
])('a second stop %s', (_, bounds, deadline) =>
  inVirtualTime(async (helpers) => {
    const { queue, seen, ackFirst } = await backlogOf(helpers, 1, HOUR_MS)
    const source = queue.source({ drainMs: 5_000, graceMs: 2_000 })
    pipe(source, mergeMap(ackFirst, 1)).subscribe()
    await wait(1_000)
    void source.stop()
    await wait(1_000)
    await source.stop(bounds)
    expect(seen.abortedAt).toEqual([deadline])
  }),
)

it('a second stop cannot lengthen the wait for an acked message in an operator', () =>
  inVirtualTime(async (helpers) => {
    const { queue, job, now } = await backlogOf(helpers, 1, 1)
    const source = queue.source({ autoAck: true, graceMs: 2_000 })
    pipe(source, rx.delay(HOUR_MS), mergeMap(job, 1)).subscribe()
    await wait(1_000)
    void source.stop()
    await source.stop({ graceMs: 60_000 })
    expect(now()).toBe(3_000)
  }))
