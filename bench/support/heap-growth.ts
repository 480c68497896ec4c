/** Measures how much the heap grows while work goes on. */
import { mergeMap, pipe, Queue, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type Contender, type Sample, timed } from './scenario.js'
import { scaled } from './trial.js'

export const MESSAGES = scaled(1_000_000)
/** The share of the work before the first look at the heap. It fills outcomes and pools, which stay on purpose. */
const WARM_UP_SHARE = 0.1

/** Times `operations` steps, and measures how much the heap has grown after the first tenth. */
export async function grown(operations: number, step: (index: number) => Promise<unknown>): Promise<Sample> {
  let before = 0
  const sample = await timed(operations, async () => {
    for (let index = 0; index < operations; index += 1) {
      if (index === operations * WARM_UP_SHARE) before = heapMiB()
      await step(index)
    }
  })
  return { ...sample, amounts: { 'heap before, MiB': before, 'growth, MiB': heapMiB() - before } }
}

export function heapMiB(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed / 2 ** 20
}

async function messages(): Promise<Sample> {
  await using queue = new Queue<number>('messages', { backend: memoryBackend() })
  const stop = new AbortController()
  const running = run(
    pipe(
      queue.source(),
      mergeMap(() => {}, 10),
    ),
    { signal: stop.signal },
  )
  const sample = await grown(MESSAGES, (index) => queue.enqueue(index))
  stop.abort()
  await running
  return sample
}

export const MESSAGES_THROUGH_ONE_SOURCE: Contender = { name: `${MESSAGES} messages through one source`, run: messages }
