/** The worker processes of one contender. They keep their queue through all rounds. */

import { sum } from '../numbers.ts'
import { Remote } from '../remote.ts'
import type { Contender, Sample } from '../scenario.ts'
import { scaled } from '../trial.ts'
import type { Entrant } from './entrants.ts'
import type { Place, Store } from './stores.ts'
import type { Verbs } from './worker-process.ts'

/** `ms` is the time for which a handler waits. With `isFromStart`, the measurement begins at the worker's first message. */
export type Load = Readonly<Record<'keys' | 'lanes' | 'ms' | 'workers', number>> & { readonly isFromStart?: boolean }

const BUSY = 'share of busy lanes'
const IDLE = 'idle ms of a lane for each job'

const WORKER = new URL('worker-process.ts', import.meta.url)
const WINDOW_MS = scaled(1_500)
/** With larger payloads, a round has fewer messages, and so no more bytes. */
const FULL_ROUND_BYTES = 2_000

let queues = 0

export class Fleet {
  readonly entrant: Entrant
  readonly store: Store
  readonly bytes: number
  #children: Remote<Verbs>[] = []
  #place: Place | undefined
  #backlog = 0

  /** With `bytes`, each payload is a document of that size. */
  constructor(entrant: Entrant, store: Store, bytes = 0) {
    this.entrant = entrant
    this.store = store
    this.bytes = bytes
  }

  async start(workers: number): Promise<void> {
    const queue = `bench_${++queues}`
    this.#place = await this.store.newPlace(queue)
    this.#children = Array.from({ length: workers }, () => new Remote(WORKER, this.entrant.name))
    for (const child of this.#children) await child.ask('open', this.entrant, this.#place.target, queue)
  }

  /** Tops the backlog up, and measures one round. A `share` below 1 shortens the round. */
  async run(
    { keys, lanes, ms, workers, isFromStart }: Load,
    share = 1,
  ): Promise<Sample & Record<'operations' | 'elapsedMs', number>> {
    const { entrant, store } = this
    const skipped = 3 * (lanes + (entrant.millrace?.prefetch ?? 0))
    const messages = scaled(store.backlog * Math.min(1, FULL_ROUND_BYTES / this.bytes))
    const most = Math.ceil(share * Math.min(messages / workers, (lanes * WINDOW_MS) / ms))
    // Each key keeps a message to the end, and no lane runs dry while a worker stops.
    const amounts = await this.#fillTo(keys + workers * (most + 3 * skipped), keys)
    await this.#place?.tidy?.()
    const serverUs = (await store.serverCpuUs?.()) ?? 0
    const round = { lanes, ms, skipped: isFromStart ? 1 : skipped, most, windowMs: share * WINDOW_MS }
    const results = await Promise.all(this.#children.slice(0, workers).map((child) => child.ask('work', round)))
    const handled = sum(results.map((result) => result.handled))
    this.#backlog -= handled
    if (store.serverCpuUs) amounts['server CPU µs per message'] = ((await store.serverCpuUs()) - serverUs) / handled
    const grown = (field: 'handled' | 'cpuUs' | 'busyMs'): number =>
      sum(results.map(({ first, last }) => last[field] - first[field]))
    const elapsedMs =
      Math.max(...results.map(({ last }) => last.at)) - Math.min(...results.map(({ first }) => first.at))
    if (ms > 0) {
      const laneMs = workers * lanes * elapsedMs
      amounts[BUSY] = grown('busyMs') / laneMs
      amounts[IDLE] = (laneMs - grown('busyMs')) / grown('handled')
    }
    return { operations: grown('handled'), elapsedMs, cpuUs: grown('cpuUs'), amounts }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#children.map((child) => child.end()))
    await this.#place?.remove?.()
  }

  async #fillTo(backlog: number, keys: number): Promise<Record<string, number>> {
    const { store } = this
    const missing = backlog - this.#backlog
    if (missing <= 0) return {}
    const serverUs = (await store.serverCpuUs?.()) ?? 0
    const { first, last } = await (this.#children[0] as Remote<Verbs>).ask('fill', missing, keys, this.bytes)
    this.#backlog = backlog
    return {
      'enqueued/s': (1_000 * missing) / (last.at - first.at),
      'CPU µs per enqueue': (last.cpuUs - first.cpuUs) / missing,
      ...(store.serverCpuUs && { 'server CPU µs per enqueue': ((await store.serverCpuUs()) - serverUs) / missing }),
    }
  }
}

/** A fleet that has the same load in all rounds. */
export function contender(entrant: Entrant, store: Store, load: Load, bytes?: number, share?: number): Contender {
  const fleet = new Fleet(entrant, store, bytes)
  return {
    name: entrant.name,
    setUp: () => fleet.start(load.workers),
    run: () => fleet.run(load, share),
    tearDown: () => fleet.stop(),
  }
}
