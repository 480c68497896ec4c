/** `status` watches a queue with a backlog for two seconds. */
import { expect, it } from 'vitest'
import { millrace, openStore } from '../support/cli/in-process.ts'

it('prints the findings of one cause as one trouble, with the gravest severity and the remedy of the cause', async () => {
  const { url, queue } = await openStore()
  await queue.configure({ limits: { maxLength: 1 } })
  await queue.pause()
  await queue.enqueue(1)
  const { out } = await millrace('status', url)
  expect(out).toMatch(/\n\n\[alarm] q: The queue is paused.*\n {2}The queue uses 100 %.*\n {2}Next: resume .*\n$/)
})
