/**
 * The base classes of all five backends and their drivers. `BaseBackend` tracks the open queues, disconnects when the
 * last one closes, and delivers warnings. `BaseDriver` is the common part of the driver for one queue.
 *
 * The other files of this folder are also shared by the backends:
 *
 *   store-driver.ts    the driver for backends that run the queue logic in this process (all except Redis)
 *   tidying.ts         deletes expired data in queues that no process uses
 *   store-clock.ts     the clocks of the memory and etcd backends, which follow jumps of the wall clock
 *   reply-cache.ts     makes retried requests idempotent, by returning the first reply
 *   hint-board.ts      wakes the consumers in this process when a queue changes
 *   sorted-list.ts     a sorted in-memory list
 *   old-format.ts      the error and the warning for data that an older release has written
 *   client-package.ts  loads the optional client package of a backend
 *   store-url.ts       parses the URL of a store
 *   tls-files.ts       reads and validates the TLS files that a URL names
 */

import { type Observable, Subject, takeUntil, throwError } from 'rxjs'
import type {
  Backend,
  BackendOwner,
  DriverFeatures,
  Hint,
  NewMessage,
  QueueDriver,
} from '../../contract/driver/driver.ts'
import type { StoreSpace } from '../../contract/driver/space.ts'
import { ClosedError, describeValue, LimitError } from '../../contract/errors/errors.ts'
import type { WarningCode } from '../../contract/monitoring/warning-codes.ts'
import { isTopic } from '../../contract/reserved/names.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import { printAs } from '../../contract/text/printing.ts'
import { warningText } from '../../contract/text/safe-text.ts'
import { type TidiedDriver, Tidying } from './tidying.ts'

