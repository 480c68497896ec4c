/**
 * Builds the names of the Redis keys and channels of a queue, and defines the versions of the stored format.
 *
 * A key is `millrace:{queue}:` plus a suffix, such as `ready`. The part in braces is the hash tag: a cluster stores all
 * keys with the same tag in one hash slot, so one call of a Lua script can use them all. The groups of a topic (its
 * subscribed queues) use the topic's tag, as in `millrace:{@topic/news}/mail:`.
 */
import { topicOf } from '../../contract/reserved/names.ts'

/** The version of the format in which a queue is stored. */
export const VERSION = 5
/**
 * The format version of a queue that has `ageing` and also schedules its message keys round-robin. It is higher than
 * `VERSION`, so that an earlier release rejects such a queue instead of misreading its data.
 */
export const KEY_AGEING_VERSION = 6
/**
 * The format version that `millrace/upgrade` converts. It uses other keys, and stores the settings in the key with
 * `OLD_SUFFIX`.
 */
export const OLD_VERSION = 1
export const OLD_SUFFIX = 'q'

/**
 * The suffixes of a queue's Redis keys, in the order in which the Lua script expects them. `docs/formats.md` describes
 * each.
 */
export const SUFFIXES = [
  ...['queue', 'messages', 'ready', 'claimed', 'ended', 'delayed', 'expiring', 'dead', 'notes', 'arrivals'],
  ...['retries', 'failed'],
]
export const KEYS_OF_QUEUE = SUFFIXES.length

/**
 * The options that affect all key names of a backend. With a `hashTag`, all its queues share one hash slot of a
 * cluster.
 */
export interface KeySpace {
  readonly keyPrefix: string
  readonly hashTag: string | undefined
}

/** Percent-encodes `%` and braces, because a brace in a name could close the hash tag early. */
function escaped(name: string): string {
  return name.replace(/[{}%]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
}

export function unescaped(name: string): string {
  return name.replace(/%(7B|7D|25)/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
}

/** The prefix of all keys of a queue. */
export function prefixOf({ keyPrefix, hashTag }: KeySpace, queue: string): string {
  if (hashTag !== undefined) return `${keyPrefix}millrace:{${escaped(hashTag)}}:${escaped(queue)}`
  const tag = topicOf(queue) ?? queue
  return `${keyPrefix}millrace:{${escaped(tag)}}${escaped(queue.slice(tag.length))}`
}

export function keysOf(prefix: string): string[] {
  return SUFFIXES.map((suffix) => `${prefix}:${suffix}`)
}

/** The prefix of all keys of a queue in the old format (`OLD_VERSION`), which had no topics. */
export function oldPrefixOf(space: KeySpace, queue: string): string {
  return space.hashTag === undefined ? `${space.keyPrefix}millrace:{${escaped(queue)}}` : prefixOf(space, queue)
}

/**
 * Returns the `SCAN` pattern that matches one key of each queue, and the functions that extract the queue's name from a
 * matching key, in the current and in the old format.
 */
export function queueKeys(space: KeySpace) {
  const [before = ''] = prefixOf(space, '\0').split('\0')
  const namesBy = (prefix: typeof prefixOf, after: string) => (key: string) => {
    const name = unescaped(key.slice(before.length, -after.length).replace('}', ''))
    // Rebuild the key to check it, because the pattern also matches the keys of other backends that have a `hashTag`.
    return prefix(space, name) + after === key ? [name] : []
  }
  return {
    // `:q*` matches both the old suffix `q` and the current suffix `queue`.
    pattern: `${before.replace(/[*?[\]\\]/g, '\\$&')}*:${OLD_SUFFIX}*`,
    namesIn: namesBy(prefixOf, `:${SUFFIXES[0]}`),
    oldNamesIn: namesBy(oldPrefixOf, `:${OLD_SUFFIX}`),
  }
}

/** The Redis key that caches the names of all queues: see `queue-names.ts`. */
export function namesKeyOf({ keyPrefix, hashTag }: KeySpace): string {
  return `${keyPrefix}millrace:${hashTag === undefined ? '' : `{${escaped(hashTag)}}:`}names`
}

/** The Pub/Sub channel on which the Lua script wakes all consumers of a queue. */
export function channelOf(prefix: string): string {
  return `${prefix}:hints`
}

/** The part of a key that a cluster hashes: the first non-empty part in braces, or else the whole key. */
export function tagOf(key: string): string {
  return /\{([^}]+)\}/.exec(key)?.[1] ?? key
}

/** The hash slot of a key in a cluster: the low 14 bits of the CRC-16/XMODEM of its hash tag. */
export function slotOf(key: string): number {
  let crc = 0
  for (const byte of Buffer.from(tagOf(key))) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff
  }
  return crc & 0x3fff
}
