import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'

it('40 000 inboxes and groups that a program has left keep less than 50 bytes each', async () => {
  const program = await bundled(new URL('./children/inboxes.ts', import.meta.url))
  // Machine code would take about 2 MB of the heap, whatever the number of inboxes.
  const child = new Child(program, [], [process.execPath, '--expose-gc', '--max-opt=0'])
  expect(await child.hear()).toEqual({ taken: 'still there', groups: [] })
})
