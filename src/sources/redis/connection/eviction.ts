/**
 * Reads the server's eviction policy from the output of `INFO`, for `server-check.ts` and `space.ts`.
 *
 * Hosted servers may have their own policies, such as Upstash's `optimistic-volatile`, and may hide their memory limit.
 * So an unknown policy is assumed to evict messages.
 */

/**
 * These policies evict only Redis keys with an expiry. The keys that hold a queue's messages have no expiry, unless the
 * queue is ephemeral.
 */
const VOLATILE = /^volatile-(lru|lfu|lrm|random|ttl)$/
const ALL_KEYS = /^allkeys-(lru|lfu|lrm|random)$/

export interface Eviction {
  /** The server's `maxmemory-policy`. */
  readonly policy: string
  /** Whether the policy may evict the messages of a queue that is not ephemeral. */
  readonly takesMessages: boolean
}

/** Parses the output of `INFO`. Returns `undefined` if the server evicts nothing, or does not report a policy. */
export function evictionIn(info: string): Eviction | undefined {
  const policy = /^maxmemory_policy:(\S+)/m.exec(info)?.[1] ?? 'noeviction'
  const isVolatile = VOLATILE.test(policy)
  const hasNoLimit = (isVolatile || ALL_KEYS.test(policy)) && /^maxmemory:0$/m.test(info)
  return policy === 'noeviction' || hasNoLimit ? undefined : { policy, takesMessages: !isVolatile }
}
