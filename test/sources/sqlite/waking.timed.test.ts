/** How fast a message wakes another process. */
import { expect, it } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import { pause } from '../../support/real-time.js'
import type { Idle } from './children/idle.js'
import { backendOn, freshPath, queueOn } from './rig.js'

const idle = await bundled(new URL('./children/idle.ts', import.meta.url))

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] as number
}

it('a waiting process gets a message from another one before its next poll', async () => {
  const path = freshPath()
  const queue = queueOn(backendOn(path), {}, 'idle')
  const child = new Child<Idle>(idle, [path])
  await child.hear()
  const delays: number[] = []
  for (let round = 0; round < 60; round += 1) {
    const sentAt = Date.now()
    await queue.enqueue(`${round}`)
    const came = await child.hear((said) => said.kind === 'came' && said.payload === `${round}`)
    if (came.kind === 'came') delays.push(came.at - sentAt)
    // A pause that varies, so that messages do not come in step with the polls of the file.
    await pause((round * 7) % 20)
  }
  // The poll alone has a median above 10 ms. Only Linux is known to report each write at once.
  expect(median(delays)).toBeLessThan(process.platform === 'linux' ? 8 : 50)
})
