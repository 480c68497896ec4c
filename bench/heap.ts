// Growth of the heap: a million messages, a million parts of one message, a million waits on one signal, many cancelled sources.
// Also the peak of the heap while routed dead letters go back.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { batch, drain, flatMapPayload, mapPayload, mergeMap, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import { grown, heapMiB, MESSAGES, MESSAGES_THROUGH_ONE_SOURCE } from './support/heap-growth.js'
import { runBench } from './support/runner.js'
import { type Sample, timed } from './support/scenario.js'
import { chosen, scaled } from './support/trial.js'

const SOURCES = scaled(100_000)

/** Looks at the heap within the generator, because the ack would free what the message holds. */
function* rowsOf(count: number): Generator<number> {
  let before = 0
  for (let row = 0; row < count; row += 1) {
    if (row === count / 10) before = heapMiB()
    yield row
  }
  console.log(`parts: heap ${before.toFixed(1)} MiB, then ${(heapMiB() - before).toFixed(1)} MiB more`)
}

async function parts(): Promise<Sample> {
  await using queue = new Queue<number>('parts', { backend: memoryBackend() })
  await queue.enqueue(MESSAGES)
  const importing = pipe(
    queue.source(),
    flatMapPayload(rowsOf),
    mapPayload(async (row) => row, { concurrency: 8 }),
    batch({ size: 100, withinMs: 50 }),
    mergeMap(() => {}, 2),
  )
  return await timed(MESSAGES, () => drain(importing))
}

async function waits(): Promise<Sample> {
  await using queue = new Queue<number>('waits', { backend: memoryBackend() })
  const { signal } = new AbortController()
  return await grown(MESSAGES, async (index) => {
    const waiting = queue.take({ signal })
    await queue.enqueue(index)
    await waiting
  })
}

async function sources(): Promise<Sample> {
  await using queue = new Queue<number>('sources', { backend: memoryBackend() })
  return await grown(SOURCES, async () => {
    const iterator = queue.source()[Symbol.asyncIterator]()
    const waiting = iterator.next()
    await iterator.return?.()
    await waiting
  })
}

/** Uses SQLite, because a store in memory would keep the letters on the heap. */
async function letters(count: number): Promise<Sample> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-letters-'))
  const backend = sqliteBackend(join(folder, 'queues.db'), { durability: 'normal' })
  const [orders, from] = [new Queue('orders', { backend }), new Queue('refused', { backend })]
  const letterOf = (n: number) => ({ payload: n, headers: { 'millrace-queue': 'orders', 'millrace-id': `m${n}` } })
  for (let first = 0; first < count; first += 1_000)
    await from.enqueueAll(Array.from({ length: Math.min(1_000, count - first) }, (_, n) => letterOf(first + n)))
  let peak = 0
  const onProgress = ({ read }: { read: number }): void => {
    if (read % (count / 10) === 0) peak = Math.max(peak, heapMiB())
  }
  const sample = await timed(count, () => orders.deadLetters.requeueAll({ from, onProgress }))
  console.log(`${await orders.size()} letters sent back: heap ${peak.toFixed(1)} MiB at most`)
  await backend.close()
  rmSync(folder, { recursive: true })
  return sample
}

const CONTENDERS = [
  MESSAGES_THROUGH_ONE_SOURCE,
  { name: `${MESSAGES} parts of one message`, run: parts },
  { name: `${MESSAGES} waits on one AbortSignal`, run: waits },
  { name: `${SOURCES} sources opened and cancelled`, run: sources },
  ...[10_000, 100_000].map((count) => ({ name: `${count} letters sent back`, run: () => letters(scaled(count)) })),
]

await runBench({
  title: 'memory: the heap over time',
  payload: 'a number',
  durability: 'none',
  packages: ['millrace', 'rxjs'],
  rounds: 1,
  scenarios: chosen(
    CONTENDERS.map((contender) => ({
      title: contender.name,
      baseline: contender.name,
      contenders: [contender],
    })),
  ),
})
