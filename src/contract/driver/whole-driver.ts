/**
 * Wraps a backend's driver so that it has every optional method (here called a verb). A missing method is replaced by a
 * fallback, or by a stub that rejects with `UnsupportedError`. The engine and the tools open drivers through
 * `openDriver`, so they need no check for a missing method before each call.
 */

import { UnsupportedError } from '../errors/errors.ts'
import type { Backend, BackendOwner, Page, Paged, QueueDriver, StoredDeadLetter, StoredMessage } from './driver.ts'
import { MAX_SEARCHED_FOR_RETRIES, RETRY_STATES, type RetryPage, waitsForRetry } from './waiting-retries.ts'

type Verb = Exclude<keyof QueueDriver, 'ownTransaction' | 'asyncTransactions'>
type OptionalVerb = { [Name in Verb]: undefined extends QueueDriver[Name] ? Name : never }[Verb]
type OptionalVerbs = Required<Pick<QueueDriver, OptionalVerb>>

const ORIGIN = Symbol('origin')

export type WholeDriver = QueueDriver &
  OptionalVerbs & { readonly [ORIGIN]: { readonly backend: string; readonly own: QueueDriver } }

export const FALLBACKS: OptionalVerbs & ThisType<WholeDriver> = {
  // These fallbacks return the empty result of a store that lacks the feature.
  inspect: async () => undefined,
  read: async (ids) => ids.map(() => undefined),
  listOfKey: async () => 'unindexed',
  lastDeadLetters: async () => [],
  finished: async () => ({ items: [], total: 0 }),
  trimHistory: async () => false,
  trimDeadLetters: async () => false,
  usedBytes: async () => 0,
  lengthOfKey: async () => 0,
  keyLimits: async () => undefined,
  listKeyLimits: async () => ({ items: [] }),
  pausedKeys: async () => [],
  failingKeys: async () => ({ keys: 0, ready: 0, waiting: 0, items: [] }),
  endOutageWaits: async () => ({ count: 0 }),
  groups: async () => [],
  removeGroup: async () => false,
  stopWaiting: () => {},
  leave: async () => {},
  othersKeepTime: () => false,
  foreseeRetry: (_token, delayMs) => ({ next: 'retry', delayMs }),

  // These fallbacks use other driver methods, at a higher cost or with fewer checks.
  async retries(page) {
    const all = await this.list(page.state, page)
    return { ...all, items: all.items.filter(waitsForRetry).map((retry) => ({ dueAt: retry.enqueuedAt, ...retry })) }
  },
  async countRetries() {
    const page = { limit: MAX_SEARCHED_FOR_RETRIES, withoutPayloads: true }
    const pages = await Promise.all(RETRY_STATES.map((state) => this.retries({ ...page, state })))
    return {
      count: pages.flatMap(({ items }) => items).length,
      isPartial: pages.some(({ next }) => next !== undefined),
    }
  },
  async findHeads(state, { without, ...page }) {
    const listed = await listInRange(this, state, page)
    const heads = listed.items.flatMap(({ id, key }) => (id === key ? id : []))
    const others = heads.length > 0 ? await this.read(heads.map((id) => without + id)) : []
    return { ...listed, items: heads.filter((_, index) => !others[index]), lastId: listed.items.at(-1)?.id }
  },
  async resumeUnlessPausedAgain(key) {
    await this.resume(key)
    return true
  },

  // These methods have no correct fallback, so they reject with `UnsupportedError`.
  retry: refusal('retry'),
  cancelIfUnchanged: refusal('cancelIfUnchanged'),
  endRetries: refusal('endRetries'),
  takeBack: refusal('takeBack'),
  newestDeadLetters: refusal('newestDeadLetters'),
  purgeKey: refusal('purgeKey'),
  findPauses: refusal('findPauses'),
  remove: refusal('remove'),
  book: refusal('shared limits'),
  exportQueue: refusal('copy'),
  exportMessages: refusal('copy'),
  importMessages: refusal('copy'),
  // A driver can lack this method although its backend declares `features.keyLimits`. That happens if a user's wrapper
  // around a backend copies all feature flags, but forwards only the methods that it knows.
  setKeyLimits: refusal('keyLimits', 'setKeyLimits: its driver, or a wrapper, lacks that method'),
}

function refusal(feature: string, what = feature): (this: WholeDriver) => Promise<never> {
  return async function () {
    const { backend } = this[ORIGIN]
    throw new UnsupportedError(backend, feature, `the ${backend} backend does not support ${what}`)
  }
}

export const VERBS: Readonly<Record<Verb, unknown>> = {
  ...FALLBACKS,
  arrivals: true,
  settings: true,
  configure: true,
  enqueue: true,
  claim: true,
  settle: true,
  renew: true,
  sweep: true,
  stats: true,
  list: true,
  deadLetters: true,
  requeueDead: true,
  purgeDead: true,
  purge: true,
  pause: true,
  resume: true,
  cancel: true,
  outcome: true,
  explain: true,
  close: true,
}

