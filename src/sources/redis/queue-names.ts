/**
 * Lists the names of all queues on a server or a cluster, for `RedisBackend.queueNames()`.
 *
 * Earlier releases do not register their queues anywhere, so only a `SCAN` of all keys finds every queue. A small
 * database is scanned on every call. In a large database, the scan stores its result in a sorted set with an expiry,
 * and each process adds the queues that it opens later. The set is only a cache: if the server loses it or denies
 * access to it, the next call scans again.
 *
 * The set is written with plain commands, and not by the Lua script that changes a queue. In a cluster, the set and the
 * queue can be in different hash slots, and a script can only use one slot.
 */
import { BackendError } from '../../contract/errors/errors.ts'
import type { Argument, RedisClient } from './client.ts'
import type { Connection } from './connection/connection.ts'
import {
  type KeySpace,
  namesKeyOf,
  OLD_SUFFIX,
  OLD_VERSION,
  oldPrefixOf,
  prefixOf,
  queueKeys,
  SUFFIXES,
} from './keys.ts'

/** The `COUNT` of one `SCAN`, and the most names in one `ZADD`. Limits how long such a command blocks the server. */
const AT_ONCE = 1_000
/** A server whose keys need more `SCAN` pages than this counts as large, so its queue names are cached. */
const MAX_SMALL_PAGES = 10
/**
 * How long the cached list of queue names lives. An earlier release does not add its new queues to that list, so such a
 * queue can be missing from it for this long.
 */
const CACHE_MS = 600_000

/**
 * A special member of the sorted set that caches the queue names. It is not a queue name: its score says whether the
 * scan that fills the set has finished.
 */
const STATE = ''
const [FILLING, COMPLETE] = [0, 1]

interface Found {
  /** The queues that have keys in the current format. */
  readonly names: Set<string>
  /** The queues that have or had keys of the old format. */
  readonly oldNames: Set<string>
  readonly isWhole: boolean
}

export class QueueNames {
  readonly #connection: Connection
  readonly #space: KeySpace
  readonly #key: string

  constructor(connection: Connection, space: KeySpace) {
    this.#connection = connection
    this.#space = space
    this.#key = namesKeyOf(space)
  }

  /**
   * Lists all queues, from the cache if possible. Includes queues in the old format, so that their store does not look
   * empty.
   */
  async list(): Promise<Iterable<string>> {
    const cached = await this.#readCache()
    return cached ? this.#existing(cached) : this.#scanAndCache()
  }

  async listWithoutCache(): Promise<string[]> {
    return this.#namesIn(await this.scan())
  }

  /** Adds a queue to the cache, if the cache exists. Never rejects, because the next scan finds the queue anyway. */
  async add(queue: string): Promise<void> {
    const callOrSkip = (command: string, ...args: Argument[]) => this.#call(command, this.#key, ...args).catch(() => 0)
    if (this.#connection.isOpen && (await callOrSkip('EXISTS'))) await callOrSkip('ZADD', 0, queue)
  }

  /** Scans the keys of each master for queues. Stops after `maxPages` pages on each. */
  async scan(maxPages = Number.POSITIVE_INFINITY): Promise<Found> {
    const { pattern, namesIn, oldNamesIn } = queueKeys(this.#space)
    const nodes = await this.#connection.masters()
    const scans = await Promise.all(nodes.map((node) => this.#keysLike(node, pattern, maxPages)))
    const keys = scans.flatMap((scan) => scan.keys)
    const isWhole = scans.every((scan) => scan.isWhole)
    return { names: new Set(keys.flatMap(namesIn)), oldNames: new Set(keys.flatMap(oldNamesIn)), isWhole }
  }

  async #readCache(): Promise<string[] | undefined> {
    // Read the names and the `STATE` member in one command, so that the set cannot expire in between. If the set is
    // complete, `STATE` has the highest score, and comes last.
    const reply = (await this.#callIfAllowed('ZRANGE', this.#key, 0, -1, 'WITHSCORES')) as unknown[] | undefined
    const entries = reply?.flat().map(String) ?? []
    return entries.at(-1) === `${COMPLETE}` ? entries.slice(0, -2).filter((_, index) => index % 2 === 0) : undefined
  }

  async #scanAndCache(): Promise<string[]> {
    const start = await this.scan(MAX_SMALL_PAGES)
    if (start.isWhole) return this.#namesIn(start)
    // Create the set first, and only then scan from the start. A queue that is created meanwhile either adds itself to
    // the set or is found by the scan.
    await this.#callIfAllowed('ZADD', this.#key, 'NX', FILLING, STATE)
    const expires = await this.#callIfAllowed('PEXPIRE', this.#key, CACHE_MS)
    const names = await this.listWithoutCache()
    let isCached = expires === 1
    for (const chunk of chunksOf(names))
      isCached &&= (await this.#callIfAllowed('ZADD', this.#key, ...chunk.flatMap((name) => [0, name]))) !== undefined
    if (isCached) await this.#callIfAllowed('ZADD', this.#key, 'XX', COMPLETE, STATE)
    return names
  }

  async #namesIn({ names, oldNames }: Found): Promise<string[]> {
    return [...names, ...(await this.#existing([...oldNames].filter((name) => !names.has(name))))]
  }

  async #existing(candidates: readonly string[]): Promise<string[]> {
    const names: string[] = []
    for (const chunk of chunksOf(candidates)) {
      const exist = await Promise.all(chunk.map((name) => this.#exists(name)))
      names.push(...chunk.filter((_, index) => exist[index]))
    }
    return names
  }

  async #exists(queue: string): Promise<boolean> {
    // If the ACL denies `EXISTS`, keep the name, because a scan also lists the queues that the user may not read.
    if ((await this.#callIfAllowed('EXISTS', `${prefixOf(this.#space, queue)}:${SUFFIXES[0]}`)) !== 0) return true
    return (
      Number(await this.#call('HGET', `${oldPrefixOf(this.#space, queue)}:${OLD_SUFFIX}`, 'format')) === OLD_VERSION
    )
  }

  #call(command: string, ...args: readonly Argument[]): Promise<unknown> {
    return this.#connection.use((client) => client.callBuffer(command, ...args))
  }

  /**
   * Sends a command. Resolves to `undefined` if the server rejects it permanently, for example because of an ACL or a
   * full memory.
   */
  #callIfAllowed(command: string, ...args: readonly Argument[]): Promise<unknown> {
    return this.#call(command, ...args).catch((error: Error) => {
      if (!(error instanceof BackendError)) throw error
    })
  }

  /**
   * Returns the matching keys, possibly with duplicates. Each page is a separate request, so that a long scan does not
   * trigger the timeout for a silent server.
   */
  async #keysLike(node: RedisClient, pattern: string, maxPages: number) {
    const keys: string[] = []
    let cursor = '0'
    for (let pages = 0; pages < maxPages; pages += 1) {
      const scan = () => node.callBuffer('SCAN', cursor, 'MATCH', pattern, 'COUNT', AT_ONCE)
      const [next, page] = (await this.#connection.use(scan)) as [Buffer, Buffer[]]
      keys.push(...page.map(String))
      cursor = String(next)
      if (cursor === '0') break
    }
    return { keys, isWhole: cursor === '0' }
  }
}

function* chunksOf(names: readonly string[]): Generator<readonly string[]> {
  for (let from = 0; from < names.length; from += AT_ONCE) yield names.slice(from, from + AT_ONCE)
}
