import { isMap } from 'node:util/types'
import type { AnyDelivery } from '../../delivery/delivery.ts'

/**
 * The errors of individual members of a batch. A stage throws this map if its function has returned errors for some
 * members and results for the others. `BatchSearch` then fails only the members in the map.
 */
export class MemberErrors extends Map<AnyDelivery, unknown> {}

export function isMemberErrors(thrown: unknown): thrown is MemberErrors {
  return isMap(thrown) && thrown instanceof MemberErrors
}
