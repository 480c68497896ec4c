/**
 * A backend as one process sees it. After the death of the process no call leaves, and no answer, hint or timer arrives.
 */
import { filter, type SchedulerAction, type SchedulerLike } from 'rxjs'
import type { Backend } from '../../contract/driver/driver.ts'
import { type Call, wrappedDriver } from '../faulty-backend.ts'

export function never(): Promise<never> {
  return new Promise(() => {})
}

/** `onCall` may kill the process, and so may the function that it returns, which runs when the store has answered. */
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
