import { expect, it } from 'vitest'
import { memoryQueue } from '../../support/queues.ts'

it('the warning after a break under await using names ack and release', async () => {
  const warnings: string[] = []
  const { queue } = memoryQueue({ onWarning: ({ message }) => warnings.push(message) })
  await queue.enqueue('a')
  {
    await using source = queue.source()
    for await (const _ of source) break
  }
  expect(warnings).toEqual([expect.stringMatching(/delivery\.ack\(\).*delivery\.release\(\)/)])
})
