/** The warnings of a release that throws finished work away. `claim/repeats.ts` detects them. */
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfMessage } from './cause.ts'

export const REPEATS = {
  /** A stop or a release has discarded the finished parts of a message. */
  'lost-parts': {
    code: 'MILLRACE_STALLED',
    text: ({ id, count, hasCursors }: OfMessage & { count: number; hasCursors: boolean }) =>
      `${released(id)} Its ${count} finished parts will run again. To keep them, ` +
      (hasCursors
        ? 'give the split the option resumable, and store no results of its parts.'
        : 'move the message with toQueue to a store that keeps cursors, and give the split there the option resumable.'),
  },
  /** A stop has aborted a long job that has no cursor, and that was released before. */
  'long-job': {
    code: 'MILLRACE_STALLED',
    text: ({ id, ms, count }: OfMessage & Record<'ms' | 'count', number>) =>
      `${released(id)} A stop has aborted its delivery number ${count} after ${Math.round(ms / 1_000)} s, and its work will begin anew. ` +
      'If the job lasts longer than the time between two deploys, store its progress with delivery.advance(), or raise drainMs.',
  },
  /** A subscriber has unsubscribed while holding a delivery, as `firstValueFrom` does, and has not settled it within the grace period. */
  'left-unsettled': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} Its subscription ended with that delivery, which aborts it. ` +
      'To get one message, call queue.receive() instead of firstValueFrom or take.',
  },
  /** An error has ended a subscription, and Millrace cannot tell which message has caused that error. */
  'uncounted-error': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} An error in RxJS has ended its subscription, and has counted no attempt. ` +
      'Wrap your handler: handle(work). Do async work upstream of the handler in mapPayload.',
  },
  /** Many releases of one message have each repeated its earlier calls, such as a stage or an async `filter`. */
  'lost-calls': {
    code: 'MILLRACE_STALLED',
    text: ({ id, count }: OfMessage & { count: number }) =>
      `${released(id)} Its earlier calls have run ${count} times. ` +
      'To wait out a limit without that, throw new RetryAfter(wait, { inPlace: true }).',
  },
  /** A message has passed a stage, and then has waited for a limit or a lane for all of `maxLeaseMs`. */
  'long-wait': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} It has waited for a limit or a lane for all of maxLeaseMs, and its stages will run again. ` +
      'Raise maxLeaseMs above that wait, or move the slow step to a queue of its own.',
  },
  /** A message was released many times, and its resumable split has not advanced in the last delivery. */
  'no-advance': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} Its split has not advanced in this delivery. ` +
      'Look for a part that always meets a RetryAfter or a release, and let that part fail instead.',
  },
  /** A concurrency of 0 has released a message that had passed a stage. */
  'paused-step': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} was released, because a stage or its handler is paused. Its stages will run again, and so may those of others. ` +
      'To keep their work, pause the queue instead, or leave that step one lane.',
  },
} satisfies Causes

function released(id: string): string {
  return `message ${describeName(id)} was released, and may repeat for ever.`
}
