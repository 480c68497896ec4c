import { isMap } from 'node:util/types'
import type { AnyDelivery } from '../../delivery/delivery.ts'

/** Thrown by a call that has returned an error for each of these members. The other members have their results. */
export class MemberErrors extends Map<AnyDelivery, unknown> {}

export function isMemberErrors(thrown: unknown): thrown is MemberErrors {
  return isMap(thrown) && thrown instanceof MemberErrors
}
