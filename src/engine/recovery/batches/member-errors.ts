import { isMap } from 'node:util/types'
import type { AnyDelivery } from '../../delivery/delivery.ts'

/**
 * Maps the failed messages of a batch to their errors. An operator throws this map internally if the user's function
 * has returned errors for some messages and results for the others. `BatchSearch` then fails only the messages in the
 * map.
 */
export class MemberErrors extends Map<AnyDelivery, unknown> {}

export function isMemberErrors(thrown: unknown): thrown is MemberErrors {
  return isMap(thrown) && thrown instanceof MemberErrors
}
