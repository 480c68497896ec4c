/** Runs one chain over a queue and over an array of the same values, and compares the two runs. */
import { type Delivery, handle, mergeMap, pipe, type QueuedMessage, runWorker } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../../support/pipelines.js'
import { ASYNC, DOWNSTREAM, type Step, UPSTREAM } from './operators.js'

type Work = (delivery: Delivery<number>) => Promise<number>
type Sink = (flow: rx.Observable<unknown>, each: (value: never) => unknown, signal: AbortSignal) => Promise<unknown>

const SINKS = {
  runWorker: (flow, each, signal) => runWorker(flow.pipe(rx.tap(each)), { ...quiet, signal, handleSignals: false }),
  subscribe: (flow, next, signal) =>
    new Promise((resolve, error) => {
      const subscription = flow.subscribe({ next, error, complete: () => resolve(undefined) })
      signal.onabort = () => resolve(subscription.unsubscribe())
    }),
  async loop(flow, each) {
    for await (const value of flow as unknown as AsyncIterable<unknown>) await each(value)
  },
} satisfies Record<string, Sink>

const HANDLERS = {
  mergeMap: (work: Work, lanes: number) => mergeMap(work, lanes) as Step,
  handle: (work: Work, lanes: number) => rx.mergeMap(handle(work), lanes) as Step,
}

/** Without a handler, the body of the loop does the work, and no operator is downstream of that work. */
export const ENDS = {
  runWorker: { sink: SINKS.runWorker, handler: HANDLERS.mergeMap },
  subscribe: { sink: SINKS.subscribe, handler: HANDLERS.mergeMap },
  'a loop over results': { sink: SINKS.loop, handler: HANDLERS.mergeMap },
  'handle under runWorker': { sink: SINKS.runWorker, handler: HANDLERS.handle },
  'handle under subscribe': { sink: SINKS.subscribe, handler: HANDLERS.handle },
  'handle under a loop': { sink: SINKS.loop, handler: HANDLERS.handle },
  'a loop': { sink: SINKS.loop, handler: undefined },
}

/** The name of an operator, and its number. */
export type Drawn = readonly [string, number]

export interface Plan {
  readonly upstream: readonly Drawn[]
  readonly downstream: readonly Drawn[]
  readonly end: keyof typeof ENDS
  readonly lanes: number
  readonly credit?: number
  readonly workMs: number
  readonly latency: string
  /** The message whose first call fails. */
  readonly failing?: number
  /** The instant of a cancel: the signal of `runWorker`, an unsubscribe, or for a loop the stop of its source. */
  readonly cancelAt?: number
}

const MESSAGES = upTo(9)
const GRACE_MS = 2_000
const TOO_LATE = /had ended its source/
/** Every chain ends long before this instant, and before the first lease does. */
const LAST_MS = 25_000

export async function check(plan: Plan): Promise<void> {
  const drawn = ENDS[plan.end].handler ? plan : { ...plan, downstream: [] }
  await marbles(async (helpers) => {
    const run = await overQueue(drawn, helpers)
    expectGuarantees(drawn, run)
    if (plan.failing !== undefined || plan.cancelAt !== undefined) return
    if (!run.warnings.some((warning) => TOO_LATE.test(warning))) expectSame(drawn, run, await overArray(drawn, run))
  })
}

/**
 * The one limit, which `rxjs.md` states. Until a handler is known, an async function may be the handler itself, and `takeUntil`
 * cancels it. Such a chain warns instead of agreeing.
 */
function mayComeTooLate({ upstream, end }: Plan): boolean {
  const names = upstream.map(([name]) => name)
  const afterCancel = names.includes('takeUntil') ? names.slice(names.indexOf('takeUntil')) : []
  return ENDS[end].handler !== HANDLERS.mergeMap && afterCancel.some((name) => name in ASYNC)
}

type Run = Awaited<ReturnType<typeof overQueue>>

