/** The cost of the wait for a message, and the events that end it. `npm run bench -- waking` measures how soon. */
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import { until } from '../../support/wait.js'
import type { Idle } from './children/idle.js'
import { backendOn, clientOn, freshPath, queueOn } from './rig.js'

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

// Only Linux is known to report each write to a file.
it.runIf(process.platform === 'linux')('a commit of another connection sends a hint before the next poll', async () => {
  const path = freshPath()
  const [here, elsewhere] = [clientOn(path), clientOn(path)]
  await Promise.all([here.enqueue('first'), elsewhere.stats()])
  const setInterval = vi.spyOn(timers, 'setInterval').mockReturnValue(undefined as never)
  syncBuiltinESMExports()
  onTestFinished(() => {
    setInterval.mockRestore()
    syncBuiltinESMExports()
  })
  const kinds: string[] = []
  const hints = here.driver.arrivals().subscribe(({ kind }) => kinds.push(kind))
  onTestFinished(() => hints.unsubscribe())
  // The only poll starts the watch of the log.
  const [[poll]] = setInterval.mock.calls
  poll()
  kinds.length = 0
  await elsewhere.enqueue('a')
  await until('the hint has come', () => kinds.includes('ready'))
})
