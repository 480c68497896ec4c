/**
 * Limits how many waiting messages a broker source keeps in memory, by count and by size. `shelf.ts` and the RabbitMQ
 * adapter count their waiting messages with `Load`, and stop receiving when it is full.
 */

/** The number of messages that a broker source keeps in memory while they wait. At the limit, it stops receiving. @limit Brokers */
export const MAX_WAITING = 10_000
/** The total body size of the messages that a broker source keeps in memory while they wait. @limit Brokers */
const MAX_WAITING_BYTES = 128 * 1_024 * 1_024

/**
 * Counts the waiting messages and their bytes. Without a limit, a handler that always fails would load the whole queue
 * into memory.
 */
export class Load {
  #count = 0
  #bytes = 0

  /**
   * If a limit is reached, the text for a warning that explains why the source receives no messages. Otherwise
   * `undefined`.
   */
  get obstacle(): string | undefined {
    const isFull = this.#count >= MAX_WAITING || this.#bytes >= MAX_WAITING_BYTES
    return isFull
      ? `this process has reached its limit for waiting messages: it holds ${this.#count} messages in memory until they can run again`
      : undefined
  }

  add(body: Uint8Array): void {
    this.#count += 1
    this.#bytes += body.byteLength
  }

  remove(body: Uint8Array): void {
    this.#count -= 1
    this.#bytes -= body.byteLength
  }
}
