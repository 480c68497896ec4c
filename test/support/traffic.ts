/** Producers and consumers for tests that disturb servers and networks meanwhile. `traffic.real-time.ts` has those that take time. */
import type { Queue, SourceEvent } from 'millrace'
import { expect } from 'vitest'
import { eventsOf } from './events.ts'
import { Effects } from './rig.ts'
import { until } from './wait.ts'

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

/** A stop waits only a few seconds for acks. On a busy machine they may take longer, so wait for them first. */
export function untilAcked(queue: Queue<string>, count: number): Promise<void> {
  return until('all are acked', async () => (await queue.stats()).ackedTotal === count)
}

/** The events of a source about its connection. */
export const connects = (events: readonly SourceEvent[]) =>
  events.map(({ type }) => type).filter((type) => type.startsWith('reconnect'))

/** Acks every message, and records its id and its attempt. `seen` leaves out the repeat that follows an unknown ack. */
export function followed(queue: Queue<string>, signal?: AbortSignal) {
  const source = queue.source({ graceMs: 0, ...(signal && { signal }) })
  const events = eventsOf(source)
  const effects = new Effects()
  const seen: string[] = []
  const mayRepeat = new Set<string>()
  const ended = (async () => {
    for await (const delivery of source) {
      if (!mayRepeat.delete(delivery.id)) seen.push(`${delivery.id} ${delivery.attempt}`)
      if ((await effects.handle(delivery)) === 'unknown') mayRepeat.add(delivery.id)
    }
  })().then(() => 'complete', nameOf)
  const acked = () => events.filter(({ type }) => type === 'settled').length
  /** Wait for this before an outage, which would otherwise make an ack unknown. */
  const confirmed = () => until('all acks have ended', () => acked() === effects.confirmed)
  return { events, seen, ended, acked, confirmed, stop: () => source.stop() }
}
