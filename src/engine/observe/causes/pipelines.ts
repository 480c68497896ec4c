/** The warnings of how a pipeline is built, read and stopped. */
import type { PrefetchObstacle } from '../../../contract/monitoring/events.ts'
import { describeName } from '../../../contract/text/safe-text.ts'
import type { Causes, OfError, OfMessage } from './cause.ts'
import { describeReason } from './describe.ts'

const RESULTS_LOST =
  'Any results that they held are lost, and their messages are acked. ' +
  'Do work that must not be lost in the handler, and the work before it in mapPayload(work, { concurrency }).'

const PREFETCH_OBSTACLES: Record<PrefetchObstacle, string> = {
  autoAck: 'with autoAck a crash would lose the waiting messages',
  rate: 'waiting messages could begin faster than the rate allows',
  maxClaimed: 'waiting messages would use up maxClaimed',
  maxDeliveries: 'with maxDeliveries below 3 crashes could make dead letters of waiting messages',
  reserve: 'waiting messages would take the lanes of a reserve',
}

export const PIPELINES = {
  /** Your code holds as many unsettled deliveries as the source allows. */
  credit: {
    code: 'MILLRACE_CREDIT',
    text: ({ limit }: { limit: number }) =>
      `${limit} deliveries are unsettled, so no more come. Settle each, or give the source a larger credit. To gather messages, use batch instead.`,
  },
  /** The operator cannot ask for more messages, because its function does not use `handle`. */
  'no-handle': {
    code: 'MILLRACE_CREDIT',
    text: () =>
      'an RxJS operator acks nothing, and gets one message at a time. Import mergeMap or concatMap from millrace ' +
      'instead of rxjs, or use handle(work). To drop messages, import filter from millrace. ' +
      'If your code acks every message, give the source a credit.',
  },
  /** `switchMap` has cancelled a handler for the next message. */
  switched: {
    code: 'MILLRACE_CREDIT',
    text: () =>
      'switchMap has cancelled a handler for the next message, so messages now come one at a time. ' +
      'Use concatMap or mergeMap.',
  },
  /** Another operator, such as `timeout`, has cancelled a handler. */
  cancelled: {
    code: 'MILLRACE_CREDIT',
    text: () =>
      'an RxJS operator, such as timeout, has cancelled a handler. Its message was released, ' +
      'and may come back for ever, so messages now come one at a time. ' +
      'To limit the time of a handler, write handle(work, { timeoutMs }).',
  },
  /** An RxJS operator has passed a message on after its source had ended. */
  'too-late': {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} goes back to its queue, because an RxJS operator has kept it for longer than the grace after leaving its source. ` +
      'Give take and that operator to pipe one by one.',
  },
  /** A `killSignal`, the end of the grace period or a stop before `until` has ended the operators. */
  grace: {
    code: 'MILLRACE_RESULTS_CUT',
    text: () =>
      `a killSignal, the end of the grace or a stop before until has ended the operators downstream of the handler. ${RESULTS_LOST}`,
  },
  /** The signal of the source has ended the operators. */
  'source-signal': {
    code: 'MILLRACE_RESULTS_CUT',
    text: () =>
      'the signal of the source has ended the operators downstream of the handler. ' +
      `To let them complete, give it only to a sink, such as run(). If they must not, give the sink whenStopped: 'cut'. ${RESULTS_LOST}`,
  },
  /** The reader has unsubscribed from the flow. */
  unsubscribed: {
    code: 'MILLRACE_RESULTS_CUT',
    text: () =>
      `your code has left the flow while operators downstream of the handler were at work. Stop it with the signal of run(). ${RESULTS_LOST}`,
  },
  'prefetch-off': {
    code: 'MILLRACE_PREFETCH_OFF',
    per: 'why',
    text: ({ why }: { why: PrefetchObstacle }) => `this worker ignores prefetch, because ${PREFETCH_OBSTACLES[why]}.`,
  },
  /** A sink could not drain a source, because `share` or a custom Observable hides that source. */
  'hidden-source': {
    code: 'MILLRACE_ERROR',
    text: () =>
      'a sink has stopped without draining the messages of this source, because share() or a custom Observable hides the source from the sink. ' +
      'Apply that operator directly to the source, as in pipe(queue.source(), operator)',
  },
  /** A worker cannot publish its report, and keeps processing messages. */
  report: {
    code: 'MILLRACE_ERROR',
    isOfStore: true,
    text: ({ error }: OfError) => `a report could not be published, and the pipeline goes on: ${describeReason(error)}`,
  },
} satisfies Causes
