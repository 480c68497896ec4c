/**
 * The public entry point of the etcd backend, whose queues any number of processes and machines can share.
 *
 * To understand the implementation, start with `store.ts`. It shows how a request becomes an etcd transaction, and
 * points to the other files.
 */

import type { Backend } from '../../contract/driver/driver.ts'
import { REAL_CLOCK } from '../../contract/runtime/clock.ts'
import { EtcdBackend } from './backend.ts'
import { clientFactory, type EtcdTarget, firstAddressOf } from './target.ts'

export type { EtcdOptions, EtcdTarget } from './target.ts'

/**
 * Creates a backend that keeps its queues on etcd 3.4 or later. Requires the package `etcd3`.
 *
 * `target` is one of these:
 * - A URL: `etcd://USER:PASSWORD@HOST:PORT,HOST:PORT/PREFIX`, or `etcds://` for TLS. The prefix is everything after the
 *   first slash, and is not percent-decoded. With `etcds://`, the parameters `ca`, `cert` and `key` name TLS files.
 * - A comma-separated list of hosts.
 * - The options of an etcd3 client (`hosts`, `credentials`, `auth`), optionally with a `prefix` for all keys.
 * - An etcd3 client or namespace. The backend copies its address, TLS settings and user, and does not use or close it.
 *
 * The backend connects at the first request, and disconnects when the last queue closes. It logs in again when its
 * token expires or etcd's users change. It sets its own deadlines and retries, and does not run your gRPC interceptors.
 * Of your `grpcOptions`, it uses only those for host names, TLS, proxies and tracing.
 *
 * Throws `InvalidOptionError` for an invalid target, and `BackendError` if etcd3 is not installed. No error shows a
 * password. Requests reject with:
 * - `BackendUnavailableError` while the server is unreachable, or reports an error that may be temporary, such as the
 *   alarm `CORRUPT`.
 * - `BackendError` if the server refuses the request, for example after a wrong password, or for a new message when its
 *   quota is used up.
 * - `StoreVersionError` if the queue has a newer format, or an older format that `millrace/upgrade` must convert first.
 *
 * **Permissions.** A role that is restricted to individual queues needs `readwrite` on `millrace/<name>/`, with the
 * name percent-encoded. The reports of `runWorker` need it on `millrace/%40flow-reports%2F<name>/`, and shared rate
 * limits on `millrace/%40topic%2F/`. Listing the queues needs `read` on `millrace/`.
 *
 * **Clocks.** etcd has no clock, so each process uses its own. When that clock jumps, as after a suspend or a
 * correction, no live claim expires. But timestamps that were stored while the clock was wrong are not corrected. For
 * example, if a clock was an hour ahead, the delays, cooldowns and per-key `rate` windows that it stored last an hour
 * longer. If that process also enqueued a ready message, no new message expires within that hour.
 *
 * **Leases.** A lease lasts a whole number of seconds, and at least two. Claims share a lease, so a new claim may get
 * up to a second less than `leaseMs`.
 *
 * **Other differences from the other backends:**
 * - `stats().oldestReadyAgeMs` and `whenFull: 'dropOldest'` consider at most 64 priorities. With `ageing`, they
 *   consider only the next 512 messages.
 * - Changing `ageing` rewrites up to 500 ready messages, and rejects with a `LimitError` if they total more than about
 *   1.4 MB. In a longer queue, the new values apply only to new messages.
 * - If more than 500 keys are in use, raising a per-key limit or rate does not unblock a key immediately. The key gets
 *   the new value at its next enqueue or settlement, or when the old rate lets it continue.
 * - Per-key limits lower the throughput, because each claim needs extra reads for the keys.
 *
 * @example
 * const backend = etcdBackend({ hosts: ['http://10.0.0.1:2379', 'http://10.0.0.2:2379', 'http://10.0.0.3:2379'] })
 * await using orders = new Queue<Order>('orders', { backend })
 */
export function etcdBackend(target: EtcdTarget): Backend & AsyncDisposable {
  return new EtcdBackend(clientFactory(target), REAL_CLOCK, firstAddressOf(target))
}
