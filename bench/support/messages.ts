/** The messages and workloads of the benches that compare stores. */

export interface Payload {
  readonly text: string
}

/** 200 bytes of JSON. */
export const PAYLOAD: Payload = { text: 'x'.repeat(189) }

/**
 * Makes a payload of so many bytes of JSON. Its text draws from 2,000 words, and prefers some as prose does. So a store can
 * compress it to about half, whereas a repeated letter would shrink to nothing.
 */
export function documentOf(bytes: number): Payload {
  let seed = 1
  const random = (): number => {
    seed = (seed * 48_271) % 2_147_483_647
    return seed / 2_147_483_647
  }
  const letter = (): string => String.fromCharCode(97 + 26 * random())
  const words = Array.from({ length: 2_000 }, () => Array.from({ length: 2 + 8 * random() }, letter).join(''))
  const text = Array.from({ length: bytes / 3 }, () => words[Math.floor(words.length ** random())]).join(' ')
  return { text: text.slice(0, bytes - '{"text":""}'.length) }
}

/** Makes a payload of about so many bytes of JSON, as applications send it: small objects with texts and numbers. */
export function orderOf(bytes: number): Payload {
  const words = documentOf(bytes).text.split(' ')
  const lines = Array.from({ length: Math.floor(bytes / 100) }, (_, index) => ({
    sku: `A-${100_000 + 7_919 * index}`.slice(0, 8),
    name: words.slice(4 * index, 4 * index + 4).join(' '),
    count: 1 + (index % 9),
    price: ((7_919 * index) % 10_000) / 100,
    tags: words.slice(index, index + 2),
  }))
  const order = { text: '', lines }
  return order
}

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
