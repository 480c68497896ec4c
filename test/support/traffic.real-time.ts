/** Consumers whose handlers take real time, and work that is disturbed at intervals. */
import { BackendUnavailableError, type Delivery, mergeMap, pipe, type Queue, run, type Summary } from 'millrace'
import { expect } from 'vitest'
import { expectStats } from './queues.ts'
import { pause, timed } from './real-time.ts'
import { Effects } from './rig.ts'
import { idsOf, untilAcked } from './traffic.ts'

/** Several consumers that go on until they are stopped, and count each message. */
export function consume(
  queues: readonly Queue<string>[],
  effects: Effects,
  { ms = 1, lanes = 8 }: { readonly ms?: number; readonly lanes?: number } = {},
): { stop(): Promise<Summary[]> } {
  const cancel = new AbortController()
  let started = 0
  const work = async (delivery: Delivery<string>) => {
    // Handlers take from 0 to twice `ms`, so they end out of order.
    await pause((((started++ * 7) % 11) / 5) * ms)
    await effects.handle(delivery)
  }
  const runs = queues.map((queue) => run(pipe(queue.source(), mergeMap(work, lanes)), { signal: cancel.signal }))
  for (const each of runs) each.catch(() => {})
  return {
    stop: async () => {
      cancel.abort()
      return Promise.all(runs)
    },
  }
}

/** No backend gives up a call sooner. */
const GIVES_UP_AFTER_MS = 5_000

/** Stores a message during an outage. On a slow machine the outage may outlast a call. Only then may the call reject. */
export async function enqueueOnce(queue: Queue<string>, id: string): Promise<void> {
  // A call that has given up may have stored the message.
  for (let allowed = ['enqueued']; ; allowed = ['enqueued', 'duplicate']) {
    const answer = queue.enqueue(id, { id })
    const tookMs = await timed(() => Promise.allSettled([answer]))
    try {
      expect(allowed, id).toContain((await answer).status)
      return
    } catch (error) {
      if (!(error instanceof BackendUnavailableError) || tookMs < GIVES_UP_AFTER_MS) throw error
    }
  }
}

/** How often the work is disturbed, and how much work there is. */
export interface Disturbed {
  /** The pause between disturbances, and their highest number. */
  readonly everyMs: number
  readonly most: number
  /** How many messages there are, and how long to wait between two of them. */
  readonly count: number
  readonly betweenMs: number
}

/** Checks that every message is handled once, whatever disturbs the work. Only an unknown ack excuses a repeat. */
export async function expectAllOnce(
  queues: readonly Queue<string>[],
  disturb: () => Promise<unknown>,
  { everyMs, most, count, betweenMs }: Disturbed,
): Promise<void> {
  const effects = new Effects()
  const consumers = consume(queues, effects, { ms: 5, lanes: 4 })
  const [first] = queues as [Queue<string>]
  await first.stats()
  const disturbOnce = async () => {
    await disturb()
    // On a slow machine, disturbances without an answer between them would count as one long outage, and fail acks.
    await Promise.all(queues.map((queue) => queue.stats()))
  }
  const disturbing = disturbingUntilOver(disturbOnce, everyMs, most)
  try {
    for (const [index, id] of idsOf(count).entries()) {
      await enqueueOnce(queues[index % queues.length] as Queue<string>, id)
      await pause(betweenMs)
    }
  } finally {
    disturbing.over()
  }
  expect(await disturbing.times).toBeGreaterThan(0)
  // The error of a consumer says more than a count that stays too low.
  await untilAcked(first, count).catch((error) => consumers.stop().then(() => Promise.reject(error)))
  const summaries = await consumers.stop()
  expect([effects.size, effects.doubled]).toEqual([count, []])
  expect(summaries.reduce((sum, { acked }) => sum + acked, 0)).toBe(effects.confirmed)
  await expectStats(first, { ackedTotal: count, enqueuedTotal: count, ready: 0, claimed: 0 })
}

const DISTURBED_AT_LEAST_MS = 3_000

/** Disturbs the work until it ends, but at least a few times. Returns how often. */
function disturbingUntilOver(disturb: () => Promise<unknown>, everyMs: number, most: number) {
  const endsAt = performance.now() + DISTURBED_AT_LEAST_MS
  let isOver = false
  const over = () => {
    isOver = true
  }
  const disturbing = async () => {
    let times = 0
    for (; times < most && (!isOver || performance.now() < endsAt); times += 1) {
      await pause(everyMs)
      await disturb().catch(() => {})
    }
    return times
  }
  return { times: disturbing(), over }
}
