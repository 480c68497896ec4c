/**
 * Finds the messages that a claim takes from the key queues. A round has one message of each key queue that waits for the same turn.
 */
import type { GatedQueue } from './gate.ts'
import { type KeyQueue, type KeyQueueStore, NO_KEY } from './key-queues.ts'
import type { Message } from './message.ts'
import { bySortKey } from './order.ts'

/** The first messages of the open key queues. The caller must claim or end each message before it reads the next. */
export function* inTurn(
  queue: GatedQueue,
  keyQueues: KeyQueueStore,
  max: number,
  skipKeys?: readonly string[],
): Generator<Message> {
  const skipped = skipKeys && new Set(skipKeys)
  let readsAhead = keyQueues.behind !== undefined
  for (let left = max; left > 0;) {
    const round = keyQueues.nextRound(left, skipped)
    if (round.length === 0) return
    const repeats = readsAhead ? repeatsOf(queue, keyQueues, round, left) : 0
    for (const message of repeats > 0 ? [...round, ...laterRounds(keyQueues, round, repeats)] : round) {
      left -= 1
      yield message
      if (message.state === 'claimed') continue
      // An expired message has not used the turn of its key, so the later messages were read in vain.
      readsAhead = false
      break
    }
  }
}

/**
 * How many more turns the keys of a round have within `max` claims. A round that begins a turn has all open keys of its rank, unless `max`
 * has cut it. Those keys have the next turns too, unless a claim can close them.
 */
function repeatsOf(
  { gate, settings }: GatedQueue,
  keyQueues: KeyQueueStore,
  round: readonly Message[],
  max: number,
): number {
  const repeats = Math.floor(max / round.length) - 1
  if (repeats === 0 || settings.perKey?.concurrency || settings.rate?.perKey) return 0
  const ofRound = round.map(({ key = NO_KEY }) => keyQueues.read(key) as KeyQueue)
  return ofRound.every(({ turn, outage }) => turn > gate.turn && !outage) ? repeats : 0
}

function laterRounds(keyQueues: KeyQueueStore, round: readonly Message[], repeats: number): Message[] {
  const ofKeys = round.map((first) => keyQueues.behind?.(first, repeats) ?? [])
  const later = ofKeys.flatMap((messages) => messages.map((message, nth) => ({ message, nth })))
  return later.sort((a, b) => a.nth - b.nth || bySortKey(a.message, b.message)).map(({ message }) => message)
}
