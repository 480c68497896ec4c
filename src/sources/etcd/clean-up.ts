/**
 * Cleans up in etcd when this process closes a queue, for `Store.close`. It revokes the process's etcd leases, and
 * deletes the etcd key that lists the process's claimed messages, if that list is empty.
 *
 * A lease that still keeps a claim alive is not revoked, but left to expire. This process may be Millrace's HTTP
 * server, which claims for remote workers, and they may still be processing those messages.
 */
import type { EtcdClient } from './client/client.ts'
import type { Leases } from './leases.ts'
import type { Replica } from './replica.ts'

interface Leftovers {
  readonly replica: Replica
  readonly leases: Leases
  /** Whether the process has ever sent a write. If not, it cannot have claims. */
  readonly hasWritten: boolean
  readonly isReachable: boolean
}

export async function cleanUp(client: () => EtcdClient, leftovers: Leftovers): Promise<void> {
  const { replica, leases, hasWritten, isReachable } = leftovers
  const { ownRecord } = replica
  const isUnknown = () => hasWritten && !replica.known.has(ownRecord)
  if (isUnknown() && isReachable && !leases.isEmpty) {
    const gets = [{ get: ownRecord }]
    const reading = client().txn([], gets, [])
    await reading.then(({ found }) => replica.onRead(gets, found)).catch(() => {})
  }
  const { ownClaims, known } = replica
  const revoking = leases.close((id) => isUnknown() || (ownClaims ?? []).some(({ lease }) => lease === id))
  if (isReachable && ownClaims?.length === 0) {
    const deleting = client().txn([[ownRecord, known.revisionOf(ownRecord)]], [{ delete: ownRecord }], [])
    await deleting.catch(() => {})
  }
  await revoking
}
