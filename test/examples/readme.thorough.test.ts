/** The two workers of the README, as they stand there, meet two minutes of outage and a tenant whose calls hang. */
import { forever } from 'abort-controller-x'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { upTo, wait } from '../support/pipelines.js'
import { programOf } from './recipes/excerpt.js'

const OUTAGE_MS = 120_000

type Call = (tenant: string, signal: AbortSignal) => Promise<{ ok: boolean; status: number }>

const WORKERS = {
  'webhook sender': {
    from: 'await hooks.runWorker(',
    payloadOf: (tenant: string) => ({ url: tenant }),
    namesOf: (hooks: Queue, call: Call) => ({ hooks, fetch: (url, { signal }) => call(url, signal) }),
  },
  import: {
    from: 'await runWorker(',
    payloadOf: (tenant: string) => [tenant, tenant, tenant],
    namesOf: (files: Queue, call: Call) => ({
      files,
      rowsOf: (rows) => rows,
      async enrich(row, signal) {
        const response = await call(row, signal)
        if (!response.ok) throw new Error('the API has failed', { cause: response })
        return row
      },
      save: () => wait(10),
    }),
  },
}

it.each(Object.entries(WORKERS))('the %s serves other tenants at once, and outlasts the outage', (_, worker) =>
  marbles(
    async ({ scheduler }) => {
      const backend = memoryBackend()
      const queue = new Queue('work', { backend, perKey: {}, onWarning() {} })
      const source = vi.spyOn(queue, 'source')
      let downUntil = 0
      const call: Call = async (tenant, signal) => {
        await (tenant === 'hanging' ? forever(signal) : wait(50))
        return scheduler.frame < downUntil ? { ok: false, status: 503 } : { ok: true, status: 200 }
      }
      const send = (key: string) => queue.enqueue(worker.payloadOf(key), { key })
      const finish = async (key: string) => (await queue.outcome((await send(key)).id)).state
      const working = programOf({ page: '../README', from: worker.from })({ backend, ...worker.namesOf(queue, call) })

      for (const _ of upTo(40)) await send('hanging')
      await wait(3_000)
      expect(await finish('anna')).toBe('done')
      expect(scheduler.frame).toBeLessThan(5_000)

      downUntil = scheduler.frame + OUTAGE_MS
      expect(await Promise.all(['anna', 'ben'].map(finish))).toEqual(['done', 'done'])
      expect(scheduler.frame).toBeGreaterThan(downUntil)
      expect((await queue.stats()).dead).toBe(0)
      await source.mock.results[0].value.stop()
      await working
    },
    { maxFrames: 2 * OUTAGE_MS },
  ),
)
