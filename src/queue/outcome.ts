import { abortable } from 'abort-controller-x'
import type { Hint } from '../contract/driver.js'
import { BackendUnavailableError, CancelledError, describeValue } from '../contract/errors.js'
import { NOTHING_RELEASED } from '../contract/events.js'
import type { Outcome, ReceiveOptions } from '../contract/queue.js'
import { deferred } from '../engine/async/deferred.js'
import { onAbort } from '../engine/async/signals.js'
import { FIRST_ANSWER_MS } from '../engine/consumer/receive.js'
import type { Member } from '../engine/store/hints.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { decodeResult } from '../engine/store/stored-result.js'

export const POLL_MS = 1_000
const FOR_EVER = Number.POSITIVE_INFINITY

/**
 * Waits for the end of a message. Reads its outcome after each hint, and once a second, because hints can be lost. Fulfils with
 * `'pending'` when the time is up. Rejects when the signal aborts, the queue closes, or the backend is down at the timeout.
 */
export async function outcomeOf<T>(
  queue: OpenQueue<T>,
  id: string,
  { signal, timeoutMs = FOR_EVER }: ReceiveOptions,
): Promise<Outcome> {
  queue.assertOpen()
  if (signal?.aborted) throw new CancelledError('idle', { cause: signal.reason })
  if (timeoutMs === 0) return readOutcome(queue, id, false)
  const endsAt = queue.clock.now() + timeoutMs
  const ending = new AbortController()
  let hinted = deferred()
  let down: Error | undefined
  const member: Member = {
    onHint(hint: Hint) {
      down = hint.kind === 'down' ? hint.error : hint.kind === 'up' ? undefined : down
      if (hint.kind !== 'down' && (!('id' in hint) || hint.id === id)) hinted.resolve()
    },
    async stop({ error }) {
      ending.abort(error?.())
      return NOTHING_RELEASED
    },
  }
  const forget = onAbort(signal, () => ending.abort(new CancelledError('idle', { cause: signal?.reason })))
  const onSilence = () => {
    const why = down?.message ?? 'the backend did not answer in time'
    const problem = `cannot read the outcome of message ${describeValue(id)}: ${why}`
    ending.abort(new BackendUnavailableError(problem, { cause: down }))
  }
  const timer = timeoutMs < FOR_EVER ? queue.clock.after(timeoutMs + FIRST_ANSWER_MS, onSilence) : undefined
  // Listens before it reads. Otherwise it could miss a hint in between.
  queue.hints.join(member)
  // Makes the queue do what is due now. Without a consumer, nobody else would let messages expire.
  queue.hints.expectDue(0)
  try {
    for (;;) {
      hinted = deferred()
      const outcome = await abortable(ending.signal, readOutcome(queue, id, true))
      const leftMs = endsAt - queue.clock.now()
      if (outcome.state !== 'pending' || leftMs <= 0) return outcome
      const poll = queue.clock.after(Math.min(POLL_MS, leftMs), hinted.resolve)
      await abortable(ending.signal, hinted.promise).finally(() => poll.stop())
    }
  } finally {
    queue.hints.leave(member)
    timer?.stop()
    forget()
  }
}

export async function readOutcome<T>(queue: OpenQueue<T>, id: string, isWatched: boolean): Promise<Outcome> {
  const outcome = await queue.call((driver) => driver.outcome(id, isWatched))
  if (outcome.state !== 'done') return outcome
  return { state: 'done', ...(outcome.result ? decodeResult(outcome.result) : { result: undefined }) }
}
