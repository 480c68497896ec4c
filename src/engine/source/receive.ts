/**
 * Receives a single message, for `queue.receive()`, `take()`, `tryReceive()` and `tryTake()`. Each call starts its own
 * `Consumer`, which stops when the message is settled.
 */

import type { ReceiveOptions } from '../../contract/api/queue.ts'
import { BackendError, BackendUnavailableError, CancelledError } from '../../contract/errors/errors.ts'
import type { SourceEvent } from '../../contract/monitoring/events.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import { onAbort } from '../async/signals.ts'
import { consumerOptions } from '../claim/context.ts'
import type { DeliveryHandle } from '../delivery/delivery.ts'
import { describeReason } from '../observe/causes/describe.ts'
import type { OpenQueue } from '../store/open-queue.ts'
import { Consumer } from './consumer.ts'

/** How long `tryReceive()` waits for the backend. */
const ANSWER_BOUND_MS = 10_000
/** How much longer than `timeoutMs` a backend has for its first answer. */
export const FIRST_ANSWER_MS = 1_000

const lastTurns = new WeakMap<AbortSignal, Promise<void>>()

interface Receiving extends ReceiveOptions {
  readonly take: boolean
  readonly leavesProcess?: boolean
  /** Gives up after the store's first reply, even if that reply contains no message. */
  readonly triesOnce?: boolean
}

/** Fulfils with a delivery, or with `undefined` when the queue was empty until the time was up. */
export async function receiveOne<T>(queue: OpenQueue<T>, wait: Receiving): Promise<DeliveryHandle<T> | undefined> {
  const { signal, timeoutMs, take, leavesProcess = false, triesOnce = timeoutMs === 0 } = wait
  queue.assertUsable()
  if (signal?.aborted) throw new CancelledError('idle', { cause: signal.reason })
  let down: unknown
  let codecOutage: unknown
  const timeUp = Promise.withResolvers<never>()
  const events = {
    isObserved: false,
    emit: (event: SourceEvent) => {
      if (event.type === 'reconnecting') down = event.error
      else if (event.type === 'reconnected') down = undefined
      else if (event.type === 'codec-unavailable') {
        codecOutage = event.error
        if (triesOnce) void consumer.stop({})
      }
      // A worker would wait out a temporary backend error, such as a full disk. A call that must not wait, such as
      // `tryReceive()`, rejects with that error instead.
      const cause = (down as Error | undefined)?.cause
      if (triesOnce && event.type === 'reconnecting' && cause instanceof BackendError) {
        timeUp.reject(cause)
        void consumer.stop({})
      }
      // Returning `true` marks the event as handled. The caller of `receive` gets these errors as a rejection, so no
      // warning is needed.
      return (event.type === 'reconnecting' && timeoutMs !== undefined) || event.type === 'error'
    },
  }
  const options = {
    ...consumerOptions(queue, { autoAck: take, ...(signal && { signal }) }),
    leavesProcess,
    isSingle: true,
  }
  const consumer = new Consumer<T>(queue, options, events, { triesOnce })
  const unreachable = () => {
    // The consumer gets no event for an outage that began before it started, so also ask the queue.
    const cause = down ?? queue.hints.outage
    const why = cause === undefined ? 'it has not answered yet' : describeReason(cause)
    return new BackendUnavailableError(`the backend could not be reached in time: ${why}`, { cause })
  }
  const assertNoneMissed = (): void => {
    if (consumer.summary.abandoned > 0) throw unreachable()
    if (codecOutage) throw undecoded(codecOutage)
  }
  const onTime = () => {
    // If the backend is down, reject now instead of waiting for the consumer to stop. If a reply still arrives, the
    // consumer releases its message.
    if (down !== undefined) timeUp.reject(unreachable())
    void consumer.stop({})
  }
  const timer = timeoutMs === undefined ? undefined : queue.clock.after(timeoutMs || ANSWER_BOUND_MS, onTime)
  const forgetTimer = onAbort(signal, () => timer?.stop())
  try {
    const { done, value } = await Promise.race([consumer.next(), timeUp.promise])
    if (done) {
      assertNoneMissed()
      if (consumer.wasAnswered) return undefined
      if (triesOnce) throw unreachable()
      // The backend has not answered within `timeoutMs`. It may just be connecting or busy, so give it one more short
      // try before reporting it as unreachable.
      return await receiveOne(queue, { ...wait, timeoutMs: FIRST_ANSWER_MS, triesOnce: true })
    }
    timer?.stop()
    if (signal && !leavesProcess) await awaitTurn(signal, queue.clock)
    // If the message was cancelled while it was being claimed, the caller still gets it, with an aborted signal.
    if (!value.tryReceive()) {
      if (signal?.aborted) {
        await consumer.closed
        throw new CancelledError('claiming', { cause: signal.reason })
      }
      // The message was purged, or its lease has expired, before the caller could get it. Wait for the next message.
      return await receiveOne(queue, wait)
    }
    void value.held.whenOver().then(() => consumer.stop({}))
    return value
  } finally {
    timer?.stop()
    forgetTimer()
    // An abort from now on must not affect a delivery that the caller has received.
    consumer.forgetSignal()
  }
}

/**
 * Makes `receive()` calls that share a signal fulfil one at a time, each in its own turn of the event loop.
 *
 * Code that races several calls aborts their signal a few microtasks after the winner has fulfilled, and ignores all
 * later results. A second call that fulfilled in between would leave a claim that nobody settles.
 */
function awaitTurn(signal: AbortSignal, clock: Clock): Promise<void> {
  const turn = Promise.resolve(lastTurns.get(signal)).then(() => clock.yieldToEventLoop())
  lastTurns.set(signal, turn)
  return turn
}

function undecoded(cause: unknown): BackendUnavailableError {
  return new BackendUnavailableError(`the codec or the schema was unavailable: ${describeReason(cause)}`, { cause })
}
