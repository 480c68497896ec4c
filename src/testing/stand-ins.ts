/**
 * Public factories for fakes of the objects that Millrace passes to user code: a `Delivery`, a workflow's `Run`, and a
 * `RunStatus`. Users call them to unit-test a handler or a workflow function without a store.
 *
 * A hand-written fake would lack the members that a later version adds. These functions fill in every member that the
 * test leaves out.
 */
import type { Delivery, Settlement } from '../contract/api/delivery.ts'
import { UnsupportedError } from '../contract/errors/errors.ts'
import type { RunStatus } from '../workflow/reading/status.ts'
import type { Closure, Run } from '../workflow/run.ts'

/**
 * Creates a fake `Delivery`, for unit-testing a handler without a queue. It looks like the first delivery of a message,
 * and `members` overrides any of its fields or methods.
 *
 * The first call of a method such as `ack()` resolves to `'settled'`, and `advance()` sets `cursor`. Nothing is stored.
 *
 * @example
 * ```ts
 * const deadLetter = vi.fn()
 * await ship(testDelivery(order, { attempt: 3, deadLetter }))
 * ```
 */
export function testDelivery<T>(payload: T, members: Partial<Omit<Delivery<T>, 'payload'>> = {}): Delivery<T> {
  const settleNow = (): Settlement => {
    if (delivery.settled) return 'already-settled'
    delivery.settled = true
    return 'settled'
  }
  const settle = async () => settleNow()
  const delivery: Delivery<T> & { settled: boolean; cursor: unknown } = {
    id: 'test',
    queue: 'test',
    payload,
    attempt: 1,
    isLastAttempt: false,
    deliveryCount: members.attempt ?? 1,
    priority: 0,
    key: undefined,
    headers: {},
    enqueuedAt: 0,
    leaseExpiresAt: Number.MAX_SAFE_INTEGER,
    fence: 1,
    signal: new AbortController().signal,
    cursor: undefined,
    settled: false,
    ack: settle,
    ackIn: settleNow,
    ackWithin: settle,
    fail: settle,
    requeue: settle,
    deadLetter: settle,
    release: settle,
    forward: settle,
    extend: async () => (delivery.settled ? 'stale' : 'extended'),
    progress() {},
    advance(cursor) {
      if (!delivery.settled) delivery.cursor = cursor ?? delivery.cursor
    },
    log() {},
    [Symbol.asyncDispose]: async () => void settleNow(),
    ...members,
  }
  return delivery
}

/**
 * Creates a fake `Run`, for unit-testing a workflow function without a store. It calls each `run.do` callback once,
 * skips sleeps, runs no compensation (`run.undo`), and returns true from `run.changed()`.
 *
 * The methods that need an outside result reject with `UnsupportedError`, unless you provide them in `members`: `step`,
 * `map`, `mapSettled`, `waitFor`, `receive` and `restart`. To test retries, undos or replays, run the real workflow on
 * `memoryBackend()`.
 *
 * @example
 * ```ts
 * const result = await approve(testRun({ waitFor: vi.fn().mockResolvedValue('yes') }), invoice)
 * ```
 */
export function testRun(members: Partial<Run> = {}): Run {
  const id = members.id ?? 'test'
  const { signal } = new AbortController()
  const calls = new Map<string, number>()
  const stepId = (name: string) => {
    calls.set(name, (calls.get(name) ?? 0) + 1)
    return `${id}/${name}#${calls.get(name)}`
  }
  const unanswered = (call: keyof Run) => async (): Promise<never> => {
    throw new UnsupportedError(
      'test',
      call,
      `testRun() has no default implementation of run.${call}(). Pass your own: testRun({ ${call} })`,
    )
  }
  let uuids = 0
  return {
    id,
    do: async <O>(name: string, closure: Closure<O>) => closure({ id: stepId(name), attempt: 1, signal, emit() {} }),
    step: unanswered('step'),
    map: unanswered('map'),
    mapSettled: unanswered('mapSettled'),
    waitFor: unanswered('waitFor'),
    receive: unanswered('receive'),
    restart: unanswered('restart'),
    sleep: async () => {},
    sleepUntil: async () => {},
    undo() {},
    now: () => 0,
    uuid: () => `00000000-0000-4000-8000-${String(++uuids).padStart(12, '0')}`,
    changed: () => true,
    retire() {},
    ...members,
  }
}

/**
 * Creates a fake `RunStatus`, for testing code that displays or inspects workflow runs. You can also use the result as
 * a `RunSummary`. By default the run is `'running'`, and has no steps. If you pass an `end`, the run's `state` is taken
 * from it.
 *
 * @example
 * ```ts
 * render([testRunStatus({ id: 'order-7', end: { state: 'failed', reason: 'no card' } })])
 * ```
 */
export function testRunStatus<O = unknown>(members: Partial<RunStatus<O>> = {}): RunStatus<O> {
  return {
    id: 'test',
    instance: '0.0.',
    state: members.end?.state ?? 'running',
    end: undefined,
    startedAt: 0,
    endedAt: members.end && 0,
    parent: undefined,
    blocked: undefined,
    isRetryable: false,
    isUndone: false,
    undoFailed: [],
    undoReasons: {},
    input: undefined,
    stack: undefined,
    steps: [],
    isCancelPending: false,
    unusedValues: [],
    ...members,
  }
}
