/**
 * Selects, groups and purges the dead letters that `deadLetter({ to })` has routed from their original queue (the
 * "home") to another queue (the "holder"). The CLI and the dashboard share it. `queue/send-back.ts` sends such dead
 * letters back.
 */

import type { DeadLetter } from '../contract/api/queue.ts'
import type { Backend } from '../contract/driver/driver.ts'
import { isReserved } from '../contract/reserved/names.ts'
import { withoutQuotes } from '../contract/text/hidden-quotes.ts'
import { followLetters, type HeldLetter } from '../diagnosis/dead/follow.ts'
import { RoutedGroups } from '../diagnosis/dead/groups.ts'
import { beginsWithLetter, LETTER_STATES, originIn } from '../diagnosis/dead/routed.ts'
import type { Grouping } from '../diagnosis/error-groups.ts'
import { type Choice, type ErrorFilter, fitsChoice, fitsError, isLeftOut } from '../diagnosis/matching.ts'
import { exists, onDriver } from '../diagnosis/open.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { changeLetters } from '../queue/dead-scan.ts'
import { lettersIn, type RoutedLetter, routedLetterOf } from '../queue/routed-letters.ts'
import type { Queue } from '../queue.ts'
import type { LetterSelection } from './dead-steps.ts'
import { Scan, type Stored } from './scan.ts'
import { type Position, startOf, Walk } from './walk.ts'

type Filter = (letter: DeadLetter<unknown>) => boolean

/**
 * The state of an operation that takes several HTTP requests: where the next request continues, and when the first
 * request began.
 */
export type RoutedPosition = readonly [Position, beganAt: number]

/** What one request does with the dead letters that `deadLetter({ to })` has moved into the queue `holder`. */
export interface RoutedJob {
  readonly verb: 'count' | 'requeue' | 'purge'
  readonly holder: OpenQueue<unknown>
  take(letters: readonly RoutedLetter[]): unknown
  hasChanged(): boolean
}

interface Request {
  readonly home: string
  readonly selection: LetterSelection
  /** The position that the previous request returned. */
  readonly from: RoutedPosition | undefined
  readonly signal: AbortSignal
  readonly hidePayloads: boolean
}

/**
 * Adds a message of the scanned queue to `groups`, if it is a dead letter that `deadLetter({ to })` has moved there,
 * and its error matches `filter`.
 */
export function offerRouted(groups: RoutedGroups<Stored>, { open }: Scan, stored: Stored, filter: ErrorFilter): void {
  const origin = originIn(open.name, stored)
  if (origin && fitsError(origin.reason, filter)) groups.add(origin, stored.enqueuedAt, stored)
}

/**
 * Groups the dead letters that `deadLetter({ to })` has moved into the scanned queue, and that are ready, delayed or
 * claimed there. A state is skipped if its first messages include no such dead letter. Those that have failed again in
 * that queue are read by `chooseLetters`.
 */
export async function groupLiveRouted(groups: RoutedGroups<Stored>, scan: Scan, filter: ErrorFilter): Promise<void> {
  const stats = await scan.stats()
  for (const state of ['claimed', 'delayed', 'ready'] as const) {
    if (stats[state] > 0 && (await scan.open.request((driver) => beginsWithLetter(driver, state))))
      for await (const stored of scan.messagesIn(state, stats[state], true)) offerRouted(groups, scan, stored, filter)
  }
}

/**
 * Groups the messages that failed in the queue `home`, and that `deadLetter({ to })` has moved into the scanned queue,
 * whatever their state there. Other messages do not count towards the scan's limits on messages and bytes.
 */
export async function groupLettersOf(
  home: string,
  groups: RoutedGroups<Stored>,
  scan: Scan,
  filter: ErrorFilter,
): Promise<void> {
  for (const state of LETTER_STATES)
    for await (const stored of scan.messagesIn(state, 0, true)) {
      if (originIn(scan.open.name, stored)?.queue === home) offerRouted(groups, scan, stored, filter)
      else scan.passOver(stored)
    }
}

/**
 * Groups the matching dead letters that `deadLetter({ to })` has moved out of the queue `name` or into it, by the queue
 * that now holds them. `choice.id` matches the original id or the current id. `show` gets payloads only if `choice.id`
 * is set.
 */
export async function groupByHolder<Sample>(
  backend: Backend,
  name: string,
  choice: Choice,
  grouping: Grouping,
  show: (letter: HeldLetter) => Sample,
): Promise<Map<string, RoutedGroups<Sample>>> {
  const holders = new Map<string, RoutedGroups<Sample>>()
  for await (const letter of followLetters(backend, name, choice.id === undefined)) {
    const { holder, key, origin, enqueuedAt } = letter
    if ([letter.id, origin.id].some((id) => fitsChoice({ id, key, reason: origin.reason }, choice)))
      holders.getOrInsertComputed(holder, () => new RoutedGroups(grouping)).add(origin, enqueuedAt, show(letter))
  }
  return holders
}

/**
 * Counts the matching dead letters that `deadLetter({ to })` has moved to another queue. Also returns a filter that
 * selects them, but not dead letters that arrive later.
 */
