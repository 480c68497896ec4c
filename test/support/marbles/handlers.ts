import type { Delivery } from 'millrace'
import type { TestQueue } from 'millrace/testing'
import { delay, firstValueFrom, mergeMap, type Observable, of, throwError, timer } from 'rxjs'

export async function frames(count: number): Promise<void> {
  await firstValueFrom(timer(count))
}

/** A handler that takes so many frames and returns the id. */
export function takes(count: number): (delivery: Pick<Delivery<unknown>, 'id'>) => Observable<string> {
  return ({ id }) => of(id).pipe(delay(count))
}

/** A handler that takes so many frames and fails. */
export function failsAfter(count: number): (delivery: unknown) => Observable<never> {
  return () => timer(count).pipe(mergeMap(() => throwError(() => new Error('no'))))
}

/** The values of the digits in marbles of `held`. */
export const counts: Readonly<Record<string, number>> = Object.fromEntries(
  Array.from({ length: 10 }, (_, count) => [String(count), count]),
)

/** Makes the engine treat the backend of a queue as it treats Redis. */
export function pipelined<T>(queue: TestQueue<T>): TestQueue<T> {
  Object.assign(queue.backend, { features: { ...queue.backend.features, ordered: true, pipelined: true } })
  return queue
}

/** Claims the first messages and lets their leases end, as a process does that is killed. */
export async function crash(queue: TestQueue<string>, max: number, times = 2): Promise<void> {
  const driver = queue.backend.open(queue.name, { close: async () => {} })
  for (let seq = 1; seq <= times; seq += 1) {
    await frames(1)
    const token = { session: 'killed', seq, floor: seq }
    await driver.claim({ token, max, leaseMs: 10, take: false, consumer: 'killed' })
    await frames(10)
  }
}

/** A handler of `count` frames that fails the first time it sees a message. */
export function failsOnce(count: number) {
  const seen = new Set<string>()
  return (delivery: { readonly id: string }) => {
    if (seen.has(delivery.id)) return takes(count)(delivery)
    seen.add(delivery.id)
    return failsAfter(count)(delivery)
  }
}
