/** The requests that do grow with the fleet. No exception allows a lock. */
import type { FEATURES, Load } from './features.js'

interface Exception {
  readonly stores: readonly ('Redis' | 'PostgreSQL' | 'etcd')[]
  readonly features: readonly (keyof typeof FEATURES)[]
  readonly loads: readonly Load[]
  /** The sentence of docs/manual/backends.md that tells users. */
  readonly says: string
}

export const EXCEPTIONS: readonly Exception[] = [
  {
    stores: ['PostgreSQL', 'etcd'],
    features: ['a rate that binds', 'a rate for each key that binds'],
    loads: ['busy', 'calm'],
    says: 'On PostgreSQL and etcd, each waiting worker claims when a `rate` allows the next message.',
  },
  {
    stores: ['etcd'],
    features: ['delays', 'retries', 'keys and retries'],
    loads: ['calm'],
    says: 'On etcd, each also claims when a delay or a retry falls due.',
  },
]
