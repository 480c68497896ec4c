/**
 * Chooses and groups the letters that `deadLetter({ to })` has moved from their home to a holder, and purges them. `queue/send-back.ts`
 * takes them home.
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

/** Where a series of steps goes on, and when it has begun. */
export type RoutedPosition = readonly [Position, beganAt: number]

/** The work of one step on the letters of `home` in `holder`. */
export interface RoutedJob {
  readonly verb: 'count' | 'requeue' | 'purge'
  readonly holder: OpenQueue<unknown>
  take(letters: readonly RoutedLetter[]): unknown
  hasChanged(): boolean
}

interface Request {
  readonly home: string
  readonly selection: LetterSelection
  /** The result of the step before. */
  readonly from: RoutedPosition | undefined
  readonly signal: AbortSignal
  readonly hidePayloads: boolean
}

/** Adds a message of the scanned queue to its group, if it is a routed letter with such an error. */
export function offerRouted(groups: RoutedGroups<Stored>, { open }: Scan, stored: Stored, filter: ErrorFilter): void {
  const origin = originIn(open.name, stored)
  if (origin && fitsError(origin.reason, filter)) groups.add(origin, stored.enqueuedAt, stored)
}

/** Groups the routed letters that are no dead letters of their holder. `chooseLetters` reads those that are. */
export async function groupLiveRouted(groups: RoutedGroups<Stored>, scan: Scan, filter: ErrorFilter): Promise<void> {
  const stats = await scan.stats()
  for (const state of ['claimed', 'delayed', 'ready'] as const) {
    if (stats[state] > 0 && (await scan.open.request((driver) => beginsWithLetter(driver, state))))
      for await (const stored of scan.messagesIn(state, stats[state], true)) offerRouted(groups, scan, stored, filter)
  }
}

/** Groups the letters of one home, wherever they stand. Those of other homes do not count against the bounds of the scan. */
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

/** Groups the chosen letters whose home or whose holder is the queue `name`, in all holders. Either id of a letter chooses it, and only then does `show` get its payload. */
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

/** Counts the chosen letters, and returns a filter that leaves out later ones. */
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

/** Gives the job the next selected letters. Resolves to where the next step goes on, or to `undefined` after the last. */
export async function stepThroughRouted(
  { verb, holder, take, hasChanged }: RoutedJob,
  { home, selection, from, signal, hidePayloads }: Request,
): Promise<RoutedPosition | undefined> {
  const { ids, limit = Number.POSITIVE_INFINITY } = selection
  // A store in memory stamps its messages by the queue's clock, and the other stores by the wall clock.
  const now = Math.max(holder.clock.now(), Date.now())
  // A letter that fails again comes back later, so a series that ends at its own start cannot go on for ever.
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
  // This scan hides nothing, because the letters must return with their true headers.
  const walk = new Walk(new Scan(holder, signal), { limit, fits, take: (all) => take(lettersOf(all)) }, start)
  try {
    await walk.run()
  } catch (failure) {
    // The client must learn of the letters that have moved. Its next step meets the error again.
    if (!hasChanged() || signal.aborted) throw failure
  }
  return walk.isDone ? undefined : [walk.position, beganAt]
}

/** Makes a removed home again, with the codec of its letters' holder. A group is left out, because it would subscribe to its topic. */
export async function remakeHome(backend: Backend, home: string, codec: string): Promise<void> {
  if (isReserved(home) || (await exists(backend, home))) return
  await onDriver(backend, home, (driver) => driver.settings({ codec }))
}

/** Counts the chosen letters of `home`. `purge` then deletes exactly these, and resolves to how many it has reached. */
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

/** Leaves a row, as the count does, and a letter on which a handler works. */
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
