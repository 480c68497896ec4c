/**
 * Revokes this process's etcd leases for a queue, and deletes its record of claims if that is empty. `Store.close`
 * calls it.
 *
 * A lease that still has claims is left to expire, because a client of the HTTP server may still be processing those
 * messages.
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