export async function chooseRouted(
  home: Queue,
  from: Queue,
  choice: Choice,
  signal: AbortSignal,
): Promise<{ chosen: number; others: number; filter: Filter }> {
  let [newestAt, chosen, others] = [0, 0, 0]
  const countOnly: Filter = (letter) => {
    newestAt = Math.max(newestAt, letter.deadAt)
    if (fitsChoice(letter, choice)) chosen += 1
    if (isLeftOut(letter, choice)) others += 1
    return false
  }
  await home.deadLetters.requeueAll({ from, filter: countOnly, signal })
  return { chosen, others, filter: (letter) => letter.deadAt <= newestAt && fitsChoice(letter, choice) }
}

/**
 * Passes the next batch of selected dead letters to the job. Resolves to the position for the next request, or to
 * `undefined` when done.
 */
export async function stepThroughRouted(
  { verb, holder, take, hasChanged }: RoutedJob,
  { home, selection, from, signal, hidePayloads }: Request,
): Promise<RoutedPosition | undefined> {
  const { ids, limit = Number.POSITIVE_INFINITY } = selection
  // Take the later of both clocks, because the memory store timestamps messages by the queue's clock, and other stores
  // by the wall clock.
  const now = Math.max(holder.clock.now(), Date.now())
  // A requeued message can fail and be moved into this queue again. Ignoring arrivals after the first request
  // guarantees that the operation ends.
  const [start, beganAt] = from ?? [startOf(LETTER_STATES), now]
  const { diedUntil = verb === 'count' || ids ? Number.POSITIVE_INFINITY : beganAt } = selection
  const isSelected = ({ id, origin, enqueuedAt }: RoutedLetter): boolean =>
    origin.queue === home &&
    enqueuedAt <= diedUntil &&
    (!ids || ids.includes(id) || ids.includes(origin.id)) &&
    fitsError(hidePayloads ? withoutQuotes(origin.reason) : origin.reason, selection)
  const fits = (stored: Stored) => lettersOf([stored]).some(isSelected)

  const named = ids?.length === 1 && (await holder.request((driver) => driver.inspect(ids[0] as string)))
  if (named && fits(named)) return void (await take(lettersOf([named])))
  // Scan without `hidePayloads`, because dead letters must be sent back with their unredacted headers.
  const walk = new Walk(new Scan(holder, signal), { limit, fits, take: (all) => take(lettersOf(all)) }, start)
  try {
    await walk.run()
  } catch (failure) {
    // If some dead letters were already changed, report that progress instead of the error. The client's next request
    // will hit the error again.
    if (!hasChanged() || signal.aborted) throw failure
  }
  return walk.isDone ? undefined : [walk.position, beganAt]
}

/**
 * Recreates a removed queue with the given codec, so that its dead letters can be sent back. A topic's group is not
 * recreated, because that would subscribe it to the topic.
 */
export async function remakeHome(backend: Backend, home: string, codec: string): Promise<void> {
  if (isReserved(home) || (await exists(backend, home))) return
  await onDriver(backend, home, (driver) => driver.settings({ codec }))
}

/**
 * Counts the matching dead letters that `deadLetter({ to })` has moved out of the queue `home`, excluding the failed
 * rows of split messages. The returned `purge` deletes the counted dead letters, except those that were claimed by a
 * handler, and resolves to how many it deleted.
 */
export async function chooseForPurge(
  home: string,
  holder: OpenQueue<unknown>,
  choice: Choice,
): Promise<{ chosen: number; purge(): Promise<number> }> {
  const isChosen = ({ id, key, origin }: RoutedLetter): boolean =>
    origin.part === undefined && [id, origin.id].some((id) => fitsChoice({ id, key, reason: origin.reason }, choice))
  const pages = await Array.fromAsync(lettersIn(holder, home, { withoutPayloads: true }), (page) =>
    page.filter(isChosen),
  )
  async function purge(): Promise<number> {
    let purged = 0
    for (const page of pages)
      purged += (await Promise.all(page.map((letter) => purgeLetter(holder, letter)))).filter(Boolean).length
    return purged
  }
  return { chosen: pages.flat().length, purge }
}

/**
 * Deletes one dead letter that `deadLetter({ to })` has moved into the queue `holder`. Resolves to `false` without
 * deleting if a handler has claimed it, or if it is one of the failed rows of a message that an operator such as
 * `flatMapPayload` has split.
 */
export async function purgeLetter(holder: OpenQueue<unknown>, letter: RoutedLetter): Promise<boolean> {
  const { id, origin } = letter
  if (origin.part !== undefined || letter.state === 'claimed') return false
  if (letter.state === 'dead') return (await changeLetters(holder, 'purgeDead', [id], letter.deadAt)) > 0
  return (await holder.calls.change((driver, token) => driver.cancel(id, token))) === 'cancelled'
}

function lettersOf(messages: readonly Stored[]): RoutedLetter[] {
  return messages.flatMap((stored) => {
    if ('endedAt' in stored) return []
    return routedLetterOf('deadAt' in stored ? { ...stored, state: 'dead' } : stored) ?? []
  })
}
