/**
 * A consumer that dies: from some call on, none of its requests reaches the store.
 */
import type { Delivery } from '../src/contract/api/delivery.ts'
import type { QueueOptions } from '../src/contract/api/queue.ts'
import type { QueueStats } from '../src/contract/driver/driver.ts'
import type { Queue } from '../src/queue.ts'
import type { Fault, FaultyBackend } from '../src/testing/faulty-backend.ts'
import type { Bench, WaitingBench } from './kit.ts'
import { nextNow } from './steps.ts'
import { until } from './wait.ts'

/** A client of a queue that a test can kill. */
export interface Doomed<T> {
  readonly queue: Queue<T>
  readonly client: FaultyBackend
  /** Kills the client before its next call, or before or after the named call. Later requests do not reach the store. */
  kill(at?: { readonly call: number; readonly when: 'before' | 'after' }): void
  /** The client was not dead, but cut off: its requests reach the store now. */
  revive(): void
}

const FOREVER = Number.POSITIVE_INFINITY

/** Makes another client of a queue, which the test can kill. */
export async function doomed<T>(
  bench: Bench,
  queue: Queue<T>,
  options: Partial<QueueOptions<T>> = {},
): Promise<Doomed<T>> {
  const client = await bench.client()
  const faults: ReturnType<FaultyBackend['inject']>[] = []
  const inject = (fault: Omit<Fault, 'verb'>) => faults.push(client.inject({ verb: '*', ...fault }))
  return {
    client,
    queue: await bench.peer(queue, { ...options, backend: client }),
    kill: ({ call, when } = { call: 1, when: 'before' }) => {
      if (when === 'after') inject({ kind: 'hold-reply', nth: call })
      inject({ kind: 'hold-request', nth: when === 'after' ? call + 1 : call, times: FOREVER })
    },
    revive: () => {
      for (const fault of faults.splice(0)) {
        fault.remove()
        fault.release()
      }
    },
  }
}

/** Claims the next message under a short lease, through a client that then dies. Runs `meanwhile` before the lease ends. */
export async function crashOnce<T>(
  bench: WaitingBench,
  queue: Queue<T>,
  meanwhile?: () => Promise<void>,
): Promise<Delivery<T>> {
  const dying = await doomed(bench, queue, { leaseMs: bench.shortLeaseMs })
  return whileLeased(bench, dying.queue, async () => {
    const delivery = await nextNow(dying.queue)
    dying.kill()
    await meanwhile?.()
    return delivery
  })
}

/** Runs steps that claim under a short lease, and need it to last. Connects first, because that can take long. */
export async function whileLeased<T, R>(bench: WaitingBench, queue: Queue<T>, steps: () => Promise<R>): Promise<R> {
  await queue.size()
  return bench.briefly(steps, bench.shortLeaseMs)
}

/** Drops the renewals of a client, and nothing else. So its leases end while it goes on. */
export function stopRenewing(client: FaultyBackend): void {
  client.inject({ verb: 'renew', kind: 'drop-request', times: FOREVER })
}

/** Sweeps as a live consumer would, until the counts fulfil the condition. */
export async function sweptUntil<T>(
  bench: Bench,
  queue: Queue<T>,
  what: string,
  holds: (stats: QueueStats) => boolean,
): Promise<void> {
  const driver = bench.backend.open(queue.name, { close: () => Promise.resolve() })
  try {
    await until(what, async () => {
      await driver.sweep(1_000)
      return holds(await queue.stats())
    })
  } finally {
    await driver.close()
  }
}
