/** The events that end the wait for a message. The bench `waking` measures how soon. */
import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { backendOn, clientOn, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { until } from '../../support/wait.ts'

it('the commits of another connection to another queue send no hint', async () => {
  const path = freshPath()
  const [here, elsewhere, other] = [clientOn(path), clientOn(path), queueOn(backendOn(path), {}, 'other')]
  await here.enqueue('first')
  const kinds: string[] = []
  const hints = here.driver.arrivals().subscribe(({ kind }) => kinds.push(kind))
  onTestFinished(() => hints.unsubscribe())
  await until('the first poll has read the queue', () => kinds.length > 0)
  kinds.length = 0
  for (let count = 0; count < 200; count += 1) await other.enqueue('not for you')
  // A transaction reads the changes of other connections, as a poll does.
  await here.stats()
  expect(kinds).toEqual([])
  await elsewhere.enqueue('a')
  await until('a commit to this queue sends a hint', () => kinds.includes('ready'))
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
