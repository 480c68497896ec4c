/**
 * Diagnoses the store as a whole: free space, durability settings, and an unfinished `millrace copy`. `diagnose()`,
 * `millrace status` and the dashboard call it. A store with enough free space costs two reads.
 */

import type { Backend } from '../../contract/driver/driver.ts'
import type { Finding } from '../../contract/monitoring/finding.ts'
import { hasUnfinishedCopy } from '../../contract/reserved/copy-mark.ts'
import { clockOf } from '../../contract/runtime/clock.ts'
import { storeMayEvict, storeNotDurable } from '../rules/persistence.ts'
import { severityOf, storeNearlyFull } from '../rules/space.ts'
import { unreadable } from '../unchecked.ts'
import { type Part, partsOf } from './contents.ts'

/**
 * How long an estimate of space usage is cached. An estimate reads all queues, so the diagnoses of all queues share it.
 */
const ESTIMATE_MS = 10_000

const UNFINISHED_COPY: Finding = {
  code: 'paused',
  isOfStore: true,
  severity: 'alarm',
  sentence: 'A copy to this store has not finished. Its queues may lack messages, and stay paused until it finishes.',
  remedy: { text: 'Run the same millrace copy again, unless it is still running. Do not resume the queues.' },
}

const estimates = new WeakMap<Backend, { readonly parts: Promise<Part[]>; endsAt: number }>()

/** Resolves to the findings of the store. It never rejects, because a read error becomes a finding. */
export async function diagnoseStore(backend: Backend): Promise<Finding[]> {
  const unread =
    (what: string) =>
    (error: unknown): Finding => ({ ...unreadable(what, error), isOfStore: true })
  const findings = await Promise.all([
    hasUnfinishedCopy(backend).then(
      (isHalf) => isHalf && UNFINISHED_COPY,
      unread('The marker of an unfinished millrace copy'),
    ),
    findInSpace(backend).catch(unread('The limits of the store')),
  ])
  return findings.flatMap((each) => each || [])
}

async function findInSpace(backend: Backend): Promise<Finding[]> {
  const space = await backend.space?.()
  if (!space) return []
  const finding = severityOf(space) && storeNearlyFull(space, await estimateOf(backend))
  return [finding, storeNotDurable(space, backend.server), storeMayEvict(space)].flatMap((each) => each || [])
}

/**
 * Returns the findings of a queue that still apply, given the findings of its store. During an unfinished copy it drops
 * `paused`, because the advice to resume would be harmful.
 */
export function besides(ofStore: readonly Finding[], ofQueue: readonly Finding[]): readonly Finding[] {
  return ofStore.includes(UNFINISHED_COPY) ? ofQueue.filter(({ code }) => code !== 'paused') : ofQueue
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
