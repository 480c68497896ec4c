/** Waits on an empty queue in one way. Only a timeout can end the wait. Then it sends a message to the test. */
import { setImmediate } from 'node:timers/promises'
import { concatMap, pipe, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const queue = new Queue<string>('empty', { backend: memoryBackend() })

const WAYS: Readonly<Record<string, (signal: AbortSignal) => Promise<unknown>>> = {
  'for await': async (signal) => {
    for await (const _ of queue.source({ signal })) throw new Error('the queue is empty')
  },
  'receive()': (signal) => queue.receive({ signal }),
  'take()': (signal) => queue.take({ signal }),
  'outcome()': async (signal) => {
    await queue.enqueue('a', { id: 'a' })
    return queue.outcome('a', { signal })
  },
  'run()': (signal) =>
    run(
      pipe(
        queue.source(),
        concatMap(() => {}),
      ),
      { signal },
    ),
}

const waiting = WAYS[process.argv[2] as string]?.(AbortSignal.timeout(300))
// A signal that only the wait refers to must outlive a collection.
void setImmediate().then(() => globalThis.gc?.())
try {
  await waiting
} catch (error) {
  if ((error as Error).name !== 'AbortError') throw error
}
process.send?.('after the wait')
