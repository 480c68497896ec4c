/** Millrace as a user would write it, on any backend. */
import { mergeMap, pipe, type Queue, run } from 'millrace'
import type { Handler, Payload } from './messages.ts'

/** Puts a queue behind the interface that all contenders share. */
export function storeOf(queue: Queue<Payload>) {
  return {
    enqueue: (payload: Payload) => queue.enqueue(payload),
    enqueueAll: (payloads: readonly Payload[]) => queue.enqueueAll(payloads.map((payload) => ({ payload }))),
    consume: (size: number, handler: Handler<Payload>, signal: AbortSignal) =>
      run(
        pipe(
          queue.source(),
          mergeMap(({ payload }) => handler(payload), size),
        ),
        { signal },
      ),
  }
}
