/** One row for each option of an enqueue, a publish and a request: a value that users give, and what the reference promises for it. */
import assert from 'node:assert/strict'
import type { QueueOptions } from 'millrace'
import { MINUTE, SECOND } from '../../units.ts'
import { assertNone } from '../meanings.ts'
import { type Call, type Facts, fulfilledOf, type Options, type OptionsOf, startOf, type Verb } from './facts.ts'

/** The latencies of a play may move an instant by this much. */
const SLACK_MS = 100

export interface Row {
  /** The options of call number `n`. */
  optionsOf(n: number): Options
  readonly limits?: QueueOptions<string>['limits']
  /** The worker starts only when the messages have arrived. */
  readonly hasLateWorker?: boolean
  /** The time after which the caller gives up on call number `n`. */
  ownLimitMsOf?(n: number): number | undefined
  /** Whether the option may keep the message of a call that has fulfilled from the worker. */
  mayWithhold?(call: Call): boolean
  /** Throws if the option has lost its documented meaning. */
  meaning(facts: Facts): void
}

const isOdd = (n: number | string) => Number(n) % 2 === 1
const briefIfOdd = (n: number) => (isOdd(n) ? SECOND : undefined)

function abortAfter(ms: number): AbortSignal {
  const control = new AbortController()
  setTimeout(() => control.abort(), ms)
  return control.signal
}

function assertReadyAfter(ms: number, facts: Facts, fromOf = (call: Call) => startOf(facts, call)): void {
  const isOff = (call: Call) => call.deliveries.some(({ at }) => Math.abs(at - fromOf(call) - ms) > SLACK_MS)
  assertNone(fulfilledOf(facts).filter(isOff), `messages did not come after ${ms} ms`)
}

function assertCarried(name: 'key' | 'headers' | 'priority', { calls }: Facts): void {
  for (const { options, deliveries } of calls)
    for (const delivery of deliveries) assert.equal(JSON.stringify(delivery[name]), JSON.stringify(options[name]))
}

function assertOddOnesEndWith(refusals: readonly string[], { calls }: Facts): void {
  const odd = calls.filter(({ id }) => isOdd(id))
  const wrong = odd.filter(({ refusal = '', deliveries }) => !refusals.includes(refusal) || deliveries.length > 0)
  assertNone(wrong, 'calls went on after their own limit')
}

const OF_ALL = {
  priority: {
    optionsOf: (n) => ({ priority: 5 * (n % 3) }),
    hasLateWorker: true,
    meaning(facts) {
      const order = facts.arrivals.map(({ priority, payload }) => 100 * priority + Number(payload))
      assertCarried('priority', facts)
      assert.deepEqual(
        order,
        [...order].sort((one, other) => one - other),
      )
    },
  },
  key: { optionsOf: (n) => ({ key: `tenant ${n % 3}` }), meaning: (facts) => assertCarried('key', facts) },
  headers: { optionsOf: (n) => ({ headers: { trace: `${n}` } }), meaning: (facts) => assertCarried('headers', facts) },
  signal: {
    optionsOf: (n) => (isOdd(n) ? { signal: abortAfter(SECOND) } : {}),
    ownLimitMsOf: briefIfOdd,
    meaning: (facts) => assertOddOnesEndWith(['AbortError'], facts),
  },
} satisfies Record<string, Row>

const OF_MESSAGES = {
  ...OF_ALL,
  id: {
    optionsOf: (n) => ({ id: `order ${n % 5}` }),
    mayWithhold: ({ answer }) => (answer as { status: string }).status === 'duplicate',
    meaning(facts) {
      const idsOf = (calls: readonly Call[]) => calls.map(({ options }) => options.id)
      const delivered = idsOf(facts.calls.filter(({ deliveries }) => deliveries.length > 0))
      assert.equal(delivered.length, new Set(delivered).size, 'an id was delivered twice')
      assert.ok(
        idsOf(fulfilledOf(facts)).every((id) => delivered.includes(id)),
        'an id was never delivered',
      )
    },
  },
  ifExists: {
    optionsOf: () => ({ id: 'page', ifExists: 'replace', delayMs: 15 * SECOND }),
    mayWithhold: () => true,
    meaning({ calls, arrivals, outageEndsAt }) {
      const last = calls.at(-1)
      // The first message may have reached the store, and be done before the others arrive.
      if (!last?.refusal && arrivals.every(({ at }) => at >= outageEndsAt))
        assert.deepEqual(
          arrivals.map(({ payload }) => payload),
          [last?.id],
        )
    },
  },
  delayMs: { optionsOf: () => ({ delayMs: MINUTE }), meaning: (facts) => assertReadyAfter(MINUTE, facts) },
  runAt: {
    optionsOf: () => ({ runAt: new Date(Date.now() + MINUTE) }),
    // A late arrival in the store does not move the date.
    meaning: (facts) => assertReadyAfter(MINUTE, facts, ({ calledAt }) => calledAt),
  },
  maxDelayMs: {
    optionsOf: () => ({ delayMs: 5 * MINUTE, maxDelayMs: MINUTE }),
    meaning: (facts) => assertReadyAfter(MINUTE, facts),
  },
  ttlMs: {
    optionsOf: (n) => ({ ttlMs: briefIfOdd(n) ?? MINUTE }),
    mayWithhold: ({ id }) => isOdd(id),
    meaning(facts) {
      const endOf = (call: Call) => startOf(facts, call) + Number(call.options.ttlMs) + SLACK_MS
      const stale = facts.calls.filter((call) => call.deliveries.some(({ at }) => at > endOf(call)))
      assertNone(stale, 'messages were delivered after their time to live')
    },
  },
} satisfies Record<string, Row>

/** A new option needs a row, or this file does not compile. */
export const OPTIONS: { [Name in Verb]: Record<keyof OptionsOf[Name], Row> } = {
  enqueue: {
    ...OF_MESSAGES,
    waitForRoom: {
      optionsOf: () => ({ waitForRoom: true }),
      limits: { maxLength: 2 },
      hasLateWorker: true,
      meaning({ calls, arrivals }) {
        const order = arrivals.map(({ payload }) => Number(payload))
        assertNone(
          calls.filter(({ refusal }) => refusal === 'QueueFullError'),
          'calls found no room',
        )
        assert.deepEqual(
          order,
          [...order].sort((one, other) => one - other),
        )
      },
    },
  },
  publish: OF_MESSAGES,
  request: {
    ...OF_ALL,
    timeoutMs: {
      optionsOf: (n) => (isOdd(n) ? { timeoutMs: SECOND } : {}),
      ownLimitMsOf: briefIfOdd,
      // A request cannot tell a silent store from a slow worker.
      meaning: (facts) => assertOddOnesEndWith(['BackendUnavailableError', 'RequestTimeoutError'], facts),
    },
  },
}
