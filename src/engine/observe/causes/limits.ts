/** The warnings of keys and of rate limits. */
import { ClosedError } from '../../../contract/errors/errors.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describeReason } from './describe.ts'

export interface Rate {
  readonly limit: number
  readonly perMs: number
}

export const LIMITS = {
  /** `oneAtATime` or `bulkhead` finds no key in its deliveries, and so has no effect. */
  'no-keys': {
    code: 'MILLRACE_ERROR',
    per: 'operator',
    text: ({ operator, count, hasBy }: { operator: string; count: number; hasBy: boolean }) =>
      `${operator}() has had no effect, because its first ${count} deliveries had no key. ` +
      (hasBy
        ? 'Check the field that its function by reads. If keys are rare, return null instead of undefined.'
        : 'Enqueue the messages with a key, give a broker source the option key, or give the operator a function by.'),
  },
  /** Upstream of `oneAtATime`, a fast call of a function without lanes has overtaken a slow call of the same key. */
  overtaken: {
    code: 'MILLRACE_ERROR',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} has reached oneAtATime() after a later delivery of its key, because an async mapPayload or filter upstream has changed their order. ` +
      'If the order matters, give mapPayload a concurrency, which makes it an ordered stage, and move the filter downstream of oneAtATime().',
  },
  /** Under `oneAtATime`, a later message of a key has finished while an earlier one waited in the store, as in an outage. */
  'overtaken-in-store': {
    code: 'MILLRACE_ERROR',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} has reached oneAtATime() after a later delivery of its key, because it has waited in the store. ` +
      "If the order matters, let the queue keep it, with perKey: { concurrency: 1, whenFailed: 'wait' }.",
  },
  /**
   * One key has held 80 % of a step's lanes for about five seconds, or fills a look-ahead, while messages of other keys wait. The worker
   * does not detect several keys that fill the lanes together. Without `perKey`, it also does not detect a key that waits behind a long
   * backlog. On a broker it warns when a message of another key arrives that has waited for 3 s. With a `key` function, it also warns when
   * all lanes have hung for 15 s.
   */
  'one-key': {
    code: 'MILLRACE_BLOCKED',
    text: ({ sentence, remedy }: Record<'sentence' | 'remedy', string>) => `${sentence} ${remedy}`,
  },
  /** For many minutes, each call of a step, or of one key in that step, has ended with a `RetryAfter`. */
  'lasting-refusal': {
    code: 'MILLRACE_STALLED',
    text: ({ id, key, ms }: OfMessage & { key: string | undefined; ms: number }) =>
      `for ${Math.round(ms / 60_000)} minutes, each call${key === undefined ? '' : ` for key ${describeName(key)}`} has ended with a RetryAfter, ` +
      `most recently for message ${describeName(id)}. The messages wait without a limit, so check the credit and the quota of that service.`,
  },
  /** The `limitsFrom` of a `rateLimit` has failed, is slow, or has returned an invalid number. */
  'limits-from': {
    code: 'MILLRACE_ERROR',
    per: 'name',
    text: ({ name, key, limit, error }: { name: string; key: string; limit: number; error: unknown }) =>
      `the rateLimit ${describeName(name)} goes on with the limit ${limit} for key ${describeName(key)}, because its limitsFrom has failed: ${describeReason(error)}`,
  },
  /** A single cost far above the limit pauses a `rateLimit` for a long time. */
  'high-cost': {
    code: 'MILLRACE_ERROR',
    per: 'name',
    text: ({
      id,
      name,
      cost,
      limit,
      perMs,
      pauseMs,
    }: OfMessage & Rate & { name: string; cost: number; pauseMs: number }) =>
      `the call with message ${describeName(id)} costs ${cost}, but the limit ${describeName(name)} allows ${limit} in ${perMs} ms. ` +
      `So the next call waits for ${Math.round(pauseMs / 1_000)} s. Split such work, or let the cost function throw for it.`,
  },
  /** Two shared limits with different numbers have the same name. */
  'limit-name': {
    code: 'MILLRACE_ERROR',
    per: 'name',
    text: ({ name, own, other }: { name: string; own: Rate; other: Rate }) =>
      `two different limits have the name ${describeName(name)}: ${own.limit} in ${own.perMs} ms, and ${other.limit} in ${other.perMs} ms. ` +
      'Each counts the calls of both. Unless a deploy is changing the limit, give each rateLimit a name of its own.',
  },
  /** Calls wait, because the store of a shared `rateLimit` refuses its requests or is closed. */
  'limit-refused': {
    code: 'MILLRACE_ERROR',
    per: 'name',
    text: describeWait,
  },
  /** Calls wait for the store of a shared `rateLimit`. */
  'limit-store': {
    code: 'MILLRACE_UNREACHABLE',
    per: 'name',
    text: describeWait,
  },
} satisfies Causes

function describeWait({ name, backend, error }: OfError & { name: string; backend: string }): string {
  const remedy = error instanceof ClosedError ? 'Stop the pipeline before you close it' : 'Millrace keeps trying'
  return `calls wait, because rateLimit ${describeName(name)} cannot use its ${backend} backend: ${describeReason(error)}. ${remedy}.`
}
