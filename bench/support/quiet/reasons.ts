/** The reasons for which the workers of a queue wait. */
import type { Queue, QueueOptions } from 'millrace'
import { HOUR_MS, type Scene } from './scene.ts'

export interface Reason {
  readonly options?: Partial<QueueOptions<string>>
  /** Runs before the workers start, so that they cannot take its messages. */
  prepare?(queue: Queue<string>): Promise<unknown>
  /** Runs after the workers have handled a first message. */
  begin?(queue: Queue<string>, scene: Scene): Promise<unknown>
  /** Lets the workers handle the message "last". A cooldown or an outage has no such end. */
  end?(queue: Queue<string>, scene: Scene): Promise<unknown>
}

/** Enqueues messages of one key, and waits for the first call. */
const backlogOf = (length: number, payload: string) => async (queue: Queue<string>, scene: Scene) => {
  await queue.enqueueAll(Array.from({ length }, () => ({ payload, key: 'k' })))
  await scene.untilSeen(payload)
}

export const REASONS = {
  'an empty queue': { end: (queue) => queue.enqueue('last') },
  'a delay': {
    begin: (queue) => queue.enqueue('last', { id: 'last', delayMs: HOUR_MS }),
    end: (queue) => queue.retry('last'),
  },
  'a pause': {
    begin: (queue) => queue.pause().then(() => queue.enqueue('last')),
    end: (queue) => queue.resume(),
  },
  'a rate': {
    options: { rate: { limit: 1, perMs: HOUR_MS } },
    begin: (queue) => queue.enqueue('last'),
    end: (queue) => queue.configure({ rate: { limit: 1_000, perMs: 1 } }),
  },
  'a full key': {
    options: { perKey: { concurrency: 1 } },
    prepare: (queue) => queue.enqueue('held', { key: 'k' }).then(() => queue.receive()),
    begin: (queue) => queue.enqueue('last', { key: 'k' }),
    end: (queue) => queue.configure({ perKey: { concurrency: 2 } }),
  },
  // The backlog is longer than the lanes of both workers.
  'a key whose handlers hang': {
    begin: backlogOf(9, 'hangs'),
    end: (queue, scene) => Promise.all([scene.hanging.open(), queue.enqueue('last', { key: 'k' })]),
  },
  'a cooldown': { begin: backlogOf(2, 'cools down') },
} satisfies Record<string, Reason>

/** Only the ways with a policy for failures wait for an outage. The others use up their attempts. */
export const OUTAGE: Reason = { begin: backlogOf(2, 'is refused') }
