/**
 * Connects `queue.diagnose()` to `diagnosis/`. It stands beside `queue.ts`, because `queue/` must not import the diagnosis.
 */
import type { Finding } from './contract/monitoring/finding.ts'
import { cancelled, onAbort } from './engine/async/signals.ts'
import type { OpenQueue } from './engine/store/open-queue.ts'

let loading: Promise<typeof import('./diagnosis/sampling.ts')> | undefined

/** Loads the diagnosis at its first use, because most workers never need it. */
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
