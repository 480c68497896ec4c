/**
 * Groups the dead letters of a queue by their error: its own, and those that other queues have routed to it.
 */
import { LetterGroups, RoutedGroups } from '../../../diagnosis/dead/groups.js'
import { beginsWithLetter, originIn } from '../../../diagnosis/dead/routed.js'
import { type ErrorFilter, fitsError } from '../../../diagnosis/matching.js'
import type { Scan, Stored } from '../../../steering/scan.js'
import type { DeadGroups, Message } from '../answers.js'
import type { RouteContext } from '../route.js'
import { MAX_ROWS, shareScan, statsOf } from './messages.js'
import { showListed, type View } from './show.js'

export function groupDeadLetters(context: RouteContext, { text }: ErrorFilter): Promise<DeadGroups> {
  const read = async (scan: Scan, view: View): Promise<DeadGroups> => {
    const stats = await statsOf(scan)
    const own = new LetterGroups<Message>()
    const routed = new RoutedGroups<Message>(MAX_ROWS)
    let diedUntil = 0
    const add = (stored: Stored): void => {
      if ('deadAt' in stored) diedUntil = Math.max(diedUntil, stored.deadAt)
      const origin = originIn(view.queue, stored)
      if ('deadAt' in stored && fitsError(stored.reason, { text })) own.add(stored, showListed(stored, view))
      if (origin && fitsError(origin.reason, { text })) routed.add(origin, stored.enqueuedAt, showListed(stored, view))
    }
    let searched = 0
    for await (const stored of scan.messagesIn('dead', stats.dead)) {
      searched += 1
      add(stored)
    }
    for (const state of ['claimed', 'delayed', 'ready'] as const) {
      if (stats[state] > 0 && (await scan.open.request((driver) => beginsWithLetter(driver, state))))
        for await (const stored of scan.messagesIn(state, stats[state])) add(stored)
    }
    const homes = routed.homes.map(({ home, areRows, letters }) => {
      const isCut = scan.isSpent
      // A scan that is cut has not met the newest routed letter.
      const until = Math.max(letters.lastDeadAt, isCut ? Date.now() : 0)
      return { origin: home, areRows, count: letters.count, isCut, diedUntil: until, ...largestOf(letters) }
    })
    const total = Math.max(stats.dead, searched)
    return { ...largestOf(own), searched, total, diedUntil, ...(homes.length > 0 && { routed: homes }) }
  }
  return shareScan(context, ['dead-groups', text], read, ({ routed }) => (routed ? undefined : ['dead']))
}

function largestOf(letters: LetterGroups<Message>): Pick<DeadGroups, 'groups' | 'ungrouped'> {
  const { groups, ...rest } = letters.largest(MAX_ROWS)
  return { groups: groups.map(({ line: _, ...group }) => group), ...rest }
}
