/**
 * Saves requests while a quick shared limit is reached: five calls share one turn and one permit.
 *
 *     calls at 50 a second    |||  |    |              |||  |    |
 *     their permits           [----------]             [----------]
 *
 * A group runs ahead of the even pace by no more than single calls do when they catch up. Its permit counts until one window after its
 * last call, so the time between its calls lowers the rate.
 */
import { msOf, type Terms } from '../../engine/work/rate-window.js'

export const GROUP_SIZE = 5
const MAX_GROUP_MS = 100
/** After a longer wait for a turn, groups would soon fill the time that the store books ahead, and some workers would get no turn. */
const MAX_WAIT_MS = 1_200

/** What the calls of a group share. */
export type Grouping = 'nothing' | 'turn' | 'turn-and-permit'

interface Situation {
  /** A turn covers so much time anyway. */
  readonly sliceMs: number
  /** How long the last turn had to wait. */
  readonly waitMs: number
  readonly freeLanes: number
}

export function groupingOf(terms: Terms, { sliceMs, waitMs, freeLanes }: Situation): Grouping {
  const groupMs = msOf(terms, GROUP_SIZE)
  const isShort = sliceMs < groupMs && groupMs <= Math.min(MAX_GROUP_MS, terms.perMs / 10)
  const fillsWindow = terms.limit % GROUP_SIZE === 0
  const isReached = 0 < waitMs && waitMs <= MAX_WAIT_MS
  if (!isShort || !fillsWindow || !isReached) return 'nothing'
  if (freeLanes >= GROUP_SIZE) return 'turn-and-permit'
  // These calls would miss a common permit. But beside the groups of other workers, single turns would get a smaller share.
  return waitMs >= groupMs ? 'turn' : 'nothing'
}
