/**
 * The findings of a whole store. A store with room costs one read.
 */
import { clockOf } from '../../contract/clock.js'
import type { Backend } from '../../contract/driver.js'
import type { Finding } from '../../contract/finding.js'
import { severityOf, storeNearlyFull } from '../rules/space.js'
import { type Part, partsOf } from './contents.js'

/** An estimate reads all queues. So the diagnoses of all queues share it, for so long after its end. */
const ESTIMATE_MS = 10_000

const estimates = new WeakMap<Backend, { readonly parts: Promise<Part[]>; endsAt: number }>()

/** Never rejects: the reads of the queues show an outage, and a user may lack the right to read the store's size. */
export async function diagnoseStore(backend: Backend): Promise<Finding[]> {
  const space = await backend.space?.().catch(() => undefined)
  const finding = space && severityOf(space) && storeNearlyFull(space, await estimateOf(backend))
  return finding ? [finding] : []
}

function estimateOf(backend: Backend): Promise<Part[]> {
  const clock = clockOf(backend.scheduler)
  const known = estimates.get(backend)
  if (known && clock.now() < known.endsAt) return known.parts
  const estimate = { parts: partsOf(backend).catch(() => []), endsAt: Number.POSITIVE_INFINITY }
  estimates.set(backend, estimate)
  return estimate.parts.finally(() => {
    estimate.endsAt = clock.now() + ESTIMATE_MS
  })
}
