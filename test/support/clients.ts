import type { BackendOwner, Claim, QueueDriver } from 'millrace/driver'
import type { FaultyBackend } from 'millrace/testing'

/** Wraps a backend, so that a test can end all claims without their holders' knowledge. */
export function revocable(backend: FaultyBackend): { readonly backend: FaultyBackend; revokeAll(): PromiseLike<void> } {
  const granted: Claim[] = []
  let store: QueueDriver | undefined
  const open = (queue: string, owner: BackendOwner) => {
    const driver = backend.open(queue, owner)
    store = driver
    const claim: QueueDriver['claim'] = (request) => {
      const reply = driver.claim(request)
      void reply.then(({ claims }) => granted.push(...claims))
      return reply
    }
    return { ...driver, claim }
  }
  const release = ({ id, token }: Claim) => ({ id, token, kind: 'release', delivered: true }) as const
  return {
    backend: { ...backend, open },
    revokeAll: async () => {
      await store?.settle(granted.splice(0).map(release), { session: 'revoker', seq: 1, floor: 1 })
    },
  }
}
