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
/** The most bytes of a round with large payloads. */
const BACKLOG_BYTES = 20_000_000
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

/** With `bytes`, each payload is a document of that size. */
export function contender(entrant: Entrant, store: Store, { keys, lanes, ms, workers }: Load, bytes = 0): Contender {
  const backlog = scaled(Math.min(store.backlog, BACKLOG_BYTES / bytes))
  const skipped = 3 * (lanes + (entrant.millrace?.prefetch ?? 0))
  const most = Math.ceil(Math.min(backlog / workers, (lanes * WINDOW_MS) / ms))
  let children: ChildProcess[] = []
  let place: Place | undefined
  // Each key keeps a message to the end, and no lane runs dry while a worker stops.
  let missing = keys + workers * (most + 3 * skipped)

  async function fill(): Promise<Record<string, number>> {
    const serverUs = (await store.serverCpuUs?.()) ?? 0
    const { first, last } = await ask(children[0] as ChildProcess, 'fill', missing, keys, bytes)
    return {
      'enqueued/s': (1_000 * missing) / (last.at - first.at),
      'CPU µs per enqueue': (last.cpuUs - first.cpuUs) / missing,
      ...(store.serverCpuUs && { 'server CPU µs per enqueue': ((await store.serverCpuUs()) - serverUs) / missing }),
    }
  }

  async function run(): Promise<Sample> {
    const amounts = await fill()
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
