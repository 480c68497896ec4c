/** The texts of the warnings about handlers and stages: unsettled messages, hung calls, early acks and changed payloads. */
import { describeName, stepTitle } from '../../../contract/text/safe-text.ts'
import type { Causes, OfMessage } from './cause.ts'
import { describeWork } from './describe.ts'

const WAYS_TO_SETTLE = {
  receive: 'Call delivery.ack() when the work is done. If the work takes long, call delivery.progress() meanwhile.',
  loop:
    'In a loop, call delivery.ack() when the work on a message is done, also for a message that you skip. ' +
    'To save several messages at once, use the batch() operator, and ack after the save.',
  pipeline:
    'End the pipeline in a handler, such as mergeMap(work), because mapPayload never acks. ' +
    'If it already has a handler, import mergeMap and filter from millrace, not from rxjs. ' +
    'To collect several messages, use batch(). ' +
    'For other operators, see millrace/docs/manual/rxjs.md.',
  'before-handler':
    'An RxJS operator upstream of the handler is holding the message, or has dropped it. ' +
    'To collect messages, use batch(). To transform them, use mapPayload(). ' +
    'To drop them, use the filter of millrace, not of rxjs. ' +
    'For exhaustMap and others, see millrace/docs/manual/rxjs.md.',
}

/** How user code has received a message. It selects the advice of the `unsettled` warning. */
export type Reader = keyof typeof WAYS_TO_SETTLE

interface LongCall {
  /** The `name` of the step, or else the name of its function or its operator. */
  readonly step: string
  /** The message, or the first message of a batch. `undefined` if the call processes an earlier handler's result. */
  readonly id: string | undefined
  readonly runningMs: number
  /** `undefined` if the source uses the default `maxLeaseMs`. */
  readonly maxLeaseMs: number | undefined
}

