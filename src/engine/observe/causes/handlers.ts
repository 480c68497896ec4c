/** The warnings of what a handler or a stage does with its message. */
import { describeName, stepTitle } from '../../../contract/text/safe-text.ts'
import type { Causes, OfMessage } from './cause.ts'
import { describeWork } from './describe.ts'

const WAYS_TO_SETTLE = {
  receive: 'Call delivery.ack() when its work is done. Until then, long work calls delivery.progress().',
  loop:
    'In a loop, call delivery.ack() when the work on a message is done, also for a message that you skip. ' +
    'To save several messages at once, loop over batch, and ack after the save.',
  pipeline:
    'End the pipeline in a handler: mapPayload never acks. ' +
    'If it has one, import mergeMap and filter from millrace, not from rxjs. To gather messages, use batch. ' +
    'For other operators, see millrace/docs/manual/rxjs.md.',
  'before-handler':
    'An RxJS operator upstream of the handler holds it or has lost it. To gather messages, use batch. To change them, ' +
    'use mapPayload. To drop them, use the filter of millrace. ' +
    'For exhaustMap and others, see millrace/docs/manual/rxjs.md.',
}

/** How user code has received a message. */
export type Reader = keyof typeof WAYS_TO_SETTLE

interface LongCall {
  /** The `name` of the step, or else the name of its function or its operator. */
  readonly step: string
  /** The message, or the first message of a batch. A call for the result of an earlier handler has none. */
  readonly id: string | undefined
  readonly runningMs: number
  /** `undefined` for the default. */
  readonly maxLeaseMs: number | undefined
}

