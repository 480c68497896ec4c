/**
 * Declares the subset of the NATS client that the JetStream adapter uses, so that Millrace need not depend on that
 * package. Also provides the adapter's helpers for sending a request, classifying an error as permanent or transient,
 * and detecting a lost response.
 */
import { REAL_CLOCK, type Timer } from '../../contract/runtime/clock.ts'
import { refusal } from '../answers.ts'

export interface NatsMessage {
  readonly subject: string
  readonly reply?: string | undefined
  readonly data: Uint8Array
  readonly headers?:
    | { readonly code: number; readonly description: string; keys(): string[]; get(key: string): string }
    | undefined
}

/** The part of a `NatsConnection` of `@nats-io/transport-node` that the adapter uses. */
export interface NatsClient {
  publish(subject: string, data: string, options?: { reply: string }): void
  request(subject: string, data: string, options: { timeout: number }): Promise<NatsMessage>
  subscribe(
    subject: string,
    options: { callback: (error: Error | null, message: NatsMessage) => undefined },
  ): { unsubscribe(): void }
  isClosed(): boolean
  flush?(): Promise<unknown>
}

export const NANOS_PER_MS = 1_000_000
/** How long JetStream may take to answer a request that has reached the server. */
const ANSWER_MS = 1_000
/** After this time, a request counts as lost even if the pings sent after it are unanswered too. */
const LOST_MS = 60_000

export function judged(client: NatsClient, error: Error): Error {
  return client.isClosed() || /permissions violation/i.test(error.message) ? refusal('NATS', error) : error
}

/**
 * Calls `work` when the response to a request must be considered lost. `waitMs` is how long the server may legitimately
 * hold the request. Stop the returned timer when the response arrives.
 *
 * A plain timeout would also fire on a slow network, or after a blocked event loop. So the function sends pings, which
 * travel in order with all other data. The first pong proves that the server has received the request. A second pong,
 * one wait later, proves that the response would have arrived by now.
 */
export function afterSilence(client: NatsClient, waitMs: number, work: () => void): Timer {
  let isStopped = false
  let timer = REAL_CLOCK.after(waitMs + ANSWER_MS, () => ping(waitAgain))
  function waitAgain(): void {
    timer.stop()
    timer = REAL_CLOCK.after(waitMs + ANSWER_MS, () => ping(giveUp))
  }
  /**
   * Sends a ping, and calls `onPong` when it is answered. The client rejects a ping when the connection drops, which
   * also loses the awaited response.
   */
  function ping(onPong: () => void): void {
    timer = REAL_CLOCK.after(LOST_MS, giveUp)
    Promise.resolve(client.flush?.()).then(() => isStopped || onPong(), giveUp)
  }
  function giveUp(): void {
    if (isStopped) return
    stop()
    work()
  }
  function stop(): void {
    isStopped = true
    timer.stop()
  }
  return { stop }
}

export function request(client: NatsClient, subject: string, data: string): Promise<NatsMessage> {
  return new Promise((resolve, reject) => {
    const answer = client.request(subject, data, { timeout: LOST_MS })
    const silence = afterSilence(client, 0, () => reject(new Error('NATS did not answer a request')))
    void answer.then(resolve, reject).finally(silence.stop)
  })
}
