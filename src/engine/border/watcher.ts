/**
 * Builds the flow of a watcher: a stream of updates about a message or a workflow run. A watcher only observes, and
 * claims no message. When the flow ends, one `AbortController` cancels everything that the watcher is waiting for.
 */

import type { Flow } from '../../contract/api/flow.ts'
import { CancelledError, ClosedError } from '../../contract/errors/errors.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import { asOrdinaryEnd } from '../async/ordinary-ends.ts'
import { DONE } from '../async/reader.ts'
import { cancelled, onAbort } from '../async/signals.ts'
import { DerivedFlow } from './flow.ts'

/**
 * Yields the updates about a watched message or run. `ending` is aborted when the flow ends. If this function aborts
 * `ending` itself, the flow fails with the abort reason.
 */
type Follow<T> = (ending: AbortController) => AsyncIterable<T>

export function watcherFlow<T>(clock: Clock, follow: Follow<T>): Flow<T> {
  return new DerivedFlow(clock, () => {
    const ending = new AbortController()
    const values = valuesOf(follow, ending)
    return {
      next: () => values.next(),
      return() {
        ending.abort(DONE)
        return values.return(undefined)
      },
    }
  })
}

/** Lets the caller's signal end a watcher with an `AbortError`. Throws that error if the signal has aborted. */
export function endOnAbort(ending: AbortController, signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw cancelled(signal)
  const stopListening = onAbort(signal, () => ending.abort(cancelled(signal)))
  ending.signal.addEventListener('abort', stopListening)
}

async function* valuesOf<T>(follow: Follow<T>, ending: AbortController): AsyncGenerator<T, undefined> {
  try {
    yield* follow(ending)
  } catch (error) {
    const reason = ending.signal.reason ?? error
    if (reason === DONE) return
    throw reason instanceof CancelledError || reason instanceof ClosedError ? asOrdinaryEnd(reason) : reason
  } finally {
    ending.abort(DONE)
  }
}
