/** Plays one chain in virtual time, over queues and over an array, and records what its user would see. */
import * as m from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { upTo, wait } from '../../support/pipelines.ts'
import { DOWNSTREAM, type Step, UPSTREAM } from './operators.ts'
import { type CancelName, HANDLERS, LOOPS, SINKS, SOURCES, type Work } from './parts.ts'
import type { Plan } from './plan.ts'

export const BOUNDS = { drainMs: 3_000, graceMs: 2_000 }
/** Every chain ends long before this instant. */
const LAST_MS = 1_500_000

export interface Call {
  readonly payload: number
  readonly beganAt: number
  /** When the job began to ack, if it acks first. */
  isAcked?: boolean
  abortedAt?: number
  doneAt?: number
}

export interface Outcome {
  readonly calls: Call[]
  /** The payloads of the finished jobs, in the order of their ends. */
  readonly handled: number[]
  readonly results: unknown[]
  readonly acked: number[]
  readonly warnings: string[]
  /** The messages that are still in their queue, as in `'ready 1'`, with the attempt. */
  readonly left: Record<number, string>
  /** For each operator upstream that ends early, how many deliveries it has passed on. */
  readonly passed: number[]
  /** The most finished jobs whose results a loop has not read yet. */
  mostUnread: number
  /** When the cancel came, or an operator downstream has left. */
  cancelledAt?: number
  killedAt?: number
  endedAt?: number
  error?: string
  /** The same chain over an array. Absent if a failure or a cancel makes the two differ. */
  plain?: Pick<Outcome, 'handled' | 'results'>
  /** When the same chain ends without its endless streams. Only at the signal of the sink. */
  endedWithoutEndlessAt?: number
}

export async function play(plan: Plan): Promise<Outcome> {
  const outcome = await playOnce(plan)
  if (plan.cancel?.by !== "the sink's signal") return outcome
  const upstream = plan.upstream.filter(([name]) => !UPSTREAM[name].isEndless)
  const downstream = plan.downstream.filter(([name]) => !DOWNSTREAM[name].isEndless)
  if (upstream.length < plan.upstream.length || downstream.length < plan.downstream.length)
    outcome.endedWithoutEndlessAt = (await playOnce({ ...plan, upstream, downstream })).endedAt
  return outcome
}

async function playOnce(plan: Plan): Promise<Outcome> {
  let outcome: Outcome
  await marbles(
    async (helpers) => {
      outcome = await overQueues(plan, helpers)
      if (plan.failing === undefined && !plan.cancel) outcome.plain = await overArray(plan, outcome)
    },
    { maxFrames: 3 * LAST_MS },
  )
  return outcome
}

async function overQueues(plan: Plan, { testQueue, scheduler }: MarbleHelpers): Promise<Outcome> {
  const seen: Outcome = {
    calls: [],
    handled: [],
    results: [],
    acked: [],
    warnings: [],
    left: {},
    passed: plan.upstream.map(() => 0),
    mostUnread: 0,
  }
  const now = () => scheduler.now()

  const queues = upTo(SOURCES[plan.source].queues ?? 1).map(() =>
    testQueue<number>('', undefined, {
      latencies: { claim: plan.latency, settle: plan.latency },
      ...(plan.hasKeys && { perKey: {} }),
      onWarning: ({ code, message }) => seen.warnings.push(`${code}: ${message}`),
    }),
  )
  for (const queue of queues) queue.acks.subscribe((id) => seen.acked.push(Number(id)))
  for (const payload of upTo(plan.messages))
    await queues[payload % queues.length].enqueue(payload, {
      id: `${payload}`,
      ...(plan.hasKeys && { key: `${payload % 3}` }),
    })

  const cancelling = new AbortController()
  const signalOf = (...names: CancelName[]) =>
    names.includes(plan.cancel?.by) ? cancelling.signal : new AbortController().signal
  const sources = queues.map((queue) =>
    queue.source({
      ...BOUNDS,
      until: 'idle',
      autoAck: plan.ack === 'auto',
      ...(plan.credit && { credit: plan.credit }),
      ...(plan.cancel?.by === "the source's signal" && { signal: cancelling.signal }),
      ...(plan.cancel?.by === "the source's killSignal" && { killSignal: cancelling.signal }),
    }),
  )
  const inputs = sources.map((source) =>
    plan.cancel?.by === "a merge's signal" ? m.merge([source], { signal: cancelling.signal }) : source,
  )
  const cancel = (): void => {
    if (seen.endedAt !== undefined) return
    seen.cancelledAt ??= now()
    if (plan.cancel.by.endsWith('killSignal')) seen.killedAt = now()
    if (plan.cancel.by === 'source.stop()') for (const source of sources) void source.stop()
    else if (plan.cancel.by === 'queue.close()') for (const queue of queues) void queue.close()
    else cancelling.abort()
  }
  const timer = plan.cancel && rx.timer(plan.cancel.at).subscribe(cancel)

  const work = jobOf(plan, seen, now)
  const flow = (m.pipe as (...parts: unknown[]) => rx.Observable<unknown>)(
    SOURCES[plan.source].of(...inputs),
    ...stepsOf(plan, work, seen, now),
  )
  const signals = {
    signal: signalOf("the sink's signal", 'unsubscribe'),
    killSignal: signalOf("the sink's killSignal"),
  }
  const ending = SINKS[plan.sink](flow, readerOf(plan, work, seen), signals)
    .catch((error) => Object.assign(seen, { error: `${error}` }))
    .then(() => Object.assign(seen, { endedAt: now() }))
  await rx.firstValueFrom(rx.race(ending, rx.timer(LAST_MS)))
  timer?.unsubscribe()

  // A subscription ends before its messages are back, and a job that ignores its signal goes on.
  await wait(plan.workMs + BOUNDS.drainMs + BOUNDS.graceMs + 500)
  for (const { id, state, attempt } of queues.flatMap((queue) => queue.inspect().messages))
    seen.left[Number(id)] = `${state} ${attempt}`
  const outcome = structuredClone(seen)
  await Promise.all(queues.map((queue) => queue.close({ graceMs: 0 })))
  return outcome
}

