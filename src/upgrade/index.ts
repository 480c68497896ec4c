/**
 * Converts a store that an older Millrace release has written to the current format. Call `upgrade`, or run
 * `npx millrace upgrade`. All code that reads the old formats is in this folder:
 *
 *   old-store.ts   the interface of a backend's conversion, and the check for reserved names
 *   sqlite/        converts formats 1 and 2, in one transaction
 *   redis/         converts format 1, in repeated calls of a Lua script
 *   etcd/          converts format 1, in several transactions under a lock
 *
 * @packageDocumentation
 */
import { retry } from 'abort-controller-x'
import type { Backend } from '../contract/driver/driver.ts'
import { BackendUnavailableError, InvalidOptionError } from '../contract/errors/errors.ts'
import { abortSignal, callable, checkOptions } from '../contract/validation/check-options.ts'
import { BaseBackend } from '../sources/backend/base-backend.ts'
import { checkNames, type OldStore } from './old-store.ts'

/** A queue that is stored in an old format. */
export interface OldQueue {
  readonly name: string
  /** The number of ready, delayed and claimed messages, plus dead letters. */
  readonly messages: number
  /** The number of stored outcomes of finished messages. */
  readonly outcomes: number
}

/** What an upgrade converts: the old and the new format, and the affected queues. */
export interface UpgradePlan {
  /** The number of the old format. `to` is the number of the current format. */
  readonly from: number
  readonly to: number
  readonly queues: readonly OldQueue[]
}

/** The result of an upgrade. */
export interface Upgraded extends UpgradePlan {
  /**
   * The number of old messages that got the suffix `~old` on their id, because a newer message in the same queue
   * already had that id.
   */
  readonly renamed: number
}

/**
 * The progress of an upgrade. `queue` is the queue being converted. `done` and `total` count the messages and outcomes
 * of all queues.
 */
export interface UpgradeProgress {
  readonly queue: string
  readonly done: number
  readonly total: number
}

/** Options of {@link upgrade}. */
export interface UpgradeOptions {
  /** Stops the upgrade after the current batch. */
  readonly signal?: AbortSignal | undefined
  /** Called after each batch that the store has confirmed. */
  readonly onProgress?: ((progress: UpgradeProgress) => void) | undefined
}

/**
 * Reports what {@link upgrade} would convert, without changing anything.
 *
 * Resolves to `undefined` if the store needs no upgrade. Rejects with the same errors as `upgrade`.
 */
export function planUpgrade(backend: Backend): Promise<UpgradePlan | undefined> {
  return withOldStore(backend, planOf)
}

/**
 * Converts all queues that an older Millrace release has stored in a backend to the current format.
 *
 * Stop the old processes first. Once the upgrade starts, the store rejects their requests, so any message that they are
 * still processing is delivered again.
 *
 * Resolves to a summary of what was converted, or to `undefined` if the store needs no upgrade. So it is safe to call
 * at every start.
 *
 * Rejects with:
 * - `BackendError` if a queue name or a message id is reserved in this release. Nothing is changed in that case.
 * - `BackendUnavailableError` if the store stays unreachable.
 * - the signal's reason, if `signal` aborts.
 *
 * An interrupted upgrade loses no data, even if the process is killed. The queue that it was converting stays unusable
 * until you run the upgrade again.
 *
 * @remarks
 * A claimed message that was cancelled ends as cancelled. A message that `take()` had claimed counts as dropped.
 * Outcomes with reserved ids are not kept. On Redis, a resumed upgrade does not count the messages that the first run
 * has converted.
 *
 * A queue that was used by both 0.1.0 and 0.2.0 keeps the settings of 0.2.0. On Redis, such a queue can have an old and
 * a new message with the same id. If both are waiting and have the same payload, key and headers, only one is kept.
 * Otherwise the old message's id gets the suffix `~old`. On etcd, the upgrade restores any newer messages that an old
 * worker has dropped.
 *
 * @example
 * const backend = redisBackend('redis://127.0.0.1:6379')
 * await upgrade(backend, { onProgress: ({ done, total }) => console.log(`${done} of ${total}`) })
 */
export async function upgrade(backend: Backend, options: UpgradeOptions = {}): Promise<Upgraded | undefined> {
  const checked = checkOptions(options, 'upgrade', { signal: abortSignal, onProgress: callable })
  const { signal = new AbortController().signal, onProgress } = checked
  let first: UpgradePlan | undefined
  let renamed = 0
  const convert = async (store: OldStore): Promise<void> => {
    const plan = await planOf(store)
    if (!plan) return
    first ??= plan
    const total = plan.queues.reduce((sum, queue) => sum + queue.messages + queue.outcomes, 0)
    let done = 0
    signal.throwIfAborted()
    for await (const batch of store.convert(plan.queues, signal)) {
      // Cap `done` at `total`, because an old process may have added messages after they were counted.
      done = Math.min(total, done + batch.done)
      renamed += batch.renamed
      await onProgress?.({ queue: batch.queue, done, total })
      signal.throwIfAborted()
    }
  }
  await withOldStore(backend, (store) => retry(signal, () => convert(store), RETRIES))
  return first && { ...first, renamed }
}

/**
 * The retry policy for an unreachable store. The last batch may or may not have been stored, so each retry inspects the
 * store again.
 */
const RETRIES = {
  baseMs: 200,
  maxAttempts: 4,
  onError(error: unknown): void {
    if (!(error instanceof BackendUnavailableError)) throw error
  },
}

async function planOf(store: OldStore): Promise<UpgradePlan | undefined> {
  const found = await store.inspect()
  if (!found) return undefined
  checkNames(found.queues)
  const queues = found.queues.map(({ name, messages, outcomes }) => ({ name, messages, outcomes }))
  return { ...found, queues: queues.sort((a, b) => (a.name < b.name ? -1 : 1)) }
}

/** Loads each backend's conversion on demand, because importing a conversion also loads that backend's code. */
const CONVERSIONS: Readonly<Record<string, () => Promise<{ oldStoreOf(backend: never): OldStore }>>> = {
  sqlite: () => import('./sqlite/store.ts'),
  redis: () => import('./redis/store.ts'),
  etcd: () => import('./etcd/store.ts'),
}

async function withOldStore<T>(backend: Backend, work: (store: OldStore) => Promise<T>): Promise<T | undefined> {
  if (!(backend instanceof BaseBackend)) {
    throw new InvalidOptionError('backend', backend, 'a backend of this copy of Millrace, such as redisBackend(url)')
  }
  if (!backend.isOpen) throw backend.closedError()
  const conversion = await CONVERSIONS[backend.name]?.()
  if (!conversion) return undefined
  // Keep a driver open, so that the backend stays connected during the work.
  const driver = backend.open('', { close: () => driver.close() })
  try {
    return await work(conversion.oldStoreOf(backend as never))
  } finally {
    await driver.close()
  }
}
