/** Settlements that one commit confirms while their consumer stops. */
import { mergeMap, pipe, run } from 'millrace'
import { expect, it } from 'vitest'
import { backendOn, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'

it('counts each settlement of one transaction as settled during the grace', async () => {
  const queue = queueOn(backendOn(freshPath()))
  await queue.enqueueAll(['a', 'b', 'c', 'd'].map((payload) => ({ payload })))
  const stop = new AbortController()
  let started = 0
  const summary = await run(
    pipe(
      queue.source(),
      mergeMap(
        async ({ signal }) => {
          started += 1
          if (started === 4) stop.abort()
          if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve))
        },
        4,
        { afterAbort: 'keep' },
      ),
    ),
    { signal: stop.signal },
  )
  expect(summary).toMatchObject({ acked: 4, settledDuringGrace: 4, released: 0, abandoned: 0 })
})
