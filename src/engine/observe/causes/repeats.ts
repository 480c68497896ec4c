/**
 * The texts of the warnings about finished work that must run again. For example, a handler's `RetryAfter` returns its
 * message to the queue, so an earlier operator has to process that message a second time. Such a return counts no
 * attempt, so `maxDeliveries` does not limit the repeats. `claim/repeats.ts` detects these cases.
 */
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfMessage } from './cause.ts'

export const REPEATS = {
  /**
   * A split message was released, for example at a shutdown, and its split is not resumable. The parts that had already
   * finished will run again.
   */
  'lost-parts': {
    code: 'MILLRACE_STALLED',
    text: ({ id, count, hasCursors }: OfMessage & { count: number; hasCursors: boolean }) =>
      `${released(id)} The message was split into parts (as by flatMapPayload). Its ${count} finished parts will ` +
      'run again. To keep them, ' +
      (hasCursors
        ? 'pass { resumable: true } to the operator that splits it, and do not use storeResult ' +
          'or another sink that stores the results of the parts.'
        : 'forward the message with toQueue() to a store that supports cursors, and split it there with { resumable: true }.'),
  },
  /** Shutdowns keep aborting a long job that saves no cursor, so the job restarts from the beginning each time. */
  'long-job': {
    code: 'MILLRACE_STALLED',
    text: ({ id, ms, count }: OfMessage & Record<'ms' | 'count', number>) =>
      `${released(id)} A shutdown has aborted its handler after ${Math.round(ms / 1_000)} s, in delivery number ` +
      `${count}, and the job will restart from the beginning. If it takes longer than the time between two ` +
      'deploys, save its progress with delivery.advance(), or raise drainMs.',
  },
  /**
   * A subscriber has unsubscribed while holding a delivery, as `firstValueFrom` does, and has not settled the delivery
   * within the grace period. The message was released.
   */
  'left-unsettled': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} The subscriber unsubscribed as soon as it got the message, which aborts the delivery. To ` +
      'get a single message, call queue.receive() instead of using firstValueFrom or take.',
  },
  /**
   * An error in an RxJS operator has ended a subscription. Millrace cannot tell which message caused the error, so it
   * has released the message without counting an attempt. A bad message can therefore return for ever.
   */
  'uncounted-error': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} An error in an RxJS operator has ended the subscription, and Millrace cannot tell which ` +
      'message caused it. Wrap your handler in handle(work), so that its errors count as attempts. Move any async ' +
      'work before the handler into mapPayload.',
  },
  /**
   * A message keeps returning to the queue without using an attempt, for example after a `RetryAfter`. Each time, the
   * work before its handler, such as a stage or an async `filter`, runs again.
   */
  'lost-calls': {
    code: 'MILLRACE_STALLED',
    text: ({ id, count }: OfMessage & { count: number }) =>
      `${released(id)} The work before its handler (such as a stage or an async filter) has already run ${count} ` +
      'times. If the handler is waiting for a rate limit, throw new RetryAfter(wait, { inPlace: true }). The worker ' +
      'then keeps the message and calls only the handler again.',
  },
  /**
   * A message has passed a stage, and has then waited in the worker for a limit or a concurrency slot until
   * `maxLeaseMs` expired. It was released, so the stage will run again.
   */
  'long-wait': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} It waited in the worker for a limit or a concurrency slot until maxLeaseMs expired, so the ` +
      'earlier steps (such as mapPayload) that it had passed will run again. Raise maxLeaseMs above that waiting ' +
      'time, or move the slow step to a separate queue.',
  },
  /**
   * A message that a resumable operator (such as `flatMapPayload`) splits into parts has been released many times, and
   * its latest delivery has saved no new progress. One part may be causing a release every time.
   */
  'no-advance': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `${released(id)} The message is split into parts (as by flatMapPayload), and this delivery has saved no new ` +
      'progress. Look for a part whose handler always throws RetryAfter or calls release(), and make that part ' +
      'fail instead.',
  },
  /**
   * A step was paused by setting its concurrency to 0, which has released a message that had already passed a stage.
   * That stage will run again.
   */
  'paused-step': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} was released, because a stage or its handler is paused (its concurrency is 0). ` +
      'The earlier steps (such as mapPayload) that the message had passed will run again. The same can happen to ' +
      'other messages in this worker. To keep that work, pause the queue instead, or leave the step a concurrency ' +
      'of at least 1.',
  },
} satisfies Causes

function released(id: string): string {
  return `message ${describeName(id)} went back to the queue without using an attempt, so its work may repeat for ever.`
}
