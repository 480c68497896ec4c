import type { Delivery } from 'millrace'
import type { MarbleHelpers, TestQueueOptions } from 'millrace/testing'
import * as rx from 'rxjs'

export const wait = (ms: number) => rx.firstValueFrom(rx.timer(ms))
export const upTo = (count: number) => Array.from({ length: count }, (_, index) => index)
export const quiet = { onFailure() {} }

/** A queue with the numbers from 0, and what a test wants to know of it. */
export async function numbers({ testQueue }: MarbleHelpers, count: number, options: TestQueueOptions<number> = {}) {
  const seen = { warnings: [] as string[], mostClaims: 0, acks: [] as string[] }
  const queue = testQueue<number>('', undefined, { ...options, onWarning: ({ code }) => seen.warnings.push(code) })
  queue.held.subscribe((held) => {
    seen.mostClaims = Math.max(seen.mostClaims, held)
  })
  queue.acks.subscribe((id) => seen.acks.push(id))
  await queue.enqueueAll(upTo(count).map((payload) => ({ payload, id: `${payload}` })))
  return { queue, seen }
}

export function stopAt(ms: number): AbortSignal {
  const stop = new AbortController()
  void wait(ms).then(() => stop.abort())
  return stop.signal
}

/** Takes `ms` for each call, and remembers the payloads and the most calls at once. */
export function worker<T>(ms: number) {
  let running = 0
  const work = async (value: Delivery<T> | readonly Delivery<T>[]) => {
    running += 1
    work.most = Math.max(work.most, running)
    await wait(ms)
    running -= 1
    work.done.push(...[value].flat().map((delivery) => (delivery as Delivery<T>).payload))
  }
  work.most = 0
  work.done = [] as T[]
  return work
}
