import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'

async function play(scene: string) {
  const program = await bundled(new URL('./children/outcomes.ts', import.meta.url))
  const child = new Child(program, [scene], [process.execPath, '--expose-gc', '--max-old-space-size=128'])
  return (await child.hear()).found
}

it.each(['groups', 'backends'])('four busy %s live in a heap of 128 MB, and each keeps its last ids', async (scene) => {
  expect(await play(scene)).toEqual(['done', 'done', 'done', 'done'])
})

it('no outcome yields while a quarter of their room is free', async () => {
  expect(await play('roomy')).toBe('done')
})

it('a short result keeps no payload alive', async () => {
  expect(await play('results')).toBeLessThan(1_000)
})

it('a closed queue frees its outcomes after their hour', async () => {
  expect(await play('closed')).toBeLessThan(0.2)
})
