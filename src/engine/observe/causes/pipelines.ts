/** The texts of the warnings about how a pipeline is composed, consumed and shut down. Most involve RxJS operators. */
import type { PrefetchObstacle } from '../../../contract/monitoring/events.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describeReason } from './describe.ts'

const RESULTS_LOST =
  'Any handler results that those operators held are lost, because their messages are already acked and will not ' +
  'be redelivered. If that work must not be lost, do it in the handler, and move the earlier work into ' +
  'mapPayload(work, { concurrency }).'

const PREFETCH_OBSTACLES: Record<PrefetchObstacle, string> = {
  autoAck: 'autoAck is on, so a crash would lose the prefetched messages',
  rate: 'the queue has a rate limit, and prefetched messages could start faster than the rate allows',
  maxClaimed: 'prefetched messages would use up the limit maxClaimed',
  maxDeliveries: 'maxDeliveries is below 3, so crashes could turn prefetched messages into dead letters',
  reserve: 'prefetched messages would take the concurrency slots that "reserve" keeps free',
}

export const PIPELINES = {
  /**
   * Your code holds as many unsettled deliveries as the source allows, so the source delivers no more until one is
   * settled.
   */
  credit: {
    code: 'MILLRACE_CREDIT',
    text: ({ limit }: { limit: number }) =>
      `${limit} deliveries are unsettled, which is the source's limit, so it delivers no more messages. Ack, fail ` +
      `or release each delivery, or raise the source's "credit" option. To collect several messages before acking ` +
      'them, use batch().',
  },
  /**
   * Messages are processed one at a time, whatever concurrency you gave RxJS's `mergeMap`. Import `mergeMap` from
   * Millrace instead, or wrap your function in `handle`. If you ack manually, set the source's `credit` option to the
   * concurrency that you want. The cause is that an RxJS operator cannot tell the source how many messages it can take.
   */
  'no-handle': {
    code: 'MILLRACE_CREDIT',
    text: () =>
      'only one message at a time is processed, because RxJS never acks. Import mergeMap or concatMap from ' +
      'millrace instead of rxjs, or use handle(work). If you ack manually, set the concurrency with ' +
      'queue.source({ credit }). To drop messages, import filter from millrace.',
  },
  /**
   * RxJS's `switchMap` has cancelled a running handler when the next message arrived. The source now delivers one
   * message at a time.
   */
  switched: {
    code: 'MILLRACE_CREDIT',
    text: () =>
      'switchMap has cancelled a running handler when the next message arrived. To prevent more cancellations, the ' +
      'source now delivers one message at a time. Use concatMap or mergeMap instead.',
  },
  /**
   * An RxJS operator, such as `timeout`, has cancelled a running handler. That releases the message without counting an
   * attempt, so it can return for ever. The source now delivers one message at a time.
   */
  cancelled: {
    code: 'MILLRACE_CREDIT',
    text: () =>
      'an RxJS operator, such as timeout, has cancelled a running handler. Its message was released without using ' +
      'an attempt, so it may come back for ever, and the source now delivers one message at a time. To limit how ' +
      'long a handler runs, use handle(work, { timeoutMs }) instead.',
  },
  /**
   * An RxJS operator has passed a message on too late. An operator such as `take` had already unsubscribed from the
   * source, and the grace period had expired, so the message returns to its queue.
   */
  'too-late': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} goes back to its queue unprocessed. An operator such as take has unsubscribed ` +
      'from the source, and a later RxJS operator held the message until the grace period had expired. Pass both ' +
      "operators to Millrace's pipe() as separate arguments, so that the source can wait for the message.",
  },
  /**
   * The operators downstream of the handler were stopped before they could complete. The cause is a `killSignal`, an
   * expired grace period, or a shutdown before the source's `until` condition was met.
   */
  grace: {
    code: 'MILLRACE_RESULTS_CUT',
    text: () =>
      'the operators downstream of the handler were stopped before they could complete: a killSignal aborted, the ' +
      `grace period expired, or a shutdown came before the "until" condition was met. ${RESULTS_LOST}`,
  },
  /**
   * The `signal` option of the source has aborted, which ends the operators downstream of the handler with an error. To
   * let them complete, pass the signal only to the sink.
   */
  'source-signal': {
    code: 'MILLRACE_RESULTS_CUT',
    text: () =>
      'the signal of the source has aborted, which stopped the operators downstream of the handler before they ' +
      `could complete. ${RESULTS_LOST} To let them complete at a shutdown, pass the signal only to the sink, such ` +
      "as run(). If stopping them is intended, pass whenStopped: 'cut' to the sink.",
  },
  /**
   * Your code has unsubscribed from the flow, or left its loop, while operators downstream of the handler were still
   * working. Their results are lost.
   */
  unsubscribed: {
    code: 'MILLRACE_RESULTS_CUT',
    text: () =>
      'your code has unsubscribed, or left its loop, while operators downstream of the handler were still working. ' +
      `${RESULTS_LOST} To let them complete, stop the flow by aborting the signal of run().`,
  },
  'prefetch-off': {
    code: 'MILLRACE_PREFETCH_OFF',
    per: 'why',
    text: ({ why }: { why: PrefetchObstacle }) =>
      `this worker ignores prefetch, because ${PREFETCH_OBSTACLES[why]}. The worker therefore claims no messages ` +
      'in advance. To silence this warning, remove the prefetch option.',
  },
  /**
   * A sink has shut down without waiting for the running messages of a source, because `share` or a custom Observable
   * hides that source from the sink.
   */
  'hidden-source': {
    code: 'MILLRACE_ERROR',
    text: () =>
      'a sink has shut down without waiting for the running messages of this source, because share() or a custom ' +
      'Observable hides the source from the sink. To get a graceful shutdown, apply share() or your custom ' +
      'operator directly to the source, as in pipe(queue.source(), operator)',
  },
  /**
   * A worker has failed to publish its report to the store, so the dashboard may show old figures. The worker keeps
   * processing messages.
   */
  report: {
    code: 'MILLRACE_ERROR',
    isOfStore: true,
    text: ({ error }: OfError) =>
      "this worker's statistics report could not be published, so the dashboard may show old figures. Messages " +
      `are still processed. The error: ${describeReason(error)}`,
  },
} satisfies Causes
