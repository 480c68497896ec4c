/**
 * Opens and closes queues, the same way for all backends.
 *
 *   base-backend.ts    which queues are open, and which of them gets a warning
 *   store-driver.ts    the driver for backends whose rules run in this process: all but Redis
 *   tidying.ts         deletes the old outcomes of the queues that no process uses
 *   store-clock.ts     the clocks of memory and etcd, which follow jumps of the wall clock
 *   reply-cache.ts     answers a repeated request with the first reply
 *   hint-board.ts      sends hints to the listeners in this process
 *   sorted-list.ts     keeps messages in an order, in memory
 *   old-format.ts      the error and the warning for a store of an older release
 *   client-package.ts  loads the optional package of a backend
 *   store-url.ts       splits the URL of a store into its parts
 *   tls-files.ts       reads and checks the files for TLS that a URL names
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
    // This driver has no owner, so it does not keep the store connected.
    open: (queue) => this.createDriver(queue),
    isInUse: () => this.#owners.size > 0,
  })
  #closed: Promise<void> | undefined
  /** Stays true during a close, while handlers may finish. */
  #takesQueues = true

  protected abstract createDriver(queue: string): QueueDriver & TidiedDriver
  /** The hints of a queue. The backend listens to its store while there is a subscriber. */
  abstract hintsOf(queue: string, driver: BaseDriver): Observable<Hint>
  /** With `isFresh`, no cache may be used. */
  protected abstract queueNames(isFresh?: boolean): Promise<Iterable<string>>
  protected readSpace?(): Promise<StoreSpace | undefined>
  /** Called when the last queue has closed. The next queue connects again, unless the backend is closed. */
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

  /** A driver calls this with each settlement. */
  tidyIfDue(): void {
    this.#tidying.beginIfDue()
  }

  /** An open driver keeps the store connected until the read has ended. */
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
   * Warns once in the life of the backend. The oldest open queue object takes the warning, or the process if none is open.
   * With `queue`, only an object of that queue takes it.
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

  /** Tells the objects of some queues that their calls wait for a store at work, and not for a silent one. */
  reportProgress(queues: ReadonlySet<string>): void {
    for (const [driver, owner] of this.#owners)
      if (queues.has((driver as unknown as BaseDriver).queue)) owner.onProgress?.()
  }

  closedError(): ClosedError {
    return new ClosedError(`the ${this.name} backend`)
  }

  /** Closes the owners of all queues first, because they need the store to release their claims. */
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

  /** Closes the driver. Its claims stay until their leases end. */
  async close(): Promise<void> {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#closed.next()
    await this.backend.release(this as unknown as QueueDriver)
  }

  /** Throws if the store does not take a batch in one operation. Returns its size in bytes. */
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

  /** The error for a request after the close. `undefined` while the driver is open. */
  protected closedError(): ClosedError | undefined {
    if (!this.backend.isOpen) return this.backend.closedError()
    return this.#isOpen ? undefined : new ClosedError(`queue ${describeValue(this.queue)}`)
  }
}