export abstract class BaseBackend implements Backend {
  abstract readonly name: string
  abstract readonly features: DriverFeatures
  isOpen = true
  readonly #owners = new Map<QueueDriver, BackendOwner>()
  readonly #warned = new Set<string>()
  readonly #tidying = new Tidying({
    queueNames: () => this.queues(),
    // Bypass `open()`, so that this driver is not registered and does not keep the store connected.
    open: (queue) => this.createDriver(queue),
    isInUse: () => this.#owners.size > 0,
  })
  #closed: Promise<void> | undefined
  /**
   * Whether `open()` returns a usable driver. It stays `true` in the first phase of `close()`, because handlers that
   * are still finishing may open queues.
   */
  #takesQueues = true

  protected abstract createDriver(queue: string): QueueDriver & TidiedDriver
  /**
   * Returns an Observable of notifications that a queue has changed in the store, which wake its waiting consumers. The
   * backend listens to its store while the Observable has a subscriber, and may keep listening for a few seconds
   * afterwards.
   */
  abstract hintsOf(queue: string, driver: BaseDriver): Observable<Hint>
  /** Lists the names of the stored queues. With `isFresh`, it must bypass any cache. */
  protected abstract queueNames(isFresh?: boolean): Promise<Iterable<string>>
  protected readSpace?(): Promise<StoreSpace | undefined>
  /**
   * Closes the connection to the store. It is called when the last open queue has closed. If a queue is opened later,
   * the backend connects again, unless the backend itself was closed.
   */
  protected abstract disconnect(): Promise<void>

  open(queue: string, owner: BackendOwner): QueueDriver {
    const driver = this.createDriver(queue)
    if (this.#takesQueues) this.#owners.set(driver, owner)
    else void driver.close()
    return driver
  }

  async queues(): Promise<readonly string[]> {
    const names = await this.#whileConnected(() => this.queueNames())
    return [...names].filter((name) => !isTopic(name)).sort()
  }

  async exportNames(): Promise<readonly string[]> {
    return [...(await this.#whileConnected(() => this.queueNames(true)))].sort()
  }

  space(): Promise<StoreSpace | undefined> {
    return this.#whileConnected(async () => this.readSpace?.())
  }

  /**
   * Starts a background clean-up of the expired data in all queues of the store, if one is due. Drivers call this
   * whenever they ack or otherwise settle messages.
   */
  tidyIfDue(): void {
    this.#tidying.beginIfDue()
  }

  /** Runs `read` while a temporary driver is open, which keeps the store connected until the read has finished. */
  async #whileConnected<T>(read: () => Promise<T>): Promise<T> {
    if (this.#closed !== undefined) throw this.closedError()
    const driver = this.open('', { close: () => driver.close() })
    try {
      return await read()
    } finally {
      await driver.close()
    }
  }

  /**
   * Emits a warning. The backend emits the same text at most once. The warning goes to the `onWarning` of the oldest
   * open `Queue` object, or to `process.emitWarning` if no `Queue` object accepts it. If the argument `queue` is given,
   * only the `Queue` objects with that name are considered.
   */
  warn(code: WarningCode, message: string, queue?: string): void {
    const text = queue === undefined ? message : `queue ${describeValue(queue)}: ${message}`
    if (this.#warned.has(text)) return
    this.#warned.add(text)
    for (const [driver, owner] of this.#owners) {
      const mayTake = queue === undefined || queue === (driver as unknown as BaseDriver).queue
      if (mayTake && owner.warn?.(code, message)) return
    }
    process.emitWarning(warningText(text), { type: 'MillraceWarning', code })
  }

  /**
   * Tells the open `Queue` objects with these names that the store is busy but still responding. Their waiting calls
   * then do not time out as if the store were down.
   */
  reportProgress(queues: ReadonlySet<string>): void {
    for (const [driver, owner] of this.#owners)
      if (queues.has((driver as unknown as BaseDriver).queue)) owner.onProgress?.()
  }

  closedError(): ClosedError {
    return new ClosedError(`the ${this.name} backend`)
  }

  /**
   * Closes the backend. The queue objects are closed before the connection, because they need the store to release
   * their claims.
   */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async release(driver: QueueDriver): Promise<void> {
    this.#owners.delete(driver)
    if (this.#owners.size === 0) await this.disconnect()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  async #close(): Promise<void> {
    const closeAll = (owners: BackendOwner[]) => Promise.allSettled(owners.map(async (owner) => owner.close()))
    const first = new Set(this.#owners.values())
    this.#takesQueues = first.size > 0
    await closeAll([...first])
    this.#takesQueues = false
    await closeAll([...this.#owners.values()].filter((owner) => !first.has(owner)))
    await Promise.all([...this.#owners.keys()].map((driver) => driver.close()))
    this.isOpen = false
    await this.disconnect()
  }
}

printAs<Backend>(BaseBackend, 'Backend', ({ name, server }) => ({ name, server }))

/** The part of a driver that is the same for all stores. */
export abstract class BaseDriver {
  readonly queue: string
  readonly backend: BaseBackend
  readonly #closed = new Subject<void>()
  #isOpen = true

  constructor(queue: string, backend: BaseBackend) {
    this.queue = queue
    this.backend = backend
  }

  arrivals(): Observable<Hint> {
    const error = this.closedError()
    return error ? throwError(() => error) : this.backend.hintsOf(this.queue, this).pipe(takeUntil(this.#closed))
  }

  /** Closes the driver. Any claims that it still has remain in the store until their leases expire. */
  async close(): Promise<void> {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#closed.next()
    await this.backend.release(this as unknown as QueueDriver)
  }

  /** Throws `LimitError` if a batch is too large for one operation of the store. Returns the batch's size in bytes. */
  protected checkBatch(batch: readonly NewMessage[]): number {
    const { maxBatch, maxBatchBytes } = this.backend.features
    const bytes = batch.reduce((sum, message) => sum + sizeOf(message), 0)
    if (batch.length > maxBatch) throw new LimitError('maxBatch', maxBatch, batch.length)
    if (bytes > maxBatchBytes) throw new LimitError('maxBatchBytes', maxBatchBytes, bytes)
    return bytes
  }

  protected checkOpen(): void {
    const error = this.closedError()
    if (error) throw error
  }

  /**
   * The error with which requests reject after the driver or its backend has been closed. `undefined` while both are
   * open.
   */
  protected closedError(): ClosedError | undefined {
    if (!this.backend.isOpen) return this.backend.closedError()
    return this.#isOpen ? undefined : new ClosedError(`queue ${describeValue(this.queue)}`)
  }
}
