/**
 * Describes where a message has failed: its `key`, the name of the handler or stage that was working on it, and the
 * index of the failed part if an operator such as `flatMapPayload` has split the message into parts. Failure events,
 * stored failure reasons and traces use this information.
 */
import type { Failure } from '../../contract/monitoring/events.ts'
import { describePlace } from '../observe/causes/describe.ts'
import type { HeldClaim } from './held-claim.ts'
import { PartClaim } from './part-claim.ts'

export function placeOf(held: HeldClaim): Pick<Failure, 'key' | 'stage' | 'part'> {
  const failed = failedPartOf(held)
  const stage = failed.step?.name ?? failed.step?.stage
  const part = indexesOf(failed)
  return { ...keyOf(held), ...(stage !== undefined && { stage }), ...(part.length > 0 && { part }) }
}

export function keyOf({ claim: { key } }: HeldClaim): Pick<Failure, 'key'> {
  return key === undefined ? {} : { key }
}

/**
 * Prefixes a failure's reason with its step and part, if the user has named that step. An operator's own name would say
 * nothing about the job.
 */
export function withPlace(held: HeldClaim, reason: string): string {
  return failedPartOf(held).step?.name === undefined ? reason : `${describePlace(placeOf(held))}: ${reason}`
}

/** Returns a part's index in each nested split, outermost first. A copy for a `broadcast` branch adds no index. */
export function indexesOf(held: HeldClaim, until?: HeldClaim): number[] {
  if (held === until || !(held instanceof PartClaim)) return []
  const indexes = indexesOf(held.parent, until)
  return held.isItem ? [...indexes, held.index] : indexes
}

/**
 * Returns a key that identifies a message or a part across deliveries. A part's key starts with its message's key.
 * `index` appends one more split level.
 */
export function pathOf(held: HeldClaim, index?: number): string {
  let path = `${held.queue.name}\0${held.claim.id}\0`
  for (const each of indexesOf(held)) path += `${each}/`
  return index === undefined ? path : `${path}${index}/`
}

export function failedPartOf(held: HeldClaim): HeldClaim {
  return held.failedPart ? failedPartOf(held.failedPart) : held
}
