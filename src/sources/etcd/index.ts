/**
 * The etcd backend: queues on a consensus store, for any number of processes and machines.
 *
 * Read `store.ts` first. It shows how a request becomes a transaction, and names the other files.
 */

import type { Backend } from '../../contract/driver/driver.ts'
import { REAL_CLOCK } from '../../contract/runtime/clock.ts'
import { EtcdBackend } from './backend.ts'
import { clientFactory, type EtcdTarget, firstAddressOf } from './target.ts'

export type { EtcdOptions, EtcdTarget } from './target.ts'

/**
 * A backend that keeps its queues on etcd 3.4 or later. Needs the package `etcd3`.
 *
 * `target` is one of these:
 * - a URL: `etcd://USER:PASSWORD@HOST:PORT,HOST:PORT/PREFIX`, or `etcds://` for TLS; or only hosts, with commas between them.
 *   The prefix is all text after the first slash, and is not percent-decoded. `ca`, `cert` and `key` are parameters that name files.
 * - the options of an etcd3 client (`hosts`, `credentials`, `auth`), and optionally a `prefix` for all keys
 * - an etcd3 client or a namespace of one. The backend copies its address, TLS and user, and neither uses nor closes it.
 *
 * The backend connects at first use, and disconnects when the last queue closes. It logs in again when its token expires or the
 * users change. It sets its own deadlines and retries, runs no gRPC interceptors, and obeys only the `grpcOptions` for host names,
 * TLS, proxies and tracing.
 *
 * The backend follows each jump of the wall clock, as after a sleep of the host or a correction, and a jump ends no live claim.
 * Timestamps that a process has stored while its clock was wrong are not corrected. So after a clock was an hour ahead, the delays, the
 * cooldowns and the starts of a `rate` for each key from that time last an hour longer. If the process has stored a ready message then, no
 * new message expires within that hour.
 *
 * `stats().oldestReadyAgeMs` and `whenFull: 'dropOldest'` consider at most 64 priorities, and with `ageing` the next 512 messages.
 *
 * Throws `InvalidOptionError` for a bad target, and `BackendError` if etcd3 is not installed. No error shows a
 * password.
 *
 * The backend does not contact the server until the first request. Requests reject with:
 * - `BackendUnavailableError` while the server cannot be reached, or has an error that may be temporary, such as the alarm `CORRUPT`
 * - `BackendError` if the server refuses, for example a wrong password, or a new message when its space is used up
 * - `StoreVersionError` if the queue has a later format, or an older one that `millrace/upgrade` has to convert
 *
 * A role for single queues needs `readwrite` on `millrace/<name>/`, with the name percent-encoded, and on
 * `millrace/%40flow-reports%2F<name>/` for the reports of `runWorker`. Shared limits need `millrace/%40topic%2F/`, and listing the queues
 * needs `read` on `millrace/`.
 *
 * A change of `ageing` rewrites up to 500 ready messages, and rejects with a `LimitError` if they have more than about 1.4 MB. In a
 * longer queue, only new messages get the new values. If more than 500 keys are in use, a key that is held back gets a higher limit or
 * rate only at its next enqueue or settlement, or when the old rate lets it continue.
 *
 * A lease lasts a whole number of seconds, and at least two. Claims share a lease, so a new claim may get up to a second less than
 * `leaseMs`. Keys lower the throughput, because a claim reads the open keys, and then their records.
 *
 * @example
 * const backend = etcdBackend({ hosts: ['http://10.0.0.1:2379', 'http://10.0.0.2:2379', 'http://10.0.0.3:2379'] })
 * await using orders = new Queue<Order>('orders', { backend })
 */
export function etcdBackend(target: EtcdTarget): Backend & AsyncDisposable {
  return new EtcdBackend(clientFactory(target), REAL_CLOCK, firstAddressOf(target))
}
