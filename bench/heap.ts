// Growth of the heap: a million messages, a million waits on one signal, many sources opened and cancelled.
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { grown, MESSAGES, MESSAGES_THROUGH_ONE_SOURCE } from './heap-growth.js'
import { runBench } from './runner.js'
import type { Sample } from './scenario.js'
import { scaled } from './trial.js'

const SOURCES = scaled(100_000)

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
