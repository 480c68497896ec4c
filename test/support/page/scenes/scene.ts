/**
 * One scene for each action of the dashboard that starts or deletes work, with real workers. The tests of the page press its buttons, and
 * those of the routes send its request.
 *
 * Most handlers fail again at once. So the work is soon back in the state that an old view shows, and only its instant differs.
 */
import { type Backend, consume, Queue } from 'millrace'
import { onTestFinished } from 'vitest'
import type { operatorOf } from '../../http/routes/operator.ts'
import { until } from '../../wait.ts'

export const HOUR_MS = 3_600_000
export const MESSAGE = 'queues/pay/messages/a'

export type Ask = ReturnType<typeof operatorOf>['ask']

export interface Scene {
  readonly view: string
  /** The card with the buttons, if the view has more of their name. */
  readonly within?: string
  /** The last one makes the change. A list is a field with its text, or a choice. */
  readonly buttons: readonly (string | readonly [label: string, text?: string])[]
  /** Reads the view, and returns the request of the last button. */
  request(ask: Ask): Promise<readonly [path: string, body: object]>
  /** Resolves to the starts of the handler, or to what is left in the store. While work is under way, it resolves to `'busy'`. */
  effect(): Promise<unknown>
  readonly once: unknown
  /** Adds work that looks like the deleted one. The effect is then `spared`. */
  refill?(): Promise<unknown>
  readonly spared?: unknown
}

/** Two instants of one scene must differ, as they do between two clicks. */
export async function letClockMove(): Promise<void> {
  const now = Date.now()
  await until('the clock has moved', () => Date.now() > now + 2)
}

export function untilEnd(work: (signal: AbortSignal) => Promise<unknown>): void {
  const stop = new AbortController()
  const working = work(stop.signal)
  onTestFinished(async () => void (await Promise.all([stop.abort(), working])))
}

export const fail = () => Promise.reject(new Error('declined'))
export const hang = ({ signal }) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))

/** A worker of `queue`. `starts` counts its calls, as soon as the queue has no ready message, and `claimed` are claimed. */
export function worker(queue: Queue, handler, claimed = 0) {
  let calls = 0
  const count = (delivery) => {
    calls += 1
    return handler(delivery)
  }
  untilEnd((signal) =>
    consume(queue.source({ graceMs: 0 }), count, { signal, concurrency: 8, retry: () => HOUR_MS, onFailure() {} }),
  )
  const starts = async () => {
    const stats = await queue.stats()
    return stats.ready === 0 && stats.claimed === claimed ? calls : 'busy'
  }
  return { starts, reach: (wanted: number) => until(`${wanted} starts`, async () => (await starts()) === wanted) }
}

export const queueOf = (backend: Backend, options = {}) => new Queue('pay', { backend, onWarning() {}, ...options })
