/** A monitor whose time a test moves, and queues that a test changes through their drivers. */
import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { type SchedulerLike, VirtualTimeScheduler } from 'rxjs'
import { onTestFinished } from 'vitest'
import type { Claim, NewMessage, SharedSettings } from '../../../../src/contract/driver/driver.ts'
import type { QueueSummary } from '../../../../src/http/dashboard/answers.ts'
import { Monitor } from '../../../../src/http/dashboard/monitor/monitor.ts'
import { DriverClient } from '../../driver-client.ts'
import { message } from '../../sources/memory/harness.ts'
import { tick } from '../../wait.ts'

export const MINUTE_MS = 60_000
export const HOUR_MS = 3_600_000

/** Names of queues that could break the text of the metrics. */
export const ODD_NAMES = [
  'a"} 1\nmillrace_store_up{x="',
  'back\\slash',
  '\u001b[2J\0',
  '__proto__',
  'ü,state:ready',
  '(ephemeral)',
]

let ids = 0

class Worker extends DriverClient {
  async add(count: number, fields: Partial<NewMessage> = {}): Promise<void> {
    const batch = Array.from({ length: count }, () => message({ id: `m${ids++}`, ...fields }))
    await this.driver.enqueue(batch, this.token())
  }

  hold(count: number): Promise<readonly Claim[]> {
    return this.claim(count, { leaseMs: HOUR_MS })
  }

  async ack(claims: readonly Claim[]): Promise<void> {
    await this.driver.settle(
      claims.map(({ id, token }) => ({ kind: 'ack', id, token })),
      this.token(),
    )
  }

  async finish(count: number): Promise<void> {
    await this.ack(await this.hold(count))
  }

  async kill(reason: string): Promise<void> {
    const { id, token } = await this.one()
    await this.driver.settle([{ kind: 'dead-letter', id, token, reason }], this.token())
  }
}

/** Watches a store. Only the monitor's own calls pass `backend`, so a test can count them and let them fail. */
function watch(store: Backend, scheduler: SchedulerLike) {
  const faulty = faultyBackend(store)
  const lists = { count: 0 }
  const open = new Set<string>()
  const backend = {
    ...faulty,
    scheduler,
    queues: () => {
      lists.count += 1
      return store.queues()
    },
    open: (name: string, owner: Parameters<Backend['open']>[1]) => {
      const driver = faulty.open(name, owner)
      open.add(name)
      return { ...driver, close: () => driver.close().finally(() => open.delete(name)) }
    },
  }
  const monitor = new Monitor(backend)
  onTestFinished(() => store.close())
  const make = async (name: string, settings: Partial<SharedSettings> = {}) => {
    const worker = new Worker(store, name)
    await worker.driver.settings({ codec: 'json', ...settings })
    return worker
  }
  const names = async () => (await monitor.overview()).queues.map(({ name }) => name)
  const summaryOf = async (queue: string) => {
    const summary = (await monitor.overview()).queues.find(({ name }) => name === queue)
    return summary as Extract<QueueSummary, { stats: unknown }>
  }
  const codesOf = async (queue: string) => (await summaryOf(queue)).findings.map(({ code }) => code)
  const countOf = (verb: string) => backend.calls.filter((each) => each === verb).length
  return { store, backend, monitor, lists, open, make, names, summaryOf, codesOf, countOf }
}

/** Watches a real store. The monitor's clock runs ahead, so that no test waits for the next poll. */
export function watchAhead(store: Backend, schedule: SchedulerLike['schedule']) {
  let aheadMs = 0
  const rig = watch(store, { now: () => Date.now() + aheadMs, schedule })
  const nextPoll = () => {
    aheadMs += 6_000
    return rig.monitor.overview()
  }
  return { ...rig, nextPoll }
}

/** Watches a store in memory, in virtual time. */
export function watchMemory() {
  const scheduler = new VirtualTimeScheduler()
  scheduler.frame = Date.UTC(2030, 0, 1)
  const pass = (ms: number) => {
    scheduler.maxFrames = scheduler.frame + ms
    scheduler.flush()
    scheduler.frame = scheduler.maxFrames
  }
  /** Lets time pass until the promise has settled. */
  const awaiting = async <T>(promise: Promise<T>): Promise<T> => {
    let isSettled = false
    const settle = () => {
      isSettled = true
    }
    promise.then(settle, settle)
    for (await tick(); !isSettled; await tick()) pass(100)
    return promise
  }
  return { ...watch(memoryBackend({ scheduler }), scheduler), scheduler, pass, awaiting }
}
