/**
 * Finds the names of the queues on a server or a cluster.
 *
 * Only a scan of all keys finds every queue, because earlier releases register none. A small database gets that scan each
 * time. In a large one the scan leaves its names in a sorted set that expires, and each process adds the queues that it opens
 * meanwhile. The set is only a cache: if the server loses it or refuses its commands, the next call scans again.
 *
 * The set lies in a slot of its own in a cluster, so the script cannot write it.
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

/** How many keys one `SCAN` reads, and how many names one command takes. The server does nothing else in the meantime. */
const AT_ONCE = 1_000
/** A server with more pages of keys is large. */
const MAX_SMALL_PAGES = 10
/** A queue that only an earlier release has opened may be missing from the names for so long. */
const CACHE_MS = 600_000

/** This member of the set is no queue. Its score says whether a scan has ended since the set was made. */
const STATE = ''
const [FILLING, COMPLETE] = [0, 1]

interface Found {
  /** The queues with keys of today's format. */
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

  /** Names the queues of the old format too. Otherwise their store would look empty. */
  async list(): Promise<Iterable<string>> {
    const cached = await this.#readCache()
    return cached ? this.#existing(cached) : this.#scanAndCache()
  }

  async listWithoutCache(): Promise<string[]> {
    return this.#namesIn(await this.scan())
  }

  /** Adds a queue to the cache, if there is one. Never rejects, because the next scan finds the queue in any case. */
  async add(queue: string): Promise<void> {
    const callOrSkip = (command: string, ...args: Argument[]) => this.#call(command, this.#key, ...args).catch(() => 0)
    if (this.#connection.isOpen && (await callOrSkip('EXISTS'))) await callOrSkip('ZADD', 0, queue)
  }

  /** Scans the keys of each server, up to `maxPages` pages of them. */
  async scan(maxPages = Number.POSITIVE_INFINITY): Promise<Found> {
    const { pattern, namesIn, oldNamesIn } = queueKeys(this.#space)
    const nodes = await this.#connection.masters()
    const scans = await Promise.all(nodes.map((node) => this.#keysLike(node, pattern, maxPages)))
    const keys = scans.flatMap((scan) => scan.keys)
    const isWhole = scans.every((scan) => scan.isWhole)
    return { names: new Set(keys.flatMap(namesIn)), oldNames: new Set(keys.flatMap(oldNamesIn)), isWhole }
  }

  async #readCache(): Promise<string[] | undefined> {
    // One command reads the names and the state, so the set cannot expire between them. A complete state comes last.
    const reply = (await this.#callIfAllowed('ZRANGE', this.#key, 0, -1, 'WITHSCORES')) as unknown[] | undefined
    const entries = reply?.flat().map(String) ?? []
    return entries.at(-1) === `${COMPLETE}` ? entries.slice(0, -2).filter((_, index) => index % 2 === 0) : undefined
  }

  async #scanAndCache(): Promise<string[]> {
    const start = await this.scan(MAX_SMALL_PAGES)
    if (start.isWhole) return this.#namesIn(start)
    // Make the set first, and scan from the start. So each new queue either adds itself or is there for the scan.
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
    // A scan names the queues that the user may not read too.
    if ((await this.#callIfAllowed('EXISTS', `${prefixOf(this.#space, queue)}:${SUFFIXES[0]}`)) !== 0) return true
    return (
      Number(await this.#call('HGET', `${oldPrefixOf(this.#space, queue)}:${OLD_SUFFIX}`, 'format')) === OLD_VERSION
    )
  }

  #call(command: string, ...args: readonly Argument[]): Promise<unknown> {
    return this.#connection.use((client) => client.callBuffer(command, ...args))
  }

  /** Fulfils with `undefined` if the server refuses the command, as an access list or a full memory may. */
  #callIfAllowed(command: string, ...args: readonly Argument[]): Promise<unknown> {
    return this.#call(command, ...args).catch((error: Error) => {
      if (!(error instanceof BackendError)) throw error
    })
  }

  /** A key may come twice. Each page is a call of its own, or a long scan would count as silence. */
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
