/**
 * The numbers that the client and the script must agree on.
 */

/** The most messages that one operation moves, and the most arguments that Lua passes to a command. */
export const MAX_PER_OPERATION = 1_000

/** The reply to an operation whose messages all had the usual result. */
export const AS_USUAL = 1

/** The name of a claim begins with its fence, in so many hexadecimal digits. */
export const FENCE_DIGITS = 14

/** The name of a waiter is a number with so many digits: see `lua/store/waiters.lua`. */
export const WAITER_NAME_SIZE = 15
/** The first digit of a waiter's name in a cluster. */
export const IN_CLUSTER = '2'
/** Stands for the name in the claim of a driver that receives no hints. */
export const NOT_LISTENING = ''

/** Begins the field with the answers of a session. Up to 0.17.0 it had fewer dots: see `lua/store/format.lua`. */
export const SESSION_PREFIX = 'a:..'
