/**
 * Runs or gives up the retries that a person has confirmed. While that person has read the question, many have failed again, and wait
 * anew. So this follows each message by its id.
 */
import type { StoredMessage } from '../contract/driver/driver.ts'
import { type RetryEnd, type SeenRetry, waitsForRetry } from '../contract/driver/waiting-retries.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { endRetries, seenOf } from '../queue/retries.ts'

const AT_ONCE = 50
/** A give-up looks so often, and at this interval, for the messages that were running. */
const LOOKS = 20
const LOOK_MS = 100

export interface Confirmed {
  readonly retries: readonly SeenRetry[]
  /** Whether a message still has the error that the person has chosen. */
  readonly fits: (retry: StoredMessage) => boolean
  /** That of the queue's counts before the listing. */
  readonly endedRetriesTotal: number | undefined
}

/** Says how close a queue is to the number of dead letters that it keeps. */
export interface LetterLimit {
  readonly dead: number
  readonly maxDead: number
}

export async function readLetterLimit(queue: OpenQueue<unknown>): Promise<LetterLimit | undefined> {
  const { maxDead } = (await queue.request((driver) => driver.settings({}))).retention
  if (typeof maxDead !== 'number') return undefined
  return { maxDead, dead: (await queue.request((driver) => driver.stats())).dead }
}

/** Resolves to how many messages it has changed. */
export async function endConfirmed(queue: OpenQueue<unknown>, confirmed: Confirmed, end: RetryEnd): Promise<number> {
  const { retries, fits, endedRetriesTotal } = confirmed
  let count = 0
  /** Resolves to the retries that may need another look. */
  async function endPage(page: readonly SeenRetry[]): Promise<SeenRetry[]> {
    const found = await Promise.all(
      page.map(({ id }) => queue.request((driver) => driver.inspect(id, { withoutPayload: true }))),
    )
    const open = found.flatMap((each) => (each && each.state !== 'dead' && each.attempt > 1 && fits(each) ? each : []))
    // A colleague may have run or requeued the messages. Then only the listed waits end. The count comes last, so it covers the reads.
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
