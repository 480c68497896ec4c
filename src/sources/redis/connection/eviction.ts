/**
 * Reads from `INFO` which keys a full server deletes. Hosted servers have policies of their own, such as Upstash's `optimistic-volatile`,
 * and may hide their limit. So only the policies of Redis itself count as safe.
 */

/** These policies evict only keys that expire, and a lasting queue with messages has none. */
const VOLATILE = /^volatile-(lru|lfu|lrm|random|ttl)$/
const ALL_KEYS = /^allkeys-(lru|lfu|lrm|random)$/

export interface Eviction {
  /** The server's `maxmemory-policy`. */
  readonly policy: string
  /** Whether it may delete the messages of a lasting queue. */
  readonly takesMessages: boolean
}

/** `undefined` if the server evicts nothing, or shows no policy. */
export function evictionIn(info: string): Eviction | undefined {
  const policy = /^maxmemory_policy:(\S+)/m.exec(info)?.[1] ?? 'noeviction'
  const isVolatile = VOLATILE.test(policy)
  const hasNoLimit = (isVolatile || ALL_KEYS.test(policy)) && /^maxmemory:0$/m.test(info)
  return policy === 'noeviction' || hasNoLimit ? undefined : { policy, takesMessages: !isVolatile }
}
