/**
 * Converts the store of an older release to today's format. Only this folder knows the old formats:
 *
 *   old-store.ts   what the conversion of each backend offers, and the names that block it
 *   sqlite/        formats 1 and 2, in one transaction
 *   redis/         format 1, in calls of a script
 *   etcd/          format 1, in transactions under a lock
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
  /** Its ready, delayed and claimed messages, and its dead letters. */
  readonly messages: number
  /** Its ended messages. */
  readonly outcomes: number
}

/** The formats and the queues of an upgrade. */
export interface UpgradePlan {
  /** The number of the old format, and that of the current format. */
  readonly from: number
  readonly to: number
  readonly queues: readonly OldQueue[]
}

/** The result of an upgrade. */
export interface Upgraded extends UpgradePlan {
  /** How many old messages have `~old` after their id now, because another message of their queue had taken the id. */
  readonly renamed: number
}

/** `done` and `total` count the messages and outcomes of all queues. */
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
 * Reports what {@link upgrade} would convert. Changes nothing.
 *
 * Resolves to `undefined` if the store needs no upgrade. Rejects as `upgrade` does.
 */
export function planUpgrade(backend: Backend): Promise<UpgradePlan | undefined> {
  return withOldStore(backend, planOf)
}

/**
 * Converts all queues of a backend that an older release has stored. Stop the old processes first: from now on the store
 * refuses them, so the messages that they work on are delivered again.
 *
 * Resolves to what it has converted, or to `undefined` if the store needs no upgrade. So you can call it at each start.
 *
 * Rejects with `BackendError`, before it changes anything, if a queue or a message has a name that is reserved in this release. Rejects
 * with `BackendUnavailableError` if the store stays unreachable, and with the signal's reason when that aborts.
 * An upgrade that ends early, even because it is killed, loses nothing. Its queue is refused until another upgrade has finished it.
 *
 * @remarks
 * A claimed message that was cancelled ends as cancelled, and one that `take()` had claimed counts as dropped. The outcomes of
 * messages with reserved names are not kept. On Redis, the counts of a second upgrade leave out the messages that the first has converted.
 *
 * A queue with messages of both 0.1.0 and 0.2.0 keeps the settings of 0.2.0. On Redis, two of its messages may have the same id. If
 * both wait with the same payload, key and headers, only one stays. Otherwise the old one gets `~old` after its id. On etcd, the
 * upgrade brings back the newer messages that an old worker has dropped.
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
      // An old process may have added messages after they were counted.
      done = Math.min(total, done + batch.done)
      renamed += batch.renamed
      await onProgress?.({ queue: batch.queue, done, total })
      signal.throwIfAborted()
    }
  }
  await withOldStore(backend, (store) => retry(signal, () => convert(store), RETRIES))
  return first && { ...first, renamed }
}

/** A store that does not answer may have stored the last batch or not. A new run finds out. */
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

/** Loads the code of one backend only, because the others would load their backends. */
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
  // An open driver keeps the store connected.
  const driver = backend.open('', { close: () => driver.close() })
  try {
    return await work(conversion.oldStoreOf(backend as never))
  } finally {
    await driver.close()
  }
}
