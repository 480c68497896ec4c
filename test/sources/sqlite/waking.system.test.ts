/** What the wait for a message costs. */
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import type { Idle } from './children/idle.js'
import { backendOn, freshPath, queueOn } from './rig.js'

const idle = await bundled(new URL('./children/idle.ts', import.meta.url))

it('waiting costs next to nothing, also while others write', async () => {
  const path = freshPath()
  const other = queueOn(backendOn(path), {}, 'other')
  await other.stats()
  const child = new Child<Idle>(idle, [path])
  await child.hear()
  child.tell(2_000)
  const quiet = await child.hear((said) => said.kind === 'cost')
  child.said.length = 0
  child.tell(2_000)
  for (let costs = false; !costs; costs = child.said.length > 0) await other.enqueue('not for you')
  const busy = await child.hear((said) => said.kind === 'cost')
  if (quiet.kind !== 'cost' || busy.kind !== 'cost') throw new Error('not measured')
  // On an idle machine this is 0.02.
  expect(quiet.cpu).toBeLessThan(0.1)
  expect(busy.cpu).toBeLessThan(0.2)
})