/**
 * The prototype of every `WholeDriver`. Each method looks up the backend's implementation at call time, so a test can
 * install a spy after the driver was opened.
 */
const FORWARDS: object = Object.fromEntries((Object.keys(VERBS) as Verb[]).map((verb) => [verb, forward(verb)]))

function forward(verb: Verb): (this: WholeDriver, ...request: unknown[]) => unknown {
  return function (...request) {
    const { own } = this[ORIGIN]
    const method = own[verb]
    return method ? Reflect.apply(method, own, request) : Reflect.apply(Reflect.get(FALLBACKS, verb), this, request)
  }
}

/**
 * Opens a queue's driver, and wraps it as a `WholeDriver`. The backend's own driver object is never modified, because
 * it may be frozen.
 */
export function openDriver(backend: Backend, queue: string, owner?: BackendOwner): WholeDriver {
  const own: QueueDriver = backend.open(queue, owner ?? { close: () => own.close() })
  const { ownTransaction, asyncTransactions } = own
  const origin = { backend: backend.name, own }
  return Object.assign(Object.create(FORWARDS), { [ORIGIN]: origin, ownTransaction, asyncTransactions })
}

/**
 * Whether the backend's own driver lacks this optional method. Most callers need no such check, because the wrapped
 * driver (`WholeDriver`) has a fallback or a rejecting stub for each missing method. Use this function only if your
 * code must behave differently without the real method.
 */
export function lacksVerb(driver: WholeDriver, verb: OptionalVerb): boolean {
  return !driver[ORIGIN].own[verb]
}

/**
 * Throws `UnsupportedError` if the driver lacks this method. Call it before an operation with several steps, so that
 * the operation fails before it changes anything. `feature` is the name that the user knows.
 */
export function requireVerb(driver: WholeDriver, verb: OptionalVerb, feature: string = verb, message?: string): void {
  if (lacksVerb(driver, verb)) throw new UnsupportedError(driver[ORIGIN].backend, feature, message)
}

/** Calls `driver.list`, and filters the result by `dueFrom` and `dueBefore`, which a driver is allowed to ignore. */
export async function listInRange(
  driver: WholeDriver,
  state: StoredMessage['state'],
  page: Page,
): Promise<Paged<StoredMessage>> {
  const { dueFrom = 0, dueBefore = Number.POSITIVE_INFINITY } = page
  const listed = await driver.list(state, page)
  const items = listed.items.filter(({ dueAt = dueFrom }) => dueAt >= dueFrom && dueAt < dueBefore)
  return listed.items.some(({ dueAt = 0 }) => dueAt >= dueBefore) ? { items } : { ...listed, items }
}

/**
 * Returns up to `limit` of the newest dead letters, or of the oldest if the driver has no `lastDeadLetters`. Either
 * way, they are sorted newest first.
 */
export async function sampleDeadLetters(driver: WholeDriver, limit: number): Promise<readonly StoredDeadLetter[]> {
  return lacksVerb(driver, 'lastDeadLetters')
    ? (await driver.deadLetters({ limit })).items.toReversed()
    : driver.lastDeadLetters(limit)
}

/**
 * The prefix that `readRetries` adds to a page cursor once it has listed all delayed retries, and has moved on to the
 * ready retries.
 */
const AMONG_READY = 'ready/'

/** Reads a page of retries: first the delayed ones, and then those that are due. */
export async function readRetries(
  driver: WholeDriver,
  { after, ...page }: Omit<RetryPage, 'state'>,
): Promise<Paged<StoredMessage>> {
  const isAmongReady = after?.startsWith(AMONG_READY)
  const delayed = isAmongReady
    ? { items: [] }
    : await driver.retries({ ...page, state: 'delayed', ...(after !== undefined && { after }) })
  if (delayed.next !== undefined) return delayed
  const limit = page.limit - delayed.items.length
  if (limit === 0) return { items: delayed.items, next: AMONG_READY }
  const position = isAmongReady && after?.slice(AMONG_READY.length)
  const { items, next } = await driver.retries({
    ...page,
    state: 'ready',
    limit,
    ...(position && { after: position }),
  })
  return { items: [...delayed.items, ...items], ...(next !== undefined && { next: AMONG_READY + next }) }
}

/**
 * Resumes the queue or the key, unless someone has paused it again since the caller read `stats()`. To detect that, the
 * caller passes the count of pauses that it saw, as `pausesTotal`. Without that count, or if the driver lacks
 * `resumeUnlessPausedAgain`, the function always resumes. Resolves to whether it has resumed.
 */
export async function endSeenPause(
  driver: WholeDriver,
  key: string | undefined,
  pausesTotal?: number,
): Promise<boolean> {
  if (pausesTotal !== undefined) return driver.resumeUnlessPausedAgain(key, pausesTotal)
  await driver.resume(key)
  return true
}
