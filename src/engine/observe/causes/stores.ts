/** The warnings of a store or a broker, and of what it holds. They show no payload, because a payload may be secret. */
import { describeValue } from '../../../contract/errors/errors.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describeReason } from './describe.ts'

export const STORES = {
  /** A consumer waits for its store, or a call has waited for 10 s under `waitForStoreMs`. A consumer's event: `reconnecting`. */
  reconnecting: {
    code: 'MILLRACE_UNREACHABLE',
    isOfStore: true,
    text: ({ error }: OfError) => `the backend cannot be reached: ${describeReason(error)}. Millrace keeps trying.`,
  },
  /** Messages were refused by a full queue, have expired, or were dropped. */
  missed: {
    code: 'MILLRACE_GAP',
    sums: 'count',
    text: ({ count }: { count: number }) =>
      `at least ${count} of its messages found no room, have expired, or were dropped. ` +
      'This warning comes once a minute at most, and the next one counts the later losses. To hear of each loss, listen for the event gap.',
  },
  /** The queue was gone, with all its messages. */
  'queue-gone': {
    code: 'MILLRACE_GAP',
    text: () => 'the queue was gone, with all its messages',
  },
  'setting-changed': {
    code: 'MILLRACE_SETTING_CHANGED',
    per: 'field',
    text: ({ field, from, to }: { field: string; from: unknown; to: unknown }) =>
      `this process has changed ${field} from ${describeValue(from)} to ${describeValue(to)} for all processes`,
  },
  'no-logs': {
    code: 'MILLRACE_NO_LOGS',
    text: ({ name }: { name: string }) => `the ${name} backend keeps no logs, so delivery.log() stores nothing`,
  },
  'unfinished-copy': {
    code: 'MILLRACE_UNFINISHED_COPY',
    text: () => 'the queue is paused, because a copy to this store has not finished. Run the same millrace copy again',
  },
  /** The value of a `progress()` is too large, or JSON cannot write it. The job continues, and readers see its earlier progress. */
  'progress-dropped': {
    code: 'MILLRACE_ERROR',
    text: ({ id, error }: OfMessage & OfError) =>
      `a progress of message ${describeName(id)} was not stored: ${describeReason(error)}`,
  },
  /** The stored JSON has a number with more digits than JavaScript keeps. */
  'long-number': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id, field }: OfMessage & { field: string | undefined }) =>
      `message ${describeName(id)} has a number${field === undefined ? '' : ` at ${describeName(field)}`} ` +
      'with more digits than JavaScript keeps, so that number has changed in its payload. Send it as a string.',
  },
  /**
   * A broker source gets no new messages: too many are unsettled, or the `RetryAfter` of a message without a key starts a cooldown for all
   * keys.
   */
  broker: {
    code: 'MILLRACE_BLOCKED',
    text: textOfDriver,
  },
  /** A message has exceeded RabbitMQ's `consumer_timeout`, so all unsettled messages run again. */
  'consumer-timeout': {
    code: 'MILLRACE_STALLED',
    text: textOfDriver,
  },
  // A driver sends each of these texts only once, so a hidden one would never come.
  target: { code: 'MILLRACE_TARGET', per: 'message', text: textOfDriver },
} satisfies Causes

function textOfDriver({ message }: { message: string }): string {
  return message
}
