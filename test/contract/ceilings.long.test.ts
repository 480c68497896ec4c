import { expect, it } from 'vitest'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'

const program = await bundled(new URL('children/too-large.ts', import.meta.url))

it('a process with a small heap outlives many values that are too large', async () => {
  const child = new Child(program, [], [process.execPath, '--max-old-space-size=96'])
  expect(await child.hear()).toEqual({
    refusals: [
      'maxPayloadBytes',
      'maxHeaderBytes',
      'ERR_MILLRACE_INVALID_OPTION',
      'maxProgressBytes',
      'maxResultBytes',
      'ERR_MILLRACE_PAYLOAD',
    ],
    settlement: 'settled',
  })
})
