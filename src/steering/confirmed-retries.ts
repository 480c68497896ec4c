/**
 * Acts on messages that are waiting for a retry, after a user has confirmed a list of them: either makes them ready
 * now, or turns them into dead letters. `retries.ts` calls it. While the confirmation prompt was open, many of those
 * messages may have failed again and got a new due time. So each message is looked up again by its id.
 */
import type { StoredMessage } from '../contract/driver/driver.ts'
import { type RetryEnd, type SeenRetry, waitsForRetry } from '../contract/driver/waiting-retries.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { endRetries, seenOf } from '../queue/retries.ts'

const AT_ONCE = 50
/**
 * The maximum number of passes that the action "give up retries" makes, `LOOK_MS` apart. Each pass after the first
 * checks the messages that a handler was processing, in case they have failed again.
 */
const LOOKS = 20
const LOOK_MS = 100

export interface Confirmed {
  readonly retries: readonly SeenRetry[]
  /** Whether a message still has the error that the user selected. */
  readonly fits: (retry: StoredMessage) => boolean
  /** The queue's `endedRetriesTotal` counter from before the retries were listed. */
  readonly endedRetriesTotal: number | undefined
}

/** The current number of dead letters in a queue, and the maximum number that it keeps. */
export interface LetterLimit {
  readonly dead: number
  readonly maxDead: number
}

export async function readLetterLimit(queue: OpenQueue<unknown>): Promise<LetterLimit | undefined> {
  const { maxDead } = (await queue.request((driver) => driver.settings({}))).retention
  if (typeof maxDead !== 'number') return undefined
  return { maxDead, dead: (await queue.request((driver) => driver.stats())).dead }
}

/**
 * Retries the messages that the user has confirmed now, or turns them into dead letters. Resolves to the number of
 * messages that it changed.
 */
export async function endConfirmed(queue: OpenQueue<unknown>, confirmed: Confirmed, end: RetryEnd): Promise<number> {
  const { retries, fits, endedRetriesTotal } = confirmed
  let count = 0
  /** Changes one page of retries, and resolves to those that must be checked again. */
  async function endPage(page: readonly SeenRetry[]): Promise<SeenRetry[]> {
    const found = await Promise.all(
      page.map(({ id }) => queue.request((driver) => driver.inspect(id, { withoutPayload: true }))),
    )
    const open = found.flatMap((each) => (each && each.state !== 'dead' && each.attempt > 1 && fits(each) ? each : []))
    // The counter shows whether another operator has run or requeued retries since the listing. If so, change a message
    // only if it still waits for exactly the retry that was listed. The counter is read after the messages, so that it
    // covers changes during those reads.
    const { endedRetriesTotal: total = 0 } = await queue.request((driver) => driver.stats())
    const isAlone = total - count === endedRetriesTotal
    const waits = isAlone ? open.filter(waitsForRetry).map(seenOf) : page
    const ended = await endRetries(queue, waits, end)
    count += ended
    return isAlone && ended < open.length ? page.filter(({ id }) => open.some((each) => each.id === id)) : []
  }
  for (let [left, looks] = [retries, 1]; ; looks += 1) {
    const next: SeenRetry[] = []
    for (let from = 0; from < left.length; from += AT_ONCE)
      next.push(...(await endPage(left.slice(from, from + AT_ONCE))))
    if (end === 'ready' || next.length === 0 || looks === LOOKS) return count
    left = next
    await new Promise<void>((resolve) => queue.clock.after(LOOK_MS, resolve))
  }
}
