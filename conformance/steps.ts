/**
 * Steps and checks that many scenarios share.
 */

import assert from 'node:assert/strict'

import type { Delivery } from '../src/contract/api/delivery.ts'
import type { Entry, QueueOptions } from '../src/contract/api/queue.ts'
import type { QueueSource } from '../src/contract/api/source.ts'
import type { DriverFeatures, QueueStats } from '../src/contract/driver/driver.ts'
import type { SourceEvent } from '../src/contract/monitoring/events.ts'
import type { Queue } from '../src/queue.ts'
import type { Bench } from './kit.ts'
import { assertConserved, range, soon } from './wait.ts'

/** A promise that a test fulfils. */
export interface Gate<T = void> {
  readonly opened: Promise<T>
  open(value: T): void
}

export function gate<T = void>(): Gate<T> {
  const { promise: opened, resolve: open } = Promise.withResolvers<T>()
  return { opened, open }
}

/** Fulfils when the listeners of the signal are called. */
export function aborted(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve()
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }))
}

/** A signal that aborts when the promise is fulfilled. */
export function abortedAfter(promise: Promise<unknown>): AbortSignal {
  const controller = new AbortController()
  void promise.then(() => controller.abort())
  return controller.signal
}

/** Makes a queue with `count` messages, whose payloads count from 0. */
export async function filled(
  bench: Bench,
  count: number,
  options: Partial<QueueOptions<number>> = {},
): Promise<Queue<number>> {
  const queue = bench.queue<number>(options)
  await queue.enqueueAll(range(count).map((payload) => ({ payload })))
  return queue
}

/** Waits for the next delivery, and fails if none comes. */
export function receive<T>(queue: Queue<T>): Promise<Delivery<T>> {
  const delivery = soon(`a delivery of ${queue.name}`, queue.receive() as Promise<Delivery<T>>)
  // A scenario that ends early leaves this wait behind, and the close of the queue rejects it.
  delivery.catch(() => {})
  return delivery
}

/** Returns the first delivery of a source, and requests no other. */
export async function firstOf<T>(source: QueueSource<T>): Promise<Delivery<T>> {
  const { value } = await soon('a delivery', source[Symbol.asyncIterator]().next())
  assert.ok(value)
  return value
}

/** Claims the next message, and fails if none is ready now. */
export async function nextNow<T>(queue: Queue<T>): Promise<Delivery<T>> {
  const delivery = await queue.tryReceive()
  assert.ok(delivery, `nothing is ready in ${queue.name}`)
  return delivery
}

/** Claims and acks all ready messages. Returns their deliveries in order. */
export async function drainDeliveries<T>(queue: Queue<T>): Promise<Delivery<T>[]> {
  const deliveries: Delivery<T>[] = []
  for (;;) {
    const delivery = await queue.tryReceive()
    if (!delivery) return deliveries
    assert.equal(await delivery.ack(), 'settled')
    deliveries.push(delivery)
  }
}

/** Claims and acks all ready messages. Returns their payloads in order. */
export async function drainPayloads<T>(queue: Queue<T>): Promise<T[]> {
  return (await drainDeliveries(queue)).map(({ payload }) => payload)
}

/** Checks these counts, and that no message is lost. */
export async function assertDepth<T>(queue: Queue<T>, expected: Partial<QueueStats>): Promise<void> {
  const stats = await queue.stats()
  const actual = Object.fromEntries(Object.keys(expected).map((name) => [name, stats[name as keyof QueueStats]]))
  assert.deepEqual(actual, expected)
  assertConserved(stats)
}

/** As `assertDepth`, and also checks that the states without a count are empty. */
export function assertDepths<T>(queue: Queue<T>, expected: Partial<QueueStats>): Promise<void> {
  return assertDepth(queue, { ready: 0, delayed: 0, claimed: 0, dead: 0, ...expected })
}

/** Records the events of a source from now on. */
export function recorded<T>(source: QueueSource<T>): SourceEvent[] {
  const events: SourceEvent[] = []
  source.events.subscribe((event) => events.push(event))
  return events
}

/** Acks all ready messages. Returns their payloads, and each gap in its position among them. */
export async function drainWithGaps<T>(queue: Queue<T>): Promise<(T | SourceEvent)[]> {
  const seen: (T | SourceEvent)[] = []
  const source = queue.source({ until: 'empty', autoAck: true })
  source.events.subscribe((event) => event.type === 'gap' && seen.push(event))
  for await (const { payload } of source) seen.push(payload)
  return seen
}

/** Enqueues in batches as large as the backend takes, at most a thousand. */
export async function enqueueMany<T>(
  queue: Queue<T>,
  { maxBatch }: DriverFeatures,
  entries: readonly Entry<T>[],
): Promise<void> {
  const size = Math.min(maxBatch, 1_000)
  for (let from = 0; from < entries.length; from += size) await queue.enqueueAll(entries.slice(from, from + size))
}

/** Makes a dead letter for each id. */
export async function makeDeadLetters(
  queue: Queue<string>,
  ids: readonly string[],
  reason: unknown = 'for good',
): Promise<void> {
  await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
  const iterator = queue.source({ until: 'empty' })[Symbol.asyncIterator]()
  // The claims go out together. The settlements do not, because their order is that of the dead letters.
  for (const { value } of await Promise.all(ids.map(() => iterator.next())))
    assert.equal(await value?.deadLetter(reason), 'settled')
  await iterator.return?.()
}
