/**
 * Runs a worker through a stop, an outage that makes dead letters, a requeue of those, and a second stop. A worker that ends is
 * started again. No stop lies between the outage and the requeue, so a worker meets its own dead letters again.
 */
import type { Delivery } from 'millrace'
import type { MarbleHelpers } from 'millrace/testing'
import { wait } from '../../../support/pipelines.ts'

const CALL_MS = 10
const RESTART_MS = 200
const OUTAGE_MS = 10_000
const CALLS_BEFORE_OUTAGE = 4

const countOpen = ({ ready, delayed, claimed }) => ready + delayed + claimed

export type Week = ReturnType<typeof badWeek>

export function badWeek({ testQueue }: MarbleHelpers, queueOptions: object = {}) {
  const queue = testQueue<unknown>('', undefined, { maxDeliveries: 2, onWarning() {}, ...queueOptions })
  const effects = new Set<unknown>()
  const seen = { stops: 0, failedCalls: 0 }
  let worker = new AbortController()
  let state: 'before' | 'down' | 'after' | 'over' = 'before'
  let calls = 0
  let stopsAtCall = 2

  /** The service, for code that does not await it. */
  function write(...values: unknown[]): void {
    calls += 1
    if (calls === stopsAtCall) {
      seen.stops += 1
      worker.abort()
      throw new Error('the stop has closed the connection')
    }
    if (state === 'before' && calls > CALLS_BEFORE_OUTAGE) state = 'down'
    if (state === 'down') throw new Error(`the service has failed ${++seen.failedCalls} times`)
    for (const value of values) effects.add(value)
  }

  const call = (...values: unknown[]) => wait(CALL_MS).then(() => write(...values))

  // Also stops the code that takes no signal.
  const sourceOf = queue.source.bind(queue)
  queue.source = (options) => {
    const source = sourceOf(options)
    worker.signal.addEventListener('abort', () => void source.stop())
    return source
  }

  /** `requeue` brings the dead letters back, and fulfils with their number. */
  async function play(work: (signal: AbortSignal) => Promise<unknown>, requeue: () => Promise<number>) {
    const errors = new Set<string>()
    const working = (async () => {
      for (; state !== 'over'; await wait(RESTART_MS)) {
        worker = new AbortController()
        await work(worker.signal).catch((error) => errors.add(error.name))
        worker.abort()
      }
    })()
    await wait(OUTAGE_MS)
    state = 'after'
    stopsAtCall = calls + 2
    const requeued = await requeue()
    for (let seconds = 0; seconds < 60 && countOpen(await queue.stats()) > 0; seconds += 1) await wait(1_000)
    state = 'over'
    worker.abort()
    await working
    return { ...seen, requeued, errors: [...errors] }
  }

  return {
    queue,
    effects,
    write,
    call,
    play,
    /** A handler that calls the service with the payloads of a delivery or a batch. */
    handler: (value: Delivery<unknown> | Delivery<unknown>[]) => call(...[value].flat().map(({ payload }) => payload)),
  }
}
