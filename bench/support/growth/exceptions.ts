/** The requests that do grow with the fleet. No exception allows a lock. Decision 0005 must name each one. */
import type { StoreName } from '../metered-stores.ts'
import type { FEATURES, Load } from './features.ts'

interface Exception {
  readonly stores: readonly StoreName[]
  readonly features: readonly (keyof typeof FEATURES)[]
  readonly loads: readonly Load[]
}

export const EXCEPTIONS: readonly Exception[] = [
  // On PostgreSQL and etcd, each waiting worker claims when a `rate` allows the next message.
  {
    stores: ['postgres', 'etcd'],
    features: ['a rate that binds', 'a rate for each key that binds'],
    loads: ['busy', 'calm'],
  },
  // On etcd, each waiting worker also claims when a delay or a retry falls due.
  {
    stores: ['etcd'],
    features: ['delays', 'retries', 'keys and retries'],
    loads: ['calm'],
  },
]
