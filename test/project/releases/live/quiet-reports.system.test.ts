/** The dashboard of 0.12.0 reads the rare reports of today's quiet workers, in virtual time. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { upTo, wait } from '../../../support/pipelines.js'
import { codeOf } from './process.js'

const { dashboard } = await import(pathToFileURL(join(codeOf('a66dfeb3'), 'http/index.js')).href)

it('0.12.0 shows a quiet worker with its rate, finds no fault with it, and then shows its failure', () =>
  marbles(
    async () => {
      const backend = memoryBackend()
      const stop = new AbortController()
      const queues = upTo(20).map((n) => new Queue(`queue-${n}`, { backend, onWarning() {} }))
      const handle = ({ payload }) => (payload === 'good' ? wait(20) : Promise.reject(new Error('bad')))
      for (const queue of queues) void queue.runWorker(handle, { signal: stop.signal, handleSignals: false })
      const ops = dashboard({ backend, authorize: () => true })
      const get = (path: string) => ops.fetch(new Request(`http://localhost/${path}`))
      const path = `queues/${queues[0].name}/history`

      for (const round of upTo(12)) {
        await queues[0].enqueue('good')
        await wait(20_000)
        const { pipelines, findings } = await (await get(path)).json()
        expect({ pipelines, findings }, `round ${round}`).toMatchObject({ pipelines: [{ workers: 1 }], findings: [] })
        expect(pipelines[0].steps[1].perSecond).toBeGreaterThan(0)
      }
      await queues[0].enqueue('bad')
      await wait(10_000)
      expect((await (await get(path)).json()).pipelines[0].details[1].lastError).toContain('bad')
      stop.abort()
      await ops.close()
    },
    { maxFrames: 3_600_000 },
  ))
