/**
 * Keeps the real error of an `await using` block from being hidden by a worker's `ClosedError`.
 *
 * Suppose that the block opens a queue, starts a worker, and throws before it awaits the worker. JavaScript first
 * closes the queue, and only then rethrows the block's error. But closing the queue rejects the worker's promise, and
 * that unhandled rejection would end the process before the real error appears.
 *
 * So the worker delays its rejection until the block has closed its queues. `disposalsBehind` returns the promises that
 * it must wait for.
 */
import type { Backend } from '../../contract/driver/driver.ts'
import type { Clock } from '../../contract/runtime/clock.ts'

interface Disposed {
  readonly backend: Backend
  readonly clock: Clock
}

/** The pending disposals of one `await using` block. */
type Block = Set<Promise<unknown>>

/**
 * Maps each queue that is being disposed to its `await using` block. Also maps the `ClosedError` that the disposal
 * causes to the same block.
 */
const blocks = new WeakMap<object, Block>()
/**
 * For each backend, the `await using` block that has just finished closing a queue. A disposal that begins in the same
 * tick is assumed to belong to that block.
 */
const justEnded = new WeakMap<Backend, Block>()

/**
 * Runs `close` on behalf of an `await using` block that disposes of these queues, and records that the disposal is in
 * progress. The queues must share a backend.
 */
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

/**
 * Links the error that ends a queue's workers to the `await using` block that is disposing of the queue, if there is
 * one.
 */
export function markIfDisposing<E extends object>(error: E, queue: Disposed): E {
  const block = blocks.get(queue)
  if (block) blocks.set(error, block)
  return error
}

/**
 * If `error` was caused by an `await using` block that closed a queue, returns promises for that block's disposals. A
 * worker awaits them before it rejects with `error`. The set grows while the block closes further queues.
 */
export function disposalsBehind(error: unknown): Iterable<Promise<unknown>> {
  return blocks.get(error as object) ?? []
}
