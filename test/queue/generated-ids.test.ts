import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'

/** The bits that the last 17 characters of these ids hold, judged by the characters that each position shows. */
function bitsAtEndOf(ids: string[]): number {
  const kinds = Array.from({ length: 17 }, (_, index) => new Set(ids.map((id) => id.at(-1 - index))).size)
  return kinds.reduce((bits, count) => bits + Math.log2(count), 0)
}

it('the id of a message or a run does not follow from the one before it', async () => {
  const backend = memoryBackend()
  await using queue = new Queue<number>('jobs', { backend })
  await using flow = new Workflow('flow', { backend })
  for (const make of [() => queue.enqueue(1), () => flow.start(null)]) {
    const made = await Promise.all(Array.from({ length: 500 }, make))
    expect(bitsAtEndOf(made.map(({ id }) => id))).toBeGreaterThanOrEqual(60)
    expect(new Set(made.map(({ id }) => id.slice(-16))).size).toBe(500)
  }
})
