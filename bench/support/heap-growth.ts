import { type Sample, timed } from './scenario.ts'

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

function heapMiB(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed / 2 ** 20
}
