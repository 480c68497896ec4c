/**
 * The constants on which the Redis backend's TypeScript code and its Lua script must agree. `lua/constants.ts` makes
 * them available in Lua.
 */

/** The most messages that one operation moves, and the most items that Lua passes to one Redis command. */
export const MAX_PER_OPERATION = 1_000

/** A short reply that means that every message of the operation had the usual result, such as "enqueued" or "acked". */
export const AS_USUAL = 1

/** The number of hexadecimal digits of the fence, with which a claim's name begins. */
export const FENCE_DIGITS = 14

/** The number of decimal digits in a waiter's name: see `lua/store/waiters.lua`. */
export const WAITER_NAME_SIZE = 15
/**
 * In a cluster, a waiter's name starts with this digit, which tells the script not to rely on the receiver count of
 * `PUBLISH`.
 */
export const IN_CLUSTER = '2'
/** Replaces the waiter's name in a claim from a driver that is not subscribed to wake-up hints. */
export const NOT_LISTENING = ''

/**
 * The prefix of the hash field that stores a session's replies. Up to 0.17.0 it had fewer dots, which is how
 * `lua/store/format.lua` recognises older processes.
 */
export const SESSION_PREFIX = 'a:..'
