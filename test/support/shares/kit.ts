import { type Delivery, run, type SinkOptions } from 'millrace'
import type { MarbleHelpers, TestQueueOptions } from 'millrace/testing'
import * as rx from 'rxjs'
import { numbers, quiet, stopAt, upTo, wait } from '../pipelines.ts'

/** A queue with `perKey`, and a service in which the calls of each key take `msOf[key]`, or else 100 ms. */
export async function tenants(
  helpers: MarbleHelpers,
  msOf: Record<string, number> = {},
  options: TestQueueOptions<number> = { perKey: {} },
) {
  const { queue, seen } = await numbers(helpers, 0, options)
  const calls: { key: string | undefined; payload: unknown; at: number; atOnce: number }[] = []
  const running = new Map<string | undefined, number>()
  const call = async ({ key, payload, signal }: Delivery<unknown>) => {
    running.set(key, (running.get(key) ?? 0) + 1)
    calls.push({ key, payload, at: rx.asyncScheduler.now(), atOnce: running.get(key) as number })
    const answer = rx.timer(msOf[key ?? ''] ?? 100).pipe(rx.takeUntil(rx.fromEvent(signal, 'abort')))
    await rx.firstValueFrom(answer, { defaultValue: 0 })
    running.set(key, (running.get(key) as number) - 1)
    signal.throwIfAborted()
    return true
  }
  const send = async (key: string | undefined, count: number, atMs = 0) => {
    if (atMs > 0) await wait(atMs)
    await queue.enqueueAll(upTo(count).map((payload) => ({ payload, ...(key && { key }) })))
  }
  const callsOf = (key: string | undefined, sinceMs = 0) =>
    calls.filter((each) => each.key === key && each.at >= sinceMs)
  const lanesOf = (key: string | undefined, sinceMs = 0) =>
    Math.max(...callsOf(key, sinceMs).map(({ atOnce }) => atOnce))
  return { queue, seen, call, calls, send, callsOf, lanesOf }
}

export const HANGS = 3_000_000

export function runFor(ms: number, flow: rx.Observable<unknown>, options: SinkOptions = {}) {
  return run(flow, { ...quiet, isolateKeys: true, signal: stopAt(ms), graceMs: 10, ...options })
}
