/**
 * Objects that Millrace hands to a program, for tests that call the program without a store.
 *
 * An object that a test writes by hand lacks the members of a later version. These functions fill in all that the test leaves out.
 */
import type { Delivery, Settlement } from '../contract/api/delivery.ts'
import { UnsupportedError } from '../contract/errors/errors.ts'
import type { RunStatus } from '../workflow/reading/status.ts'
import type { Closure, Run } from '../workflow/run.ts'

/**
 * A fake of the first delivery of a message. Its first settlement resolves to `'settled'`, and `advance` sets its `cursor`. Nothing is
 * stored.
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
 * A fake run that calls each closure once, skips sleeps, runs no undo, and returns true from each `changed`.
 *
 * A call that needs a result from outside rejects with `UnsupportedError`, unless `members` has that call: `step`, `map`,
 * `mapSettled`, `waitFor`, `receive` and `restart`. To test retries, undos or replays, run the workflow on `memoryBackend()`.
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
 * The status of a run that has no steps. It is also a `RunSummary`. With an `end`, the run has the state of that end.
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
