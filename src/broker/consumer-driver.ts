/**
 * The verbs that a consumer needs. The driver of a broker has no others.
 */
import type { QueueDriver } from '../contract/driver/driver.ts'
import { UnsupportedError } from '../contract/errors/errors.ts'

export type ConsumerDriver = Pick<
  QueueDriver,
  'settings' | 'claim' | 'settle' | 'renew' | 'sweep' | 'arrivals' | 'leave' | 'foreseeRetry'
>

/** Adds the verbs that only a `Queue` calls. They reject with an `UnsupportedError`. */
export function toQueueDriver(driver: ConsumerDriver): QueueDriver {
  const refuse = (verb: keyof QueueDriver) => (): Promise<never> => Promise.reject(new UnsupportedError('broker', verb))
  return Object.assign(driver, {
    configure: refuse('configure'),
    enqueue: refuse('enqueue'),
    stats: refuse('stats'),
    list: refuse('list'),
    deadLetters: refuse('deadLetters'),
    requeueDead: refuse('requeueDead'),
    purgeDead: refuse('purgeDead'),
    purge: refuse('purge'),
    pause: refuse('pause'),
    resume: refuse('resume'),
    cancel: refuse('cancel'),
    outcome: refuse('outcome'),
    explain: refuse('explain'),
    close: async (): Promise<void> => {},
  })
}
