/**
 * Chooses which messages a claim gets, in a queue that serves its message keys round-robin. `claiming.ts` iterates over
 * `inTurn`.
 *
 * A *round* consists of the first message of each key that is next in line: see `KeyQueueStore.nextRound`. If reading a
 * round is expensive for the store, several rounds are read at once.
 */
import type { GatedQueue } from './gate.ts'
import { type KeyQueue, type KeyQueueStore, NO_KEY } from './key-queues.ts'
import type { Message } from './message.ts'
import { bySortKey } from './order.ts'

/**
 * Yields up to `max` messages in round-robin order. The caller must claim or expire each message before it requests the
 * next.
 */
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
      // The message has expired instead of being claimed, so its key stays in the current round. The order that was
      // read ahead is then wrong, so read again.
      readsAhead = false
      break
    }
  }
}

/**
 * Returns how many more rounds of the round-robin can be read in advance, within `max` claims. That is only safe if the
 * later rounds serve the same keys as this one. So this round must not have started yet, and no claim may be able to
 * block its key, as a per-key limit or an outage would.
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
