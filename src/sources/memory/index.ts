/**
 * The memory backend: queues that live as long as the backend object, in this process.
 */
import type { SchedulerLike } from 'rxjs'
import type { Backend } from '../../contract/driver/driver.ts'
import { defaultScheduler } from '../../contract/runtime/default-scheduler.ts'
import { checkOptions, has } from '../../contract/validation/check-options.ts'
import { MemoryBackend } from './backend.ts'

/** Options of {@link memoryBackend}. */
export interface MemoryBackendOptions {
  /** Runs the clock and all timers of this backend. Default: real time, or virtual time if it is created within `marbles`. */
  readonly scheduler?: SchedulerLike
}

/**
 * A backend that keeps its queues in memory. Two queues opened here under one name are one queue.
 *
 * Messages live as long as the backend object, also while no queue is open. Closing the backend drops them. The
 * backend does not keep the process alive. If the wall clock jumps forward, as after a sleep of the host, delays count the jump as
 * time that has passed, but leases do not. The backend ignores a jump back.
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
