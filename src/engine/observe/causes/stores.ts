/**
 * The texts of the warnings about a store or a broker, and about the data in it. They never quote a payload, because a
 * payload may be secret.
 */
import { describeValue } from '../../../contract/errors/errors.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describeReason } from './describe.ts'

export const STORES = {
  /**
   * The store cannot be reached. A consumer is waiting for it, a call has been waiting for 10 s under `waitForStoreMs`,
   * or a background request has failed, such as a poll of `queue.watch()`. A consumer also emits the event
   * `reconnecting`.
   */
  reconnecting: {
    code: 'MILLRACE_UNREACHABLE',
    isOfStore: true,
    text: ({ error }: OfError) => `the backend cannot be reached: ${describeReason(error)}. Millrace keeps trying.`,
  },
  /**
   * An ephemeral queue or a topic's group has lost messages: they were rejected because the queue was full, have
   * expired, or were dropped.
   */
  missed: {
    code: 'MILLRACE_GAP',
    sums: 'count',
    text: ({ count }: { count: number }) =>
      `at least ${count} of its messages are lost: the queue was full, or they expired or were dropped. This ` +
      'warning comes at most once a minute, and the next one counts any further losses. To see every loss, listen ' +
      'for the "gap" event in source.events.',
  },
  /** An ephemeral queue or a topic's group has disappeared from the store, and all its messages are lost. */
  'queue-gone': {
    code: 'MILLRACE_GAP',
    text: () =>
      'the queue has disappeared from the store, so all messages that it held are lost. If you need them, have ' +
      'their producer send them again',
  },
  'setting-changed': {
    code: 'MILLRACE_SETTING_CHANGED',
    per: 'field',
    text: ({ field, from, to }: { field: string; from: unknown; to: unknown }) =>
      `this process has changed ${field} from ${describeValue(from)} to ${describeValue(to)} for all processes, ` +
      'because it opened the queue with a different value. Pass the same value in every process, or change the ' +
      'setting with queue.configure()',
  },
  'no-logs': {
    code: 'MILLRACE_NO_LOGS',
    text: ({ name }: { name: string }) =>
      `the ${name} backend keeps no logs, so delivery.log() stores nothing. Use your own logger instead`,
  },
  'unfinished-copy': {
    code: 'MILLRACE_UNFINISHED_COPY',
    text: () =>
      'the queue is paused, because a copy to this store has not finished. To finish the copy, run the same ' +
      '"millrace copy" command again',
  },
  /**
   * The value passed to `delivery.progress()` is too large, or cannot be serialised as JSON. The job continues, and
   * readers still see its previous progress.
   */
  'progress-dropped': {
    code: 'MILLRACE_ERROR',
    text: ({ id, error }: OfMessage & OfError) =>
      `the progress of message ${describeName(id)} was not stored, so readers still see the previous value. The ` +
      `job continues. The error: ${describeReason(error)}`,
  },
  /**
   * A stored JSON payload contains a number with more digits than a JavaScript number can hold, so the handler gets a
   * rounded value.
   */
  'long-number': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id, field }: OfMessage & { field: string | undefined }) =>
      `message ${describeName(id)} has a number${field === undefined ? '' : ` at ${describeName(field)}`} with ` +
      'more digits than a JavaScript number can hold, so the handler gets a rounded value. Make the producer send ' +
      'it as a string.',
  },
  /**
   * A broker source has stopped receiving new messages. Either too many messages are waiting in this process until they
   * can run again, or a handler has thrown `RetryAfter` for a message without a key, which starts a cooldown for all
   * keys.
   */
  broker: {
    code: 'MILLRACE_BLOCKED',
    text: textOfDriver,
  },
  /**
   * A message has stayed unacked for longer than RabbitMQ's `consumer_timeout`, so all unsettled messages are
   * redelivered.
   */
  'consumer-timeout': {
    code: 'MILLRACE_STALLED',
    text: textOfDriver,
  },
  // Throttled per text, because a driver sends each text only once: a suppressed warning would never be repeated.
  target: { code: 'MILLRACE_TARGET', per: 'message', text: textOfDriver },
} satisfies Causes

function textOfDriver({ message }: { message: string }): string {
  return message
}
