import { describe, expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'

const leftWaiting = await bundled(new URL('children/left-waiting.ts', import.meta.url))

describe('a program that listens to nothing', () => {
  it.each(['for await', 'receive()', 'take()', 'outcome()', 'run()'])(
    'goes on after %s whose only end is a timeout',
    async (way) => {
      const child = new Child<string>(leftWaiting, [way], [process.execPath, '--expose-gc'])
      expect(await child.hear()).toBe('after the wait')
      await child.end()
    },
  )
})