/** The job returns the payload of its first message. */
function jobOf({ ack, form, workMs, failing }: Plan, seen: Outcome, now: () => number): Work {
  const finish = (delivery: m.Delivery<number>, call: Call): rx.Observable<unknown> => {
    const { payload, signal } = delivery
    const aborted = (signal.aborted ? rx.of(undefined) : rx.fromEvent(signal, 'abort')).pipe(rx.take(1))
    aborted.subscribe(() => call.doneAt ?? Object.assign(call, { abortedAt: now() }))
    const acking = ack === 'first' ? delivery.ack().then((as) => (call.isAcked = as === 'settled')) : undefined
    const working = rx.concat(acking ?? rx.EMPTY, workMs > 0 ? rx.timer(workMs) : rx.EMPTY)
    const onDone = (): void => {
      if (form === 'a function') signal.throwIfAborted()
      call.doneAt = now()
      seen.handled.push(payload)
    }
    return rx.concat(
      form === 'a function' ? working.pipe(rx.takeUntil(aborted)) : working,
      rx.defer(() => [onDone()]),
    )
  }
  return (deliveries) => {
    const isFirstCall = !seen.calls.some(({ payload }) => payload === failing)
    const fails = isFirstCall && deliveries.some(({ payload }) => payload === failing)
    const calls = deliveries.map(
      ({ payload }): Call => ({ payload, beganAt: now(), isAcked: ack === 'auto' && !fails }),
    )
    seen.calls.push(...calls)
    if (fails) throw new Error('once')

    const job = rx
      .forkJoin(deliveries.map((each, index) => finish(each, calls[index])))
      .pipe(rx.map(() => deliveries[0].payload))
    return form === 'an Observable' ? job : rx.lastValueFrom(job)
  }
}

function stepsOf(plan: Plan, work: Work, seen: Outcome, now: () => number): Step[] {
  const upstream = plan.upstream.map(([name, n], index) => {
    const { of, endsEarly } = UPSTREAM[name]
    const count = rx.tap(() => seen.passed[index]++)
    return endsEarly ? rx.pipe(of(n), count) : of(n)
  })
  const unsubscribe = (): void => {
    seen.cancelledAt ??= now()
  }
  const downstream = plan.downstream.map(([name, n]) => {
    const { of, endsEarly } = DOWNSTREAM[name]
    return endsEarly ? rx.pipe(rx.tap({ unsubscribe }), of(n)) : of(n)
  })
  return [...upstream, HANDLERS[plan.handler]?.of(work, plan.lanes) ?? rx.identity, ...downstream]
}

/** What the sink does with each value. */
function readerOf({ handler, sink, readMs, downstream }: Plan, work: Work, seen: Outcome): (value: never) => unknown {
  if (!HANDLERS[handler])
    return (delivery: m.Delivery<number>) =>
      rx.lastValueFrom(rx.defer(() => work([delivery]) as Promise<unknown>)).then(() => delivery.ack(), delivery.fail)
  // An operator that records the results would hide a handler at the very end of its flow.
  if (sink === 'run' && downstream.length === 0) return rx.noop
  return (result) => {
    seen.results.push(result)
    seen.mostUnread = Math.max(seen.mostUnread, seen.handled.length - seen.results.length)
    return LOOPS.includes(sink) && readMs > 0 ? wait(readMs) : undefined
  }
}

async function overArray(plan: Plan, { passed }: Outcome): Promise<Outcome['plain']> {
  const handled: number[] = []
  const work = async ({ payload }: { payload: number }) => {
    await wait(Math.min(plan.workMs, 20))
    handled.push(payload)
    return payload
  }
  const steps = [
    ...plan.upstream.map(([name, n], index) => (UPSTREAM[name].plain ?? UPSTREAM[name].of)(n, passed[index])),
    rx.mergeMap(work, plan.lanes),
    ...plan.downstream.map(([name, n]) => DOWNSTREAM[name].of(n)),
  ]
  const values: rx.Observable<unknown> = rx.from(upTo(plan.messages).map((payload) => ({ payload })))
  const results = await rx.lastValueFrom(steps.reduce((flow, step) => step(flow), values).pipe(rx.toArray()))
  return { handled, results }
}
