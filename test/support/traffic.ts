/** Producers and consumers for tests that disturb servers and networks meanwhile. */
import { type Delivery, mergeMap, pipe, type Queue, run, type SourceEvent, type Summary } from 'millrace'
import { expect } from 'vitest'
import { eventsOf } from './events.js'
import { expectStats } from './queues.js'
import { pause, within } from './real-time.js'
import { Effects } from './rig.js'

export const idsOf = (count: number) => Array.from({ length: count }, (_, index) => `m${index}`)

export const nameOf = (error: Error) => error.name

/** Several producers, which enqueue single messages and batches. */
export async function produce(queues: readonly Queue<string>[], ids: readonly string[]): Promise<void> {
  const left = [...ids]
  const produceSome = async (queue: Queue<string>) => {
    for (
      let some = left.splice(0, 1 + (left.length % 5));
      some.length > 0;
      some = left.splice(0, 1 + (left.length % 5))
    ) {
      const enqueued = await queue.enqueueAll(some.map((id) => ({ payload: id, id })))
      expect(enqueued.map(({ status }) => status)).toEqual(some.map(() => 'enqueued'))
    }
  }
  await Promise.all(queues.map(produceSome))
}

/** Several consumers that go on until they are stopped, and count each message. */
export function consume(
  queues: readonly Queue<string>[],
  effects: Effects,
  { ms = 1, lanes = 8 }: { readonly ms?: number; readonly lanes?: number } = {},
): { stop(): Promise<Summary[]> } {
  const cancel = new AbortController()
  const work = async ({ id }: Delivery<string>) => {
    await pause(Math.random() * 2 * ms)
    effects.note(id)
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

/** A stop waits only a few seconds for acks. On a busy machine they may take longer, so wait for them first. */
export function untilAcked(queue: Queue<string>, count: number, withinMs: number): Promise<void> {
  return within(withinMs, 'all are acked', async () => (await queue.stats()).ackedTotal === count)
}

/** How often the work is disturbed, and how much work there is. */
export interface Disturbed {
  /** The pause between disturbances, and their highest number. */
  readonly everyMs: number
  readonly most: number
  /** How many messages there are, and how long to wait between two of them and after the last. */
  readonly count: number
  readonly betweenMs: number
  readonly withinMs: number
}

/** Checks that every message is handled once, whatever disturbs the work. */
export async function expectAllOnce(
  queues: readonly Queue<string>[],
  disturb: () => Promise<unknown>,
  { everyMs, most, count, betweenMs, withinMs }: Disturbed,
): Promise<void> {
  const effects = new Effects()
  const consumers = consume(queues, effects, { ms: 5, lanes: 4 })
  const [first] = queues as [Queue<string>]
  await first.stats()
  const disturbing = disturbingUntilOver(disturb, everyMs, most)
  try {
    for (const [index, id] of idsOf(count).entries()) {
      const { status } = await (queues[index % queues.length] as Queue<string>).enqueue(id, { id })
      expect([id, status]).toEqual([id, 'enqueued'])
      await pause(betweenMs)
    }
  } finally {
    disturbing.over()
  }
  expect(await disturbing.times).toBeGreaterThan(0)
  // The error of a consumer says more than a count that stays too low.
  await untilAcked(first, count, withinMs).catch((error) => consumers.stop().then(() => Promise.reject(error)))
  const summaries = await consumers.stop()
  expect([effects.size, effects.doubled]).toEqual([count, []])
  expect(summaries.reduce((sum, { acked }) => sum + acked, 0)).toBe(count)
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

/** The events of a source about its connection. */
export const connects = (events: readonly SourceEvent[]) =>
  events.map(({ type }) => type).filter((type) => type.startsWith('reconnect'))

/** Acks every message, and records its payload. */
export function followed(queue: Queue<string>, signal?: AbortSignal) {
  const source = queue.source({ graceMs: 0, ...(signal && { signal }) })
  const events = eventsOf(source)
  const seen: string[] = []
  const ended = (async () => {
    for await (const delivery of source) {
      seen.push(`${delivery.id} ${delivery.attempt}`)
      await delivery.ack()
    }
  })().then(() => 'complete', nameOf)
  const acked = () => events.filter(({ type }) => type === 'settled').length
  /** Wait for this before an outage. An ack gives up after 5 s, and that ends the loop. */
  const confirmed = () => within(15_000, 'all acks are confirmed', () => acked() === seen.length)
  return { events, seen, ended, confirmed, stop: () => source.stop() }
}
