/**
 * Lets the error of an `await using` block come before the `ClosedError` of a worker in that block.
 *
 * The block rethrows its error only when its queues have closed. By then the worker's rejection, which the block never came to await,
 * would have ended the process, and hidden that error.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import type { Clock } from '../../contract/runtime/clock.ts'

/** The running disposals of a backend. An error that has stopped a worker shares the set of its backend. */
const disposals = new WeakMap<object, Set<Promise<unknown>>>()

export async function asDisposal(
  { backend, clock }: { readonly backend: Backend; readonly clock: Clock },
  close: () => Promise<unknown>,
): Promise<void> {
  const running = disposals.getOrInsertComputed(backend, () => new Set())
  const { promise, resolve } = Promise.withResolvers<void>()
  running.add(promise)
  try {
    await close()
  } finally {
    // The block goes on meanwhile, perhaps to close its next queue.
    void clock.yieldToEventLoop().then(() => {
      running.delete(promise)
      resolve()
    })
  }
}

/** Call it with the error that ends the workers of a closing queue. */
export function markIfDisposing<E extends object>(error: E, backend: Backend): E {
  const running = disposals.get(backend)
  if (running?.size) disposals.set(error, running)
  return error
}

/** Await these before you reject with the error. The set grows while the block closes further queues. */
export function disposalsBehind(error: unknown): Iterable<Promise<unknown>> {
  return disposals.get(error as object) ?? []
}
