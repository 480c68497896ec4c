/**
 * Says where in a pipeline a message has failed: under which key, in which stage, and at which part.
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

/** Only a step with a `name` changes the reason. The name of an operator would say nothing of the job. */
export function withPlace(held: HeldClaim, reason: string): string {
  return failedPartOf(held).step?.name === undefined ? reason : `${describePlace(placeOf(held))}: ${reason}`
}

/** The index of a part in each split, beginning with the first split. The copies of a `broadcast` are no items, and have none. */
export function indexesOf(held: HeldClaim, until?: HeldClaim): number[] {
  if (held === until || !(held instanceof PartClaim)) return []
  const indexes = indexesOf(held.parent, until)
  return held.isItem ? [...indexes, held.index] : indexes
}

/** Names a message or a part across its deliveries. The path of a part begins with that of its message. `index` adds one more split. */
export function pathOf(held: HeldClaim, index?: number): string {
  let path = `${held.queue.name}\0${held.claim.id}\0`
  for (const each of indexesOf(held)) path += `${each}/`
  return index === undefined ? path : `${path}${index}/`
}

export function failedPartOf(held: HeldClaim): HeldClaim {
  return held.failedPart ? failedPartOf(held.failedPart) : held
}
