/** The messages and workloads of the benches that compare stores. */

export interface Payload {
  readonly text: string
}

/** 200 bytes of JSON. */
export const PAYLOAD: Payload = { text: 'x'.repeat(189) }

export type Handler<T> = (work: T) => Promise<void>

/**
 * Consumes until the signal aborts. A handler may abort it, and its own message is settled too. Fulfils when the consumer
 * has stopped.
 */
export type Consume<T> = (size: number, handler: Handler<T>, signal: AbortSignal) => Promise<unknown>

/** Enqueues `count` messages, `size` in a call. */
export async function fill(
  count: number,
  putIn: (payloads: readonly Payload[]) => Promise<unknown>,
  size = 1_000,
): Promise<void> {
  for (let left = count; left > 0; left -= size) await putIn(new Array<Payload>(Math.min(left, size)).fill(PAYLOAD))
}

/** Consumes until `count` messages are settled. */
export async function consumeAll<T>(consume: Consume<T>, size: number, count: number): Promise<void> {
  const stop = new AbortController()
  let left = count
  const handler = async () => {
    left -= 1
    if (left === 0) stop.abort()
  }
  await consume(size, handler, stop.signal)
}

/** Handles `count` messages. Each handler enqueues another one, so the queue keeps its length. */
export async function replaceAll(
  { enqueue, consume }: { enqueue(payload: Payload): Promise<unknown>; readonly consume: Consume<Payload> },
  lanes: number,
  count: number,
): Promise<void> {
  const stop = new AbortController()
  let left = count
  const handler = async () => {
    await enqueue(PAYLOAD)
    left -= 1
    if (left === 0) stop.abort()
  }
  await consume(lanes, handler, stop.signal)
}
