/**
 * Lets any number of callbacks wait for an `AbortSignal` through a single native event listener.
 *
 * An application may pass one signal to thousands of pending calls. If each call added its own listener, Node would
 * warn of a leak from the eleventh on, and removing a listener would get slow.
 */

import { CancelledError } from '../../contract/errors/errors.ts'
import { keepProcessAlive } from '../../contract/runtime/clock.ts'

/** The callbacks that wait for one signal, and the function that removes its native listener. */
interface SharedListener {
  readonly works: Set<() => void>
  readonly stop: () => void
}

const listeners = new WeakMap<AbortSignal, SharedListener>()

/**
 * Calls `work` when the signal aborts, or immediately if it already has. Returns a function that unregisters `work`.
 */
export function onAbort(signal: AbortSignal | undefined, work: () => void): () => void {
  if (signal?.aborted) work()
  if (!signal || signal.aborted) return () => {}
  const { works, stop } = listeners.get(signal) ?? listenTo(signal)
  const run = () => work()
  works.add(run)
  return () => {
    if (works.delete(run) && works.size === 0) stop()
  }
}

/** Creates the error with which a call rejects when its signal has aborted. */
export function cancelled(signal: AbortSignal | undefined): CancelledError {
  return new CancelledError('idle', { cause: signal?.reason })
}

function listenTo(signal: AbortSignal): SharedListener {
  const works = new Set<() => void>()
  const process = keepProcessAlive()
  const stop = () => {
    listeners.delete(signal)
    signal.removeEventListener('abort', onAborted)
    process.stop()
  }
  const onAborted = () => {
    stop()
    for (const run of [...works]) run()
  }
  signal.addEventListener('abort', onAborted, { once: true })
  const listener = { works, stop }
  listeners.set(signal, listener)
  return listener
}
