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
 * Prefixes a failure's reason with where it happened: the name of the handler or stage, and the part's index if the
 * message was split. This is done only if the user has set a `name`, because a default name such as `mergeMap` would
 * say nothing about the job.
 */
export function withPlace(held: HeldClaim, reason: string): string {
  return failedPartOf(held).step?.name === undefined ? reason : `${describePlace(placeOf(held))}: ${reason}`
}

/**
 * Returns the position of a part within its split message, with one index for each level of splitting. For example,
 * `[2, 5]` could be row 5 of file 2. A copy for a `broadcast` branch adds no index.
 */
export function indexesOf(held: HeldClaim, until?: HeldClaim): number[] {
  if (held === until || !(held instanceof PartClaim)) return []
  const indexes = indexesOf(held.parent, until)
  return held.isItem ? [...indexes, held.index] : indexes
}

/**
 * Returns a string that identifies a message, or a part split from it (such as a row), across deliveries. A part's
 * string starts with that of its message. With `index`, it identifies the part with that index inside `held`.
 */
export function pathOf(held: HeldClaim, index?: number): string {
  let path = `${held.queue.name}\0${held.claim.id}\0`
  for (const each of indexesOf(held)) path += `${each}/`
  return index === undefined ? path : `${path}${index}/`
}

export function failedPartOf(held: HeldClaim): HeldClaim {
  return held.failedPart ? failedPartOf(held.failedPart) : held
}
