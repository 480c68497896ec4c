/**
 * The route `dead-groups`: groups a queue's dead letters by error. It covers the queue's own dead letters, and those
 * that other queues have moved into it with `deadLetter({ to })`.
 */
import type { StoredDeadLetter } from '../../../contract/driver/driver.ts'
import { RoutedGroups } from '../../../diagnosis/dead/groups.ts'
import type { ErrorGroups } from '../../../diagnosis/error-groups.ts'
import type { ErrorFilter } from '../../../diagnosis/matching.ts'
import { chooseLetters } from '../../../steering/dead-letters.ts'
import { groupLettersOf, groupLiveRouted, offerRouted } from '../../../steering/routed-letters.ts'
import type { Scan, Stored } from '../../../steering/scan.ts'
import type { DeadGroups } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { ALL_GROUPS, MAX_ROWS, shareScan } from './messages.ts'
import { showListed, type View } from './show.ts'

type Own = Omit<DeadGroups, 'routed' | 'isRoutingCut'>

const NO_OWN: Own = { groups: [], searched: 0, total: 0, diedUntil: 0 }

/**
 * Groups the dead letters of a queue. With `origin`, it groups only the dead letters that `deadLetter({ to })` has
 * moved here from that queue.
 */
export function groupDeadLetters(
  context: RouteContext,
  { text, origin }: ErrorFilter & { readonly origin?: string },
): Promise<DeadGroups> {
  const read = async (scan: Scan, view: View): Promise<DeadGroups> => {
    const routed = new RoutedGroups<Stored>({ maxGroups: MAX_ROWS })
    const own = origin === undefined ? await groupOwn(scan, view, routed, text) : NO_OWN
    await (origin === undefined
      ? groupLiveRouted(routed, scan, { text })
      : groupLettersOf(origin, routed, scan, { text }))
    const isCut = scan.isSpent
    const homes = await Array.fromAsync(routed.homes, async ({ home, areRows, letters }) => {
      // A scan that stopped early has not seen the newest dead letter that was moved into this queue. So use the
      // current time as the cut-off for a later requeue or purge.
      const diedUntil = Math.max(letters.lastAt, isCut ? Date.now() : 0)
      return {
        origin: home,
        areRows,
        count: letters.count,
        isCut,
        diedUntil,
        ...(await largestOf(letters, scan, view)),
      }
    })
    const isRoutingCut = homes.length === MAX_ROWS || (isCut && (origin !== undefined || homes.length > 0))
    return { ...own, ...(homes.length > 0 && { routed: homes }), ...(isRoutingCut && { isRoutingCut }) }
  }
  const countsOf = ({ routed }: DeadGroups) => (routed || origin !== undefined ? undefined : (['dead'] as const))
  return shareScan(context, ['dead-groups', text, origin], read, countsOf)
}

/**
 * Groups the queue's own dead letters. It also adds them to `routed` if `deadLetter({ to })` had moved them here from
 * another queue, before they failed again here.
 */
async function groupOwn(scan: Scan, view: View, routed: RoutedGroups<Stored>, text: string | undefined): Promise<Own> {
  const { dead } = await scan.stats()
  let [searched, diedUntil] = [0, 0]
  const onRead = (letter: StoredDeadLetter): void => {
    searched += 1
    diedUntil = Math.max(diedUntil, letter.deadAt)
    offerRouted(routed, scan, letter, { text })
  }
  const reading = { grouping: ALL_GROUPS, onRead }
  const { groups } = await chooseLetters(scan, dead, { contains: text }, reading)
  return { ...(await largestOf(groups, scan, view)), searched, total: Math.max(dead, searched), diedUntil }
}

/**
 * Returns the largest groups, each with its newest message. Only those messages' payloads are loaded, because an open
 * tab repeats this scan all day.
 */
async function largestOf(
  letters: ErrorGroups<Stored>,
  scan: Scan,
  view: View,
): Promise<Pick<DeadGroups, 'groups' | 'ungrouped'>> {
  const { groups: largest, ...rest } = letters.largest(MAX_ROWS)
  const groups = await Array.fromAsync(largest, async ({ error, count, firstAt, lastAt, sample }) => {
    const newest = showListed(await scan.withPayload(sample), view)
    return { error, count, firstDeadAt: firstAt, lastDeadAt: lastAt, newest }
  })
  return { groups, ...rest }
}