export const HANDLERS = {
  /**
   * Your code has received a message, and does not settle it. A pipeline must end in a handler, because a stage such as
   * `mapPayload` does not ack. If it has one, the cause is an RxJS operator. The `mergeMap` and `concatMap` of RxJS never ack,
   * so import those of Millrace. Its `filter`, `partition`, `map` and `scan` lose deliveries, so use Millrace's `filter`,
   * `route` and `mapPayload`. If `toArray` or `bufferCount` waits for more messages, use `batch`. Event: `stalled`.
   */
  unsettled: {
    code: 'MILLRACE_STALLED',
    text: ({ id, reader }: OfMessage & { reader: Reader }) =>
      `message ${describeName(id)} was delivered, but nobody settles it. ${WAYS_TO_SETTLE[reader]}`,
  },
  /** An RxJS operator has dropped a delivery, and the flow has worked on others for a whole lease. Event: `stalled`. */
  dropped: {
    code: 'MILLRACE_STALLED',
    text: ({ id }: OfMessage) =>
      `an RxJS operator has dropped message ${describeName(id)}, which so loses an attempt. To drop messages, import filter ` +
      'from millrace. If your code acks in the background, call delivery.progress() meanwhile, or give the source a credit.',
  },
  /** A handler has shown no progress for `maxLeaseMs`, or by default for an hour. Event: `stuck`. */
  'no-progress': {
    code: 'MILLRACE_STUCK',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} shows no progress. Its lease ends after maxLeaseMs, by default a day. ` +
      'Long work must call delivery.progress(), and a call that may hang needs a timeoutMs.',
  },
  /** A running worker has not renewed a lease in time. Event: `lease-expired`. */
  'not-renewed': {
    code: 'MILLRACE_STUCK',
    text: ({ id }: OfMessage) =>
      `the lease of ${describeName(id)} was not renewed in time, so its attempt is lost even if its work succeeds. ` +
      "If the store is up, your code may block the event loop, or hold all connections of the backend's pool. " +
      'In a loop that computes, await delivery.progress(). Otherwise use a thread, a larger pool or a longer leaseMs.',
  },
  /** The grace period of a cancel has ended while a handler still worked on an acked message, as under `autoAck`. */
  'acked-work-cut': {
    code: 'MILLRACE_GIVEN_UP',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} is acked, but a cancel has aborted its unfinished work, which will not run again. ` +
      'Raise graceMs, or ack only after the work.',
  },
  /** A cancel has dropped acked messages that waited in operators upstream of their handler, as under `autoAck`. */
  'acked-dropped': {
    code: 'MILLRACE_GIVEN_UP',
    sums: 'count',
    text: ({ count }: { count: number }) =>
      `a stop or an unsubscribe has dropped up to ${count} acked ${count === 1 ? 'message' : 'messages'} ` +
      'that waited in an operator upstream of the handler. They will not come again. To lose none, ack only after the work.',
  },
  /** Under `autoAck`, an RxJS operator that waits has let the source ack many messages before their work. */
  'acked-ahead': {
    code: 'MILLRACE_ACKS_EARLY',
    text: ({ count }: { count: number }) =>
      `autoAck has acked ${count} messages ahead of the handler, because an RxJS operator takes all that it gets. ` +
      "A crash or a stop loses them. Put Millrace's mergeMap directly after the source, or ack only after the work.",
  },
  /**
   * Acked messages wait in RxJS's `concatMap` or `mergeMap`, and none of its calls has finished for a long time. So the worker no longer
   * pauses for that operator.
   */
  'results-ahead': {
    code: 'MILLRACE_ACKS_EARLY',
    text: ({ pausedMs }: { pausedMs: number }) =>
      `no call in an RxJS concatMap or mergeMap has finished for ${pausedMs / 1000} s, so the worker stops waiting for that operator. ` +
      'It now acks messages whose results pile up in memory, and a crash or a shutdown loses those results. ' +
      "Make the slow call the handler, with Millrace's concatMap or mergeMap, and do the earlier work in mapPayload.",
  },
  /** A handler has settled its message, and has then run for the default `maxLeaseMs` without progress. Event: `given-up`. */
  'outlasts-lane': {
    code: 'MILLRACE_GIVEN_UP',
    text: ({ id }: OfMessage) =>
      `the handler of the settled message ${describeName(id)} has shown no progress for an hour. It continues, and its lane takes ` +
      'the next call. Long work must call delivery.progress(). To abort such work, set timeoutMs.',
  },
  /** A handler has settled its message, and has then run for the `maxLeaseMs` of its source without progress. Event: `given-up`. */
  'max-lease': {
    code: 'MILLRACE_GIVEN_UP',
    text: ({ id }: OfMessage) =>
      `maxLeaseMs has aborted the handler of the settled message ${describeName(id)}, and its lane takes the next call. ` +
      'Long work must call delivery.progress(), or needs a larger maxLeaseMs.',
  },
  /**
   * A handler has timed out or lost its message, and has not returned within `graceMs`. After `queue.cancel`, it has five minutes by
   * default. Event: `given-up`.
   */
  'given-up': {
    code: 'MILLRACE_GIVEN_UP',
    text: (work: OfMessage & { step?: string }) =>
      `the handler of ${describeWork(work)} has ignored its aborted signal for too long, and may still run. ` +
      `Its concurrency slot now takes the next call. Pass ${work.step ? 'its signal' : 'delivery.signal'} on to the work.`,
  },
  'runs-alone': {
    code: 'MILLRACE_RUNS_ALONE',
    text: ({ id }: OfMessage) =>
      `message ${describeName(id)} has lost its lease twice, and may kill or block its process. So it runs alone, or first in a small batch.`,
  },
  /** A handler follows a handler, which RxJS operators have hidden until the first ack. Event: `acks-early`. */
  'second-handler': {
    code: 'MILLRACE_ACKS_EARLY',
    text: () =>
      'a handler follows a handler. The first one acks, so a crash or a failure in the second loses the work. ' +
      'Make the first a stage: mapPayload(work, { concurrency }). If the early ack is intended, make it mergeMapSettled.',
  },
  /** Your code has changed a payload in place, and a repeated call gets the changed payload. */
  'before-retry': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) => describeChange(id, 'the call now runs again with the changed payload'),
  },
  /** Your code has changed a payload in place, so its message goes back to the queue. A result that the payload kept is lost. */
  'undone-change': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) => describeChange(id, 'the message starts again, so it may repeat finished work'),
  },
  /** Your code has changed a payload in place, and a repeated call gets a copy without that change. */
  'copied-payload': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      describeChange(
        id,
        'the call runs again on a copy with the fields from before its first try. Writes to that copy do not reach the original',
      ),
  },
  /** Your code has changed an instance that cannot be copied, in a split that cannot resume. Millrace has undone that change. */
  'restored-payload': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) =>
      describeChange(id, 'Millrace has written the old fields back, because the split is not resumable'),
  },
  /** Your code has changed a payload in place, and `setAside` stores the changed payload. */
  'before-set-aside': {
    code: 'MILLRACE_PAYLOAD_CHANGED',
    text: ({ id }: OfMessage) => describeChange(id, 'setAside gets the changed item'),
  },
  /** Under `runWorker`, a call has run for a minute in a step without `timeoutMs`. */
  'no-timeout': {
    code: 'MILLRACE_STALLED',
    per: 'step',
    text: ({ step, id, runningMs, maxLeaseMs }: LongCall) =>
      `a call of ${describeName(stepTitle(step))}${id === undefined ? '' : ` for message ${describeName(id)}`} has run for ${Math.round(runningMs / 1_000)} s. ` +
      `If the call hangs, it keeps its concurrency slot for ${maxLeaseMs === undefined ? '24 hours' : `${maxLeaseMs / 1_000} s`} (maxLeaseMs). ` +
      'To end it sooner, set timeoutMs, and pass delivery.signal to the work.',
  },
  /** A signal has stopped each `runWorker` of the process, and a few seconds later the process still runs. */
  'no-exit': {
    code: 'MILLRACE_STUCK',
    text: ({ open }: { open: readonly string[] }) =>
      `a signal has stopped the worker, but the process still runs. Still open: ${open.join(', ') || 'perhaps stdin, a Unix socket or a thread'}. ` +
      'After runWorker, close your servers and clients, or call process.exit().',
  },
} satisfies Causes

function describeChange(id: string, consequence: string): string {
  return (
    `a step or other code has changed a payload of message ${describeName(id)} in place, and ${consequence}. ` +
    'Leave the payload as it is, and work on a copy: { ...payload, price }, or structuredClone(payload) for a nested field.'
  )
}
