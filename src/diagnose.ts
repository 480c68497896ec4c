/**
 * Implements `queue.diagnose()` by lazily loading `diagnosis/sampling.ts`. This file is not in `queue/`, because the
 * layering rules forbid that folder to import `diagnosis/`.
 */
import type { Finding } from './contract/monitoring/finding.ts'
import { cancelled, onAbort } from './engine/async/signals.ts'
import type { OpenQueue } from './engine/store/open-queue.ts'

let loading: Promise<typeof import('./diagnosis/sampling.ts')> | undefined

/** Imports the diagnosis code on first use, because most workers never need it. */
export function loadDiagnosis(): NonNullable<typeof loading> {
  loading ??= import('./diagnosis/sampling.ts')
  return loading
}

export async function diagnose<T>(queue: OpenQueue<T>, signal: AbortSignal | undefined): Promise<Finding[]> {
  queue.assertUsable()
  const { promise, resolve, reject } = Promise.withResolvers<Finding[]>()
  const forgetSignal = onAbort(signal, () => reject(cancelled(signal)))
  loadDiagnosis()
    .then(({ diagnoseOpenQueue }) => diagnoseOpenQueue(queue, { signal }))
    .then(resolve, reject)
  return promise.finally(forgetSignal)
}
