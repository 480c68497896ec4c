/**
 * Finds the waiting retries that a person chooses, and later changes exactly these messages. `dead/choice.ts` is the twin for dead letters.
 */
import type { StoredMessage } from '../contract/driver.js'
import { printable } from '../contract/safe-text.js'
import type { RetryEnd, SeenRetry } from '../contract/waiting-retries.js'
import { LetterGroups } from '../diagnosis/dead/groups.js'
import { type Choice, fitsChoice, isLeftOut, lineOf } from '../diagnosis/matching.js'
import { newestErrorOf } from '../diagnosis/outage.js'
import { describeLetterLoss } from '../diagnosis/words.js'
import { type OpenQueue, openQueueOf } from '../engine/store/open-queue.js'
import { type StoredRetry, seenOf, storedRetries } from '../queue/retries.js'
import type { Queue } from '../queue.js'
import { endConfirmed, readLetterLimit } from './confirmed-retries.js'
import { MAX_GROUPS } from './dead-letters.js'

export class ChosenRetries {
  /** The times of a group are those at which its retries are due, and its sample is an id. */
  readonly groups = new LetterGroups<string>(MAX_GROUPS)
  /** The retries of other groups, whose errors contain the text of the chosen one. */
  others = 0
  readonly #seen = new Map<string, SeenRetry>()

  constructor(
    readonly queue: Queue,
    readonly choice: Choice,
    /** That of the queue's counts before the listing. It tells whether a colleague has acted since. */
    readonly endedRetriesTotal: number,
  ) {}

  offer(retry: StoredRetry): void {
    const { id, key, dueAt } = retry
    const reason = newestErrorOf(retry) ?? ''
    if (isLeftOut({ key, reason }, this.choice)) this.others += 1
    if (!fitsChoice({ key, reason }, this.choice)) return
    this.groups.add({ reason, deadAt: dueAt }, id, printable(lineOf(reason)))
    this.#seen.set(id, seenOf(retry))
  }

  /** Resolves to how many of the messages it has changed. */
  end(end: RetryEnd): Promise<number> {
    const { choice, endedRetriesTotal } = this
    const fits = (retry: StoredMessage): boolean =>
      fitsChoice({ key: retry.key, reason: newestErrorOf(retry) ?? '' }, choice)
    return endConfirmed(this.#open, { retries: [...this.#seen.values()], fits, endedRetriesTotal }, end)
  }

  async describeLoss(): Promise<string> {
    return describeLetterLoss(this.groups.count, await readLetterLimit(this.#open))
  }

  get #open(): OpenQueue<unknown> {
    return openQueueOf(this.queue) as OpenQueue<unknown>
  }
}

export async function chooseRetries(queue: Queue, choice: Omit<Choice, 'id'>): Promise<ChosenRetries> {
  const chosen = new ChosenRetries(queue, choice, (await queue.stats()).endedRetriesTotal ?? 0)
  for await (const retry of storedRetries(openQueueOf(queue) as OpenQueue<unknown>, 'without payloads'))
    chosen.offer(retry)
  return chosen
}
