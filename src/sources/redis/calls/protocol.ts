/**
 * The constants on which the Redis backend's TypeScript code and its Lua script must agree. `lua/constants.ts` makes
 * them available in Lua.
 */

/**
 * The maximum number of messages that one claim, purge or sweep handles. The Lua script also splits longer lists, such
 * as a large batch of new messages, into Redis commands of this many items.
 */
export const MAX_PER_OPERATION = 1_000

/** A short reply that means that every message of the operation had the usual result, such as "enqueued" or "acked". */
export const AS_USUAL = 1

/**
 * The number of hexadecimal digits in a *fence*, the number that increases with each claim. The name under which Redis
 * stores a claim begins with its fence.
 */
export const FENCE_DIGITS = 14

/**
 * The number of decimal digits in the random name under which a driver waits for messages. See `lua/store/waiters.lua`.
 */
export const WAITER_NAME_SIZE = 15
/**
 * In a cluster, the name under which a driver waits for messages starts with this digit. It tells the Lua script not to
 * rely on the number of receivers that `PUBLISH` returns, which only covers the local node.
 */
export const IN_CLUSTER = '2'
/**
 * A claim normally includes the name under which its driver wants to be woken. A driver that is not subscribed to its
 * Pub/Sub channel sends this value instead.
 */
export const NOT_LISTENING = ''

/**
 * The prefix of the hash field in which Redis caches the replies to one client session, for retries. Versions up to
 * 0.17.0 used a prefix with fewer dots, which is how `lua/store/format.lua` recognises older processes.
 */
export const SESSION_PREFIX = 'a:..'
