/** The crawler of the manual on one store: the calls under a shared limit with many keys, beside those under a local limit. */
import { setTimeout } from 'node:timers/promises'
import { type Backend, mergeMap, pipe, Queue, rateLimit, run } from 'millrace'
import { type Call, peakOf } from '../../../test/support/operators/rate-limit/windows.js'
import { spreadOf } from '../statistics.js'
import { isTrial, scaled } from '../trial.js'

export const HOSTS = scaled(1_000)
export const HOST_RATE = { limit: 2, perMs: 1_000 }
export const LANES = 32
export const KEYS_GOAL = 0.8
const ROUNDS = isTrial ? 1 : 3
const WARM_UP_MS = scaled(2_000)
const PHASE_MS = scaled(5_000)

interface Crawl {
  readonly perSecond: number
  /** The most calls of one host in a window. */
  readonly peak: number
}

async function crawl(backend: Backend, name: string, callMs: number, isShared: boolean): Promise<Crawl> {
  const pages = new Queue<number>(name, { backend })
  const hosts = Array.from({ length: HOSTS }, (): Call[] => [])
  const windows = Math.ceil((WARM_UP_MS + PHASE_MS) / HOST_RATE.perMs) + 1
  for (let n = 0; n < windows * HOST_RATE.limit; n++) await pages.enqueueAll(hosts.map((_, payload) => ({ payload })))
  const from = performance.now() + WARM_UP_MS
  await run(
    pipe(
      pages.source(),
      rateLimit({ ...HOST_RATE, ...(isShared && { name, backend }), by: ({ payload }) => payload }),
      mergeMap(async ({ payload }) => {
        hosts[payload]?.push({ at: performance.now() })
        await setTimeout(callMs)
      }, LANES),
    ),
    { signal: AbortSignal.timeout(WARM_UP_MS + PHASE_MS) },
  )
  await pages.close()
  const calls = hosts.flat().filter(({ at }) => at >= from && at < from + PHASE_MS).length
  return {
    perSecond: (1_000 * calls) / PHASE_MS,
    peak: Math.max(...hosts.map((host) => peakOf(host, HOST_RATE.perMs))),
  }
}

/** The two limits take turns, so both meet the same load of the machine. Returns a row of medians. */
export async function compareCrawls(backend: Backend, callMs: number): Promise<string[]> {
  const rounds: { readonly local: Crawl; readonly shared: Crawl }[] = []
  for (let round = 0; round < ROUNDS; round++) {
    const local = await crawl(backend, `local ${callMs} ${round}`, callMs, false)
    rounds.push({ local, shared: await crawl(backend, `shared ${callMs} ${round}`, callMs, true) })
  }
  const rates = (['local', 'shared'] as const).map(
    (kind) => spreadOf(rounds.map((round) => round[kind].perSecond)).median,
  )
  // A trial may be too short for any call.
  const ratio = spreadOf(rounds.map(({ local, shared }) => shared.perSecond / (local.perSecond || 1))).median
  const peak = Math.max(...rounds.map(({ shared }) => shared.peak))
  const isMet = ratio >= KEYS_GOAL && peak <= HOST_RATE.limit
  return [
    `${callMs} ms`,
    ...rates.map((rate) => rate.toFixed(0)),
    ratio.toFixed(2),
    `${peak}`,
    isMet ? 'met' : 'missed',
  ]
}
