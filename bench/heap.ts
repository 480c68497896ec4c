// Growth of the heap: a million messages, a million parts of one message, a million waits on one signal, many cancelled sources.
import { batch, drain, flatMapPayload, mapPayload, mergeMap, pipe, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { grown, heapMiB, MESSAGES, MESSAGES_THROUGH_ONE_SOURCE } from './support/heap-growth.js'
import { runBench } from './support/runner.js'
import { type Sample, timed } from './support/scenario.js'
import { scaled } from './support/trial.js'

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
  return await grown('waits', MESSAGES, async (index) => {
    const waiting = queue.take({ signal })
    await queue.enqueue(index)
    await waiting
  })
}

async function sources(): Promise<Sample> {
  await using queue = new Queue<number>('sources', { backend: memoryBackend() })
  return await grown('sources', SOURCES, async () => {
    const iterator = queue.source()[Symbol.asyncIterator]()
    const waiting = iterator.next()
    await iterator.return?.()
    await waiting
  })
}

const CONTENDERS = [
  MESSAGES_THROUGH_ONE_SOURCE,
  { name: `${MESSAGES} parts of one message`, run: parts },
  { name: `${MESSAGES} waits on one AbortSignal`, run: waits },
  { name: `${SOURCES} sources opened and cancelled`, run: sources },
]

await runBench({
  title: 'memory: the heap over time',
  payload: 'a number',
  durability: 'none',
  packages: ['millrace', 'rxjs'],
  rounds: 1,
  scenarios: CONTENDERS.map((contender) => ({
    title: contender.name,
    baseline: contender.name,
    contenders: [contender],
  })),
})
