/** A connection to NATS, as the adapter sees it: its calls, its errors, and its silence. */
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
/** After this time a request is lost, even if the pings behind it have no answer either. */
const LOST_MS = 60_000

export function judged(client: NatsClient, error: Error): Error {
  return client.isClosed() || /permissions violation/i.test(error.message) ? refusal('NATS', error) : error
}

/**
 * Calls `work` when the answer to a request is lost. The server may take `waitMs` for the request.
 *
 * A timer alone would blame the server for a slow link, or for a blocked event loop. But a ping travels in line with all other
 * data. The first pong shows that the server has the request, and the second that its answer would have come by now.
 */
export function afterSilence(client: NatsClient, waitMs: number, work: () => void): Timer {
  let isStopped = false
  let timer = REAL_CLOCK.after(waitMs + ANSWER_MS, () => ping(waitAgain))
  function waitAgain(): void {
    timer.stop()
    timer = REAL_CLOCK.after(waitMs + ANSWER_MS, () => ping(giveUp))
  }
  /** The client rejects a ping when its connection ends, and the answer is lost then too. */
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