export const HANDLERS = {
  /**
   * Your code has received a message, but has not acked, failed or released it. Check that the pipeline ends in a
   * handler, because a stage such as `mapPayload` does not ack. If it does end in a handler, the cause is an RxJS
   * operator. RxJS's `mergeMap` and `concatMap` never ack, so import them from Millrace instead. RxJS's `filter`,
   * `partition`, `map` and `scan` lose deliveries, so use Millrace's `filter`, `route` and `mapPayload`. If `toArray`
   * or `bufferCount` is waiting for more messages, use `batch`. Event: `stalled`.
   */
  unsettled: {
    code: 'MILLRACE_STALLED',
    text: ({ id, reader }: OfMessage & { reader: Reader }) =>
      `message ${describeName(id)} was delivered, but cannot finish, because nobody settles it. ` +
      `${WAYS_TO_SETTLE[reader]}`,
  },
  /**
   * An RxJS operator, such as RxJS's `filter`, has dropped a delivery without settling it. Millrace assumes this once
   * the flow has processed other messages for a whole lease. The message loses an attempt. Event: `stalled`.
   */
  dropped: {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `an RxJS operator has dropped message ${describeName(id)} without acking it, which costs the message an ` +
      'attempt. To drop messages, import filter from millrace instead of rxjs. If your code acks in the ' +
      `background, call delivery.progress() until it acks, or set the source's "credit" option (how many ` +
      'deliveries may be unacked at once).',
  },
  /**
   * A handler has not reported progress for `maxLeaseMs`, or for an hour if that option is not set. It may be hanging.
   * Event: `stuck`.
   */
  'no-progress': {
    code: 'MILLRACE_STUCK',
    text: ({ id }: OfMessage) =>
      `the handler of message ${describeName(id)} has not reported progress for a long time, and may be hanging. ` +
      'The worker loses the message after maxLeaseMs without progress (a day by default). If the work is just ' +
      'long, call delivery.progress() regularly. If a call can hang, set timeoutMs.',
  },
  /**
   * A running worker has failed to renew a lease before it expired, for example because the event loop was blocked.
   * Event: `lease-expired`.
   */
  'not-renewed': {
    code: 'MILLRACE_STUCK',
    text: ({ id }: OfMessage) =>
      `the lease of message ${describeName(id)} was not renewed in time, so this attempt is lost even if its work ` +
      'succeeds. If the store is up, your code may be blocking the event loop, or holding all connections of the ' +
      "backend's pool. In a CPU-heavy loop, await delivery.progress() regularly. Otherwise use a worker thread, a " +
      'larger pool or a longer leaseMs.',
  },
  /**
   * After a shutdown or an unsubscribe, the grace period has expired while a handler was still working on a message
   * that was already acked, for example under `autoAck`. The unfinished work does not run again.
   */
  'acked-work-cut': {
    code: 'MILLRACE_GIVEN_UP',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} is acked, but a shutdown or an unsubscribe has aborted its handler before it ` +
      'finished. The unfinished work will not run again. Raise graceMs, or ack only after the work is done.',
  },
  /**
   * A shutdown or an unsubscribe has dropped messages that were already acked, for example under `autoAck`, but were
   * still waiting in operators upstream of their handler.
   */
  'acked-dropped': {
    code: 'MILLRACE_GIVEN_UP',
    sums: 'count',
    text: ({ count }: { count: number }) =>
      `a shutdown or an unsubscribe has dropped up to ${count} acked ${count === 1 ? 'message' : 'messages'} that ` +
      'waited in an operator upstream of the handler. Acked messages are not redelivered, so their work is lost. ' +
      'To avoid this, ack only after the work is done.',
  },
  /**
   * Under `autoAck`, an RxJS operator is buffering messages, so the source has acked many messages whose handler has
   * not run yet. A crash or a shutdown loses them.
   */
  'acked-ahead': {
    code: 'MILLRACE_ACKS_EARLY',
    text: ({ count }: { count: number }) =>
      `autoAck has acked ${count} messages ahead of the handler, because an RxJS operator buffers them without ` +
      "backpressure. A crash or a shutdown would lose these messages. Put Millrace's mergeMap directly after the " +
      'source, or turn autoAck off.',
  },
  /**
   * The results of acked messages are waiting in RxJS's `concatMap` or `mergeMap`, and none of that operator's calls
   * has finished for a long time. The worker has stopped waiting for the operator, so more results pile up in memory.
   */
  'results-ahead': {
    code: 'MILLRACE_ACKS_EARLY',
    text: ({ pausedMs }: { pausedMs: number }) =>
      `no call in an RxJS concatMap or mergeMap has finished for ${pausedMs / 1000} s, so the worker stops ` +
      'waiting for that operator, and goes on handling and acking messages. Their results pile up in memory in ' +
      "front of the operator, where a crash or a shutdown loses them. Run the slow call in Millrace's concatMap " +
      'or mergeMap, and move the work before it into mapPayload.',
  },
  /**
   * A handler has settled its message, and has then kept running for an hour without reporting progress. It is not
   * aborted, but no longer counts towards `concurrency`. Applies if `maxLeaseMs` is not set. Event: `given-up`.
   */
  'outlasts-lane': {
    code: 'MILLRACE_GIVEN_UP',
    text: ({ id }: OfMessage) =>
      `the handler of message ${describeName(id)} is still running after the message was acked, failed or ` +
      'released, and has reported no progress for an hour. It continues to run, but no longer counts towards the ' +
      'concurrency limit. If the work is just long, call delivery.progress() regularly. To abort such a handler, ' +
      'set timeoutMs.',
  },
  /**
   * A handler has settled its message, and has then kept running for the source's `maxLeaseMs` without reporting
   * progress. Millrace has aborted it. Event: `given-up`.
   */
  'max-lease': {
    code: 'MILLRACE_GIVEN_UP',
    text: ({ id }: OfMessage) =>
      `maxLeaseMs has aborted the handler of message ${describeName(id)}. The message was already acked, failed ` +
      'or released, but the handler kept running without reporting progress. The handler no longer counts towards ' +
      'the concurrency limit. If the work is just long, call delivery.progress() regularly, or raise maxLeaseMs.',
  },
  /**
   * A handler's signal has aborted, because the handler timed out or lost its message, but the handler has not returned
   * within `graceMs`. After `queue.cancel()`, the default limit is five minutes. Millrace reuses its concurrency slot.
   * Event: `given-up`.
   */
  'given-up': {
    code: 'MILLRACE_GIVEN_UP',
    text: (work: OfMessage & { step?: string }) =>
      `the handler of ${describeWork(work)} has ignored its aborted signal for too long, and may still run. The ` +
      'handler no longer counts towards the concurrency limit. Pass ' +
      `${work.step ? 'its signal' : 'delivery.signal'} on to the work, so that the work can be aborted.`,
  },
  'runs-alone': {
    code: 'MILLRACE_RUNS_ALONE',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} has lost its lease twice, so it may be crashing or blocking its worker. So ` +
      'that another crash does not hit other messages, the worker now runs it alone, or first in a small batch. ' +
      'Check whether its handler runs out of memory or blocks the event loop.',
  },
  /**
   * The pipeline has two handlers in a row, so the first one acks before the second one runs. RxJS operators between
   * them kept Millrace from detecting this before the first ack. Event: `acks-early`.
   */
  'second-handler': {
    code: 'MILLRACE_ACKS_EARLY',
    text: () =>
      'the pipeline has two handlers in a row. The first handler acks the message, so a crash or a failure in the ' +
      'second is not retried. Replace the first with a stage, which does not ack: mapPayload(work, { concurrency ' +
      '}). If the early ack is intended, use mergeMapSettled for the first handler.',
  },
  /** Your code has mutated a payload, and a call that is repeated in the worker gets the mutated payload. */
  'before-retry': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) => describeChange(id, 'The call now runs again with the changed payload'),
  },
  /**
   * Your code has mutated a payload, so its message returns to the queue instead of repeating the call in the worker.
   * Any result that your code kept in the payload is lost.
   */
  'undone-change': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      describeChange(id, 'The message therefore returns to the queue, and may repeat finished work'),
  },
  /** Your code has mutated a payload, so a call that is repeated in the worker gets a copy with the original fields. */
  'copied-payload': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      describeChange(
        id,
        'The call now runs again on a copy that has the original fields. Writes to that copy do not reach the original',
      ),
  },
  /**
   * Your code has mutated a class instance that Millrace cannot copy, in a split that is not resumable. Before
   * repeating the call, Millrace has written the original fields back into the instance.
   */
  'restored-payload': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      describeChange(
        id,
        'Millrace has written the old fields back, so that it can retry the call with the original payload',
      ),
  },
  /** Your code has mutated the payload of a part, so `setAside` stores the mutated payload instead of the original. */
  'before-set-aside': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      describeChange(id, 'The setAside option therefore stores the changed item in its queue, instead of the original'),
  },
  /**
   * Under `runWorker`, a call has been running for a minute in a step that has no `timeoutMs`. If the call hangs, it
   * blocks a concurrency slot until `maxLeaseMs`.
   */
  'no-timeout': {
    code: 'MILLRACE_STALLED',
    per: 'step',
    text: ({ step, id, runningMs, maxLeaseMs }: LongCall) =>
      `a call of ${describeName(stepTitle(step))}${id === undefined ? '' : ` for message ${describeName(id)}`} has run for ${Math.round(runningMs / 1_000)} s. ` +
      `If the call hangs, it keeps its concurrency slot for ${maxLeaseMs === undefined ? '24 hours' : `${maxLeaseMs / 1_000} s`} (maxLeaseMs). ` +
      'To end it sooner, set timeoutMs, and pass delivery.signal to the work.',
  },
  /**
   * A signal such as SIGTERM has stopped every `runWorker` of the process, but a few seconds later the process has not
   * exited. Something else, such as a server or a connection, keeps it alive.
   */
  'no-exit': {
    code: 'MILLRACE_STUCK',
    text: ({ open }: { open: readonly string[] }) =>
      `a signal has stopped the worker, but the process still runs. Still open: ${open.join(', ') || 'perhaps stdin, a Unix socket or a thread'}. ` +
      'After runWorker, close your servers and clients, or call process.exit().',
  },
} satisfies Causes

function describeChange(id: string, consequence: string): string {
  return (
    `your code has mutated a payload of message ${describeName(id)} in place. ${consequence}. ` +
    'Change a copy instead: { ...payload, price }, or structuredClone(payload) for a nested field.'
  )
}