async function overQueue(plan: Plan, { testQueue }: MarbleHelpers) {
  const { sink, handler } = ENDS[plan.end]
  const latencies = { claim: plan.latency, settle: plan.latency }
  const [acks, warnings]: string[][] = [[], []]
  const queue = testQueue<number>('', undefined, {
    latencies,
    onWarning: ({ code, message }) => warnings.push(`${code}: ${message}`),
  })
  queue.acks.subscribe((id) => acks.push(id))
  await queue.enqueueAll(MESSAGES.map((payload) => ({ payload, id: `${payload}` })))
  const [calls, handled, results]: number[][] = [[], [], []]
  const work: Work = async ({ payload, signal }) => {
    const fails = payload === plan.failing && !calls.includes(payload)
    calls.push(payload)
    if (plan.workMs > 0) await wait(plan.workMs)
    signal.throwIfAborted()
    if (fails) throw new Error('once')
    handled.push(payload)
    return payload
  }
  const settle = (delivery: Delivery<number>) => work(delivery).then(() => delivery.ack(), delivery.fail)

  const passed = plan.upstream.map(() => 0)
  const counted = (step: Step, index: number): Step =>
    rx.pipe(
      step,
      rx.tap(() => void passed[index]++),
    )
  const steps = [
    ...plan.upstream.map(([name, n], index) =>
      (name === 'takeUntil' ? counted : rx.identity)(UPSTREAM[name].of(n), index),
    ),
    ...(handler ? [handler(work, plan.lanes)] : []),
    ...plan.downstream.map(([name, n]) => DOWNSTREAM[name].of(n)),
  ]
  const source = queue.source({ until: 'idle', graceMs: GRACE_MS, ...(plan.credit && { credit: plan.credit }) })
  const flow = (pipe as (...parts: unknown[]) => rx.Observable<unknown>)(source, ...steps)
  const signal = plan.cancelAt === undefined ? new AbortController().signal : stopAt(plan.cancelAt)
  if (sink === SINKS.loop) signal.onabort = () => void source.stop()
  const ending = sink(flow, handler ? (result) => results.push(result) : settle, signal)
  const hasEnded = await rx.firstValueFrom(
    rx.race(
      ending.then(() => true),
      rx.timer(LAST_MS).pipe(rx.map(() => false)),
    ),
  )
  // Only `runWorker` waits until the messages are back in the queue.
  if (sink !== SINKS.runWorker) await wait(GRACE_MS + 500)
  const messages: QueuedMessage<number>[] = []
  for await (const message of queue.peek()) messages.push(message)
  await source.stop()
  return { hasEnded, calls, handled, results, passed, messages, acks, warnings }
}

async function overArray(plan: Plan, { passed }: Run) {
  const handled: number[] = []
  const work = async ({ payload }: { payload: number }) => {
    await wait(plan.workMs)
    handled.push(payload)
    return payload
  }
  const steps = [
    ...plan.upstream.map(([name, n], index) => (UPSTREAM[name].plain ?? UPSTREAM[name].of)(n, passed[index])),
    rx.mergeMap(work, plan.lanes),
    ...plan.downstream.map(([name, n]) => DOWNSTREAM[name].of(n)),
  ]
  const values: rx.Observable<unknown> = rx.from(MESSAGES.map((payload) => ({ payload })))
  const results = await rx.lastValueFrom(steps.reduce((flow, step) => step(flow), values).pipe(rx.toArray()))
  return { handled, results }
}

function expectSame({ downstream, end }: Plan, run: Run, plain: Awaited<ReturnType<typeof overArray>>): void {
  const entries = downstream.map(([name]) => DOWNSTREAM[name])
  // An early end downstream is a cancel, so the instant decides which handlers have finished.
  if (!entries.some(({ endsEarly }) => endsEarly)) expect(run.handled, 'handled').toEqual(plain.handled)
  if (ENDS[end].handler && !entries.some(({ isTimed }) => isTimed))
    expect(run.results, 'results').toEqual(plain.results)
}

/** What holds for every run, also after a failure or a cancel. */
function expectGuarantees(plan: Plan, { hasEnded, calls, handled, messages, acks, warnings }: Run): void {
  const isCancelled = plan.cancelAt !== undefined || plan.downstream.some(([name]) => DOWNSTREAM[name].endsEarly)
  const endsEarly = isCancelled || plan.upstream.some(([name]) => UPSTREAM[name].endsEarly)
  const left = MESSAGES.filter((n) => !acks.includes(`${n}`))
  expect(hasEnded, 'has ended').toBe(true)
  const acked = acks.map(Number).sort()
  if (isCancelled && plan.upstream.some(([name]) => UPSTREAM[name].splits))
    expect(handled, 'handled').toEqual(expect.arrayContaining(acked))
  else expect(acked, 'acked').toEqual(handled.toSorted())
  expect(messages.map(({ id }) => Number(id)).sort(), 'in the queue').toEqual(left)
  if (!endsEarly) expect(left, 'not handled').toEqual([])
  for (const { id, state, attempt } of messages) {
    const mayHaveFailed = Number(id) === plan.failing && calls.includes(plan.failing)
    expect(mayHaveFailed ? ['ready 1', 'ready 2', 'delayed 2'] : ['ready 1'], `message ${id}`).toContain(
      `${state} ${attempt}`,
    )
  }
  const expected = [
    plan.failing !== undefined && /^MILLRACE_FAILED/,
    isCancelled && /^MILLRACE_AFTER_ABORT/,
    isCancelled && plan.downstream.length > 0 && /^MILLRACE_RESULTS_CUT/,
    endsEarly && plan.upstream.some(([name]) => name === 'mapParts') && /finished parts will run again/,
    mayComeTooLate(plan) && TOO_LATE,
  ].filter((pattern) => pattern !== false)
  expect(
    warnings.filter((text) => !expected.some((pattern) => pattern.test(text))),
    'warnings',
  ).toEqual([])
}
