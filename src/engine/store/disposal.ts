/**
 * Lets the error of an `await using` block come before the `ClosedError` of a worker in that block.
 *
 * The block rethrows its error only when its queues have closed. By then the worker's rejection, which the block never came to await,
 * would have ended the process, and hidden that error.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import type { Clock } from '../../contract/runtime/clock.ts'

interface Disposed {
  readonly backend: Backend
  readonly clock: Clock
}

/** The disposals of one block. */
type Block = Set<Promise<unknown>>

/** The block that disposes of a queue, or that has caused an error. */
const blocks = new WeakMap<object, Block>()
/** A disposal that begins in the tick in which another has ended belongs to the same block. */
const justEnded = new WeakMap<Backend, Block>()

/** `close` closes these queues, which share a backend. */
export async function asDisposal(
  queues: readonly [Disposed, ...Disposed[]],
  close: () => Promise<unknown>,
): Promise<void> {
  const [{ backend, clock }] = queues
  const { promise, resolve } = Promise.withResolvers<void>()
  const block = (justEnded.get(backend) ?? new Set()).add(promise)
  justEnded.delete(backend)
  for (const queue of queues) blocks.set(queue, block)
  try {
    await close()
  } finally {
    justEnded.set(backend, block)
    void clock.yieldToEventLoop().then(() => {
      if (justEnded.get(backend) === block) justEnded.delete(backend)
      block.delete(promise)
      resolve()
    })
  }
}

/** Call it with the error that ends the workers of a closing queue. */
export function markIfDisposing<E extends object>(error: E, queue: Disposed): E {
  const block = blocks.get(queue)
  if (block) blocks.set(error, block)
  return error
}

/** Await these before you reject with the error. The set grows while the block closes further queues. */
export function disposalsBehind(error: unknown): Iterable<Promise<unknown>> {
  return blocks.get(error as object) ?? []
}
