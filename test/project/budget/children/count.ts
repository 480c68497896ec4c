/** Runs one load of the benches under one meter, and prints the figures of one operation. */
import { Session } from 'node:inspector/promises'
import { GCProfiler, promiseHooks } from 'node:v8'
import { promotedBytes } from '../../../../bench/support/old-generation.ts'
import { type Build, messages, type Round, type Sink } from '../../../../bench/support/release/loads.ts'
import { rows } from '../../../../bench/support/release/rows.ts'
import { waitingHandlers } from '../waiting-handlers.ts'

const LANES = 8
const LOADS = {
  message: (sink: Sink) => messages(sink, sink === 'runWorker'),
  row: rows,
  waiting: () => waitingHandlers,
}

const [meter, load, sink] = process.argv.slice(2) as ['counts' | 'heap', keyof typeof LOADS, Sink]

// Time stands still. Otherwise a busy machine would renew more leases, and yield to the event loop more often.
performance.now = () => 0.5
Date.now = () => 1e12
const { setTimeout } = globalThis
Object.assign(globalThis, { setTimeout: () => setTimeout(() => {}, 2 ** 30).unref() })

async function prepare(count: number): Promise<Round> {
  const millrace = await import('millrace')
  const backend = (await import('millrace/memory')).memoryBackend()
  const build = { millrace, backend, queue: new millrace.Queue('budget', { backend }) } as Build
  const round = await LOADS[load](sink)(build, LANES, count)
  await round.prepare?.()
  return round
}

/** V8 also counts a call when a function goes on after an `await`. Node's own functions do not count. */
async function countCalls(count: number): Promise<object> {
  const session = new Session()
  session.connect()
  await session.post('Profiler.enable')
  await session.post('Profiler.startPreciseCoverage', { callCount: true })
  const round = await prepare(count)
  await session.post('Profiler.takePreciseCoverage')
  let promises = 0
  const stop = promiseHooks.onInit(() => {
    promises += 1
  })
  await round.run()
  stop()
  const { result } = await session.post('Profiler.takePreciseCoverage')
  const functions = result.flatMap(({ url, functions }) => (url.includes('/millrace-chunk-') ? functions : []))
  const calls = functions.reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0)
  return { calls: calls / count, promises: promises / count }
}

/** Measures a second round, because the code that V8 compiles in the first goes to the old generation too. */
async function weighHeap(count: number): Promise<object> {
  const round = await prepare(count)
  await round.run()
  await round.prepare?.()
  // Two collections promote the messages that wait in the queue.
  globalThis.gc?.({ type: 'minor' })
  globalThis.gc?.({ type: 'minor' })
  const profiler = new GCProfiler()
  profiler.start()
  await round.run()
  return { promotedBytes: promotedBytes(profiler.stop().statistics) / count }
}

console.log(JSON.stringify(await (meter === 'counts' ? countCalls(5_000) : weighHeap(20_000))))
