/**
 * Opens a driver, and fills in the optional verbs that it lacks. So the code above a driver calls each verb in one way.
 *
 * The other verbs, such as `read` and `book`, stay optional, because their callers take another way without them.
 */
import type { Backend, BackendOwner, Paged, QueueDriver, StoredMessage } from './driver.js'
import { UnsupportedError } from './errors.js'
import {
  MAX_SEARCHED_FOR_RETRIES,
  RETRY_STATES,
  type RetryCount,
  type RetryPage,
  waitsForRetry,
} from './waiting-retries.js'

/** The answers of a store that keeps none of these things. */
const STAND_INS = {
  inspect: async () => undefined,
  lastDeadLetters: async () => [],
  finished: async () => ({ items: [], total: 0 }),
  trimHistory: async () => false,
  trimDeadLetters: async () => false,
  usedBytes: async () => 0,
  lengthOfKey: async () => 0,
  groups: async () => [],
  removeGroup: async () => false,
} satisfies Partial<QueueDriver>

type FilledVerb = keyof typeof STAND_INS | 'retry'

export type WholeDriver = QueueDriver & Required<Pick<QueueDriver, FilledVerb>>

const FILLED_VERBS = [...Object.keys(STAND_INS), 'retry'] as FilledVerb[]
/** The backend's own driver behind each one that has stand-ins. */
const originals = new WeakMap<WholeDriver, QueueDriver>()

/** Returns the backend's own driver if that has all verbs. Never changes it, because it may be frozen. */
export function openDriver(backend: Backend, queue: string, owner: BackendOwner): WholeDriver {
  const driver = backend.open(queue, owner)
  if (FILLED_VERBS.every((verb) => driver[verb])) return driver as WholeDriver
  const retry = () => Promise.reject(new UnsupportedError(backend.name, 'retry'))
  const whole = new Proxy({ ...STAND_INS, retry } as unknown as WholeDriver, {
    get(standIns, key) {
      const own = Reflect.get(driver, key)
      // A method may use private fields of its driver.
      return typeof own === 'function' ? own.bind(driver) : (own ?? Reflect.get(standIns, key))
    },
  })
  originals.set(whole, driver)
  return whole
}

/** Whether a stand-in answers this verb. */
export function lacksVerb(driver: WholeDriver, verb: FilledVerb): boolean {
  return !(originals.get(driver) ?? driver)[verb]
}

/** Begins the cursor of a listing that has passed the delayed retries. */
const AMONG_READY = 'ready/'

/** Reads a page of retries: first the delayed ones, and then those that are due. */
export async function readRetries(
  driver: QueueDriver,
  { after, ...page }: Omit<RetryPage, 'state'>,
): Promise<Paged<StoredMessage>> {
  const isAmongReady = after?.startsWith(AMONG_READY)
  const delayed = isAmongReady
    ? { items: [] }
    : await readRetriesIn(driver, { ...page, state: 'delayed', ...(after !== undefined && { after }) })
  if (delayed.next !== undefined) return delayed
  const limit = page.limit - delayed.items.length
  if (limit === 0) return { items: delayed.items, next: AMONG_READY }
  const position = isAmongReady && after?.slice(AMONG_READY.length)
  const { items, next } = await readRetriesIn(driver, {
    ...page,
    state: 'ready',
    limit,
    ...(position && { after: position }),
  })
  return { items: [...delayed.items, ...items], ...(next !== undefined && { next: AMONG_READY + next }) }
}

/** For a driver without that verb, searches a page of the messages in that state. */
async function readRetriesIn(driver: QueueDriver, page: RetryPage): Promise<Paged<StoredMessage>> {
  if (driver.retries) return driver.retries(page)
  const all = await driver.list(page.state, page)
  return { ...all, items: all.items.filter(waitsForRetry).map((retry) => ({ dueAt: retry.enqueuedAt, ...retry })) }
}

/** For a driver without that verb, counts one page of each state. */
export async function countRetries(driver: QueueDriver): Promise<RetryCount> {
  if (driver.countRetries) return driver.countRetries()
  const page = { limit: MAX_SEARCHED_FOR_RETRIES, withoutPayloads: true }
  const pages = await Promise.all(RETRY_STATES.map((state) => readRetriesIn(driver, { ...page, state })))
  return { count: pages.flatMap(({ items }) => items).length, isPartial: pages.some(({ next }) => next !== undefined) }
}

/** Resolves to whether it has resumed. Without `pausesTotal`, or with a driver that counts no pauses, it ends any pause. */
export async function endSeenPause(
  driver: QueueDriver,
  key: string | undefined,
  pausesTotal?: number,
): Promise<boolean> {
  if (pausesTotal !== undefined && driver.resumeUnlessPausedAgain)
    return driver.resumeUnlessPausedAgain(key, pausesTotal)
  await driver.resume(key)
  return true
}
