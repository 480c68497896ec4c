import type { Finding } from '../contract/finding.js'
import { deferred } from '../engine/async/deferred.js'
import { onAbort } from '../engine/async/signals.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { cancelled } from './enqueue.js'

/** Loads the diagnosis at its first use, because most workers never need it. */
export async function diagnose<T>(queue: OpenQueue<T>, signal: AbortSignal | undefined): Promise<Finding[]> {
  queue.assertUsable()
  const { promise, resolve, reject } = deferred<{ readonly findings: Finding[] }>()
  const forgetSignal = onAbort(signal, () => reject(cancelled(signal)))
  import('../diagnosis/sampling.js')
    .then(({ diagnoseQueue }) => diagnoseQueue(queue.name, (read) => queue.call(read), { clock: queue.clock, signal }))
    .then(resolve, reject)
  return (await promise.finally(forgetSignal)).findings
}
