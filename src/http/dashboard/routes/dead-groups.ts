/**
 * Groups the dead letters of a queue by their error: its own, and those that other queues have routed to it.
 */
import { RoutedGroups } from '../../../diagnosis/dead/groups.js'
import type { ErrorGroups } from '../../../diagnosis/error-groups.js'
import type { ErrorFilter } from '../../../diagnosis/matching.js'
import { chooseLetters } from '../../../steering/dead-letters.js'
import { groupLiveRouted, offerRouted } from '../../../steering/routed-letters.js'
import type { Scan, Stored } from '../../../steering/scan.js'
import type { DeadGroups } from '../answers.js'
import type { RouteContext } from '../route.js'
import { ALL_GROUPS, MAX_ROWS, shareScan } from './messages.js'
import { showListed, type View } from './show.js'

export function groupDeadLetters(context: RouteContext, { text }: ErrorFilter): Promise<DeadGroups> {
  const read = async (scan: Scan, view: View): Promise<DeadGroups> => {
    const { dead } = await scan.stats()
    const routed = new RoutedGroups<Stored>({ maxGroups: MAX_ROWS })
    let [searched, diedUntil] = [0, 0]
    const own = await chooseLetters(
      scan,
      dead,
      { contains: text },
      {
        grouping: ALL_GROUPS,
        withPayloads: true,
        onRead(letter) {
          searched += 1
          diedUntil = Math.max(diedUntil, letter.deadAt)
          offerRouted(routed, scan, letter, { text })
        },
      },
    )
    await groupLiveRouted(routed, scan, { text })
    const homes = routed.homes.map(({ home, areRows, letters }) => {
      const isCut = scan.isSpent
      // A scan that is cut has not met the newest routed letter.
      const until = Math.max(letters.lastAt, isCut ? Date.now() : 0)
      return { origin: home, areRows, count: letters.count, isCut, diedUntil: until, ...largestOf(letters, view) }
    })
    const total = Math.max(dead, searched)
    return { ...largestOf(own.groups, view), searched, total, diedUntil, ...(homes.length > 0 && { routed: homes }) }
  }
  return shareScan(context, ['dead-groups', text], read, ({ routed }) => (routed ? undefined : ['dead']))
}

function largestOf(letters: ErrorGroups<Stored>, view: View): Pick<DeadGroups, 'groups' | 'ungrouped'> {
  const { groups: largest, ...rest } = letters.largest(MAX_ROWS)
  const groups = largest.map(({ error, count, firstAt, lastAt, sample }) => {
    return { error, count, firstDeadAt: firstAt, lastDeadAt: lastAt, newest: showListed(sample, view) }
  })
  return { groups, ...rest }
}
