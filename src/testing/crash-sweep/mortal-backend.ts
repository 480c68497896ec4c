/**
 * Wraps the shared store for one simulated worker process of `crashSweep` (`worker.ts`). Once that process has crashed,
 * the wrapper sends no more calls, and delivers no responses, notifications or timers, so the worker's code simply
 * freezes.
 */
import { filter, type SchedulerAction, type SchedulerLike } from 'rxjs'
import type { Backend } from '../../contract/driver/driver.ts'
import { type Call, wrappedDriver } from '../faulty-backend.ts'

export function never(): Promise<never> {
  return new Promise(() => {})
}

/**
 * `onCall` runs before each store call, and the function that it returns runs when the store has responded. Either may
 * crash the process.
 */
export function mortalBackend(store: Backend, isAlive: () => boolean, onCall: () => () => void): Backend {
  const time = store.scheduler as SchedulerLike
  const call: Call = async (_verb, run) => {
    if (!isAlive()) return never()
    const onAnswer = onCall()
    if (!isAlive()) return never()
    return run().finally(() => {
      if (isAlive()) onAnswer()
      return isAlive() ? undefined : never()
    })
  }
  return {
    name: store.name,
    features: store.features,
    scheduler: {
      now: () => time.now(),
      schedule<T>(work: (this: SchedulerAction<T>, state?: T) => void, delayMs?: number, state?: T) {
        function workIfAlive(this: SchedulerAction<T>, present?: T): void {
          if (isAlive()) work.call(this, present)
        }
        return time.schedule(workIfAlive, delayMs, state)
      },
    },
    open(queue, owner) {
      const driver = store.open(queue, owner)
      return { ...wrappedDriver(driver, call), arrivals: () => driver.arrivals().pipe(filter(isAlive)) }
    },
    queues: () => store.queues(),
    close: () => store.close(),
  }
}
