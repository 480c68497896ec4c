/**
 * The public entry point of the memory backend, whose queues exist only in this process. `backend.ts` has the
 * implementation.
 */
import type { SchedulerLike } from 'rxjs'
import type { Backend } from '../../contract/driver/driver.ts'
import { defaultScheduler } from '../../contract/runtime/default-scheduler.ts'
import { checkOptions, has } from '../../contract/validation/check-options.ts'
import { MemoryBackend } from './backend.ts'

/** Options of {@link memoryBackend}. */
export interface MemoryBackendOptions {
  /**
   * The RxJS scheduler that provides the clock and all timers of this backend. Default: real time, or virtual time if
   * the backend is created inside `marbles`.
   */
  readonly scheduler?: SchedulerLike
}

/**
 * Creates a backend that keeps its queues in the memory of this process. `Queue` objects with the same name and backend
 * share the same messages.
 *
 * Messages are kept until the backend is closed, even while no queue is open. The backend does not keep the process
 * alive.
 *
 * If the system clock jumps forward, as after the host was suspended, the jump counts towards delays, but does not
 * expire leases. A backward jump is ignored.
 *
 * Throws `InvalidOptionError` for an unknown or invalid option.
 *
 * @example
 * const backend = memoryBackend()
 * await using orders = new Queue<Order>('orders', { backend })
 */
export function memoryBackend(options: MemoryBackendOptions = {}): Backend & AsyncDisposable {
  checkOptions(options, 'memoryBackend', { scheduler: has('an RxJS scheduler', 'now', 'schedule') })
  return new MemoryBackend(options.scheduler ?? defaultScheduler())
}
