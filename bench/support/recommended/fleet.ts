/** The worker processes of one contender. They keep their queue through all rounds, and each round begins with the same backlog. */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import type { Contender, Sample } from '../scenario.js'
import { scaled } from '../trial.js'
import { sum } from '../workflows/flows.js'
import type { Entrant } from './entrants.js'
import type { Place, Store } from './stores.js'
import type { Verbs } from './worker-process.js'

/** `ms` is the time for which a handler waits. */
export type Load = Readonly<Record<'keys' | 'lanes' | 'ms' | 'workers', number>>

const WINDOW_MS = scaled(1_500)
/** While a process awaits its turn, V8 would discard its optimised code. A busy worker keeps that code. */
const STAY_WARM = ['--retain-maps-for-n-gc=1000', '--no-memory-reducer', '--no-flush-bytecode']

let queues = 0

function startWorker(name: string): ChildProcess {
  const child = fork(new URL('worker-process.ts', import.meta.url), { execArgv: [...process.execArgv, ...STAY_WARM] })
  return child.on('exit', (code) => {
    if (code !== 0) throw new Error(`a worker of ${name} has failed`)
  })
}

async function ask<V extends keyof Verbs>(
  child: ChildProcess,
  verb: V,
  ...args: Parameters<Verbs[V]>
): Promise<Awaited<ReturnType<Verbs[V]>>> {
  child.send([verb, args])
  return (await once(child, 'message'))[0].result
}

export function contender(entrant: Entrant, store: Store, { keys, lanes, ms, workers }: Load): Contender {
  const skipped = 3 * (lanes + (entrant.millrace?.prefetch ?? 0))
  const most = Math.ceil(Math.min(scaled(store.backlog) / workers, (lanes * WINDOW_MS) / ms))
  let children: ChildProcess[] = []
  let place: Place | undefined
  // Each key keeps a message to the end, and no lane runs dry while a worker stops.
  let missing = keys + workers * (most + 3 * skipped)

  async function run(): Promise<Sample> {
    const fillBeganAt = performance.now()
    await ask(children[0] as ChildProcess, 'fill', missing, keys)
    const amounts: Record<string, number> = { 'enqueued/s': (1_000 * missing) / (performance.now() - fillBeganAt) }
    await place?.tidy?.()
    const serverUs = (await store.serverCpuUs?.()) ?? 0
    const round = { lanes, ms, skipped, most, windowMs: WINDOW_MS }
    const results = await Promise.all(children.map((child) => ask(child, 'work', round)))
    missing = sum(results.map(({ handled }) => handled))
    if (store.serverCpuUs) amounts['server CPU µs per message'] = ((await store.serverCpuUs()) - serverUs) / missing
    return {
      operations: sum(results.map(({ first, last }) => last.handled - first.handled)),
      elapsedMs: Math.max(...results.map(({ last }) => last.at)) - Math.min(...results.map(({ first }) => first.at)),
      cpuUs: sum(results.map(({ first, last }) => last.cpuUs - first.cpuUs)),
      amounts,
    }
  }

  return {
    name: entrant.name,
    async setUp() {
      const queue = `bench_${++queues}`
      place = await store.newPlace(queue)
      children = Array.from({ length: workers }, () => startWorker(entrant.name))
      for (const child of children) await ask(child, 'open', entrant, place.target, queue)
    },
    run,
    async tearDown() {
      for (const child of children) child.disconnect()
      await Promise.all(children.map((child) => once(child, 'exit')))
      await place?.remove?.()
    },
  }
}
