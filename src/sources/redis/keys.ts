/**
 * The names of keys: `millrace:{queue}:` and what the key holds. The part in braces is the hash tag, by which a cluster
 * keeps all keys of a queue, or of all queues with one tag, in one slot. The groups of a topic have its tag:
 * `millrace:{@topic/news}/mail:`.
 */
import { topicOf } from '../../contract/reserved/names.ts'

/** The format of a queue. */
export const VERSION = 5
/** A queue has this format while it has `ageing` and key queues. An earlier release would misread their entries. */
export const KEY_AGEING_VERSION = 6
/** The format of an older release. It has other keys, and the one with this suffix holds the settings. */
export const OLD_VERSION = 1
export const OLD_SUFFIX = 'q'

/** The keys of a queue, in the order that the script expects. `docs/formats.md` describes each. */
export const SUFFIXES = [
  ...['queue', 'messages', 'ready', 'claimed', 'ended', 'delayed', 'expiring', 'dead', 'notes', 'arrivals'],
  ...['retries', 'failed'],
]
export const KEYS_OF_QUEUE = SUFFIXES.length

/** What the keys of a backend have in common. All queues with the same `hashTag` share a slot of a cluster. */
export interface KeySpace {
  readonly keyPrefix: string
  readonly hashTag: string | undefined
}

/** Escapes braces, because they could end the tag. */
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

/** The prefix of all keys of a queue in the old format, which had no topics. */
export function oldPrefixOf(space: KeySpace, queue: string): string {
  return space.hashTag === undefined ? `${space.keyPrefix}millrace:{${escaped(queue)}}` : prefixOf(space, queue)
}

/** Finds the keys of queues by a pattern of `SCAN`, and the name of the queue in such a key of either format. */
export function queueKeys(space: KeySpace) {
  const [before = ''] = prefixOf(space, '\0').split('\0')
  const namesBy = (prefix: typeof prefixOf, after: string) => (key: string) => {
    const name = unescaped(key.slice(before.length, -after.length).replace('}', ''))
    // The pattern also finds the keys of backends with a `hashTag`.
    return prefix(space, name) + after === key ? [name] : []
  }
  return {
    // Both suffixes begin with the old one.
    pattern: `${before.replace(/[*?[\]\\]/g, '\\$&')}*:${OLD_SUFFIX}*`,
    namesIn: namesBy(prefixOf, `:${SUFFIXES[0]}`),
    oldNamesIn: namesBy(oldPrefixOf, `:${OLD_SUFFIX}`),
  }
}

/** The cache of the names of all queues: see `queue-names.ts`. */
export function namesKeyOf({ keyPrefix, hashTag }: KeySpace): string {
  return `${keyPrefix}millrace:${hashTag === undefined ? '' : `{${escaped(hashTag)}}:`}names`
}

/** The channel of a queue's hints. */
export function channelOf(prefix: string): string {
  return `${prefix}:hints`
}

/** The part of a key that decides on its slot: the first part in braces, or the whole key if that is empty. */
export function tagOf(key: string): string {
  return /\{([^}]+)\}/.exec(key)?.[1] ?? key
}

/** The slot of a key in a cluster: the low 14 bits of its tag's CRC-16/XMODEM. */
export function slotOf(key: string): number {
  let crc = 0
  for (const byte of Buffer.from(tagOf(key))) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = ((crc << 1) ^ (crc & 0x8000 ? 0x1021 : 0)) & 0xffff
  }
  return crc & 0x3fff
}
