/** While a trouble lasts, its finding never turns green. Real workers run in virtual time, and a tab polls the monitor. */
import { Outage, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import type { QueueHistory } from '../../../src/http/dashboard/answers.ts'
import { Monitor } from '../../../src/http/dashboard/monitor/monitor.ts'
import { upTo, wait } from '../../support/pipelines.ts'
import { viewOf } from '../../support/workflow/world.ts'

/** `watch` resolves to the findings of each poll. */
function scene({ backlog = 0, everyMs = 0, publishReports }, play) {
  return marbles(
    async () => {
      const [store, stop] = [memoryBackend(), new AbortController()]
      const world = { isKilled: false, error: undefined }
      const backend = viewOf(store, (_, call) => (world.isKilled ? new Promise(() => {}) : call()))
      const handler = () => wait(500).then(() => world.error && Promise.reject(new Outage(world.error)))
      const options = { handleSignals: false, signal: stop.signal, concurrency: 4, onFailure() {} }
      const worker = new Queue('jobs', { backend, onWarning() {} })
      worker.runWorker(handler, { ...options, ...(!publishReports && { publishReports }) }).catch(() => {})
      const [queue, monitor] = [new Queue('jobs', { backend: store }), new Monitor(store)]
      await queue.enqueueAll(upTo(backlog).map((payload) => ({ payload })))
      void (async () => {
        while (everyMs && !stop.signal.aborted) await Promise.all([queue.enqueue(1), wait(everyMs)])
      })()
      async function watch(seconds: number) {
        const polls: QueueHistory[] = []
        for (const _ of upTo(seconds / 2)) polls.push(await wait(2_000).then(() => monitor.history('jobs')))
        return polls.map(({ findings }) => findings)
      }
      await play(world, watch).finally(() => {
        world.isKilled = false
        stop.abort()
        return monitor.close()
      })
    },
    { maxFrames: 1_000_000, startAt: Date.now() },
  )
}

describe.each([true, false])('with publishReports: %s', (publishReports) => {
  it('a backlog has a finding at each poll after all workers are killed', () =>
    scene({ backlog: 1_000, publishReports }, async (world, watch) => {
      await watch(20)
      world.isKilled = true
      const polls = await watch(60)
      expect(polls).not.toContainEqual([])
      expect(polls.at(-1)).toMatchObject([{ code: 'no-consumer', severity: 'alarm' }])
    }))

  it('a backlog has a finding at each poll while it turns from growing to shrinking', () =>
    scene({ everyMs: 200, publishReports }, async (world, watch) => {
      world.error = 'down'
      await watch(40)
      world.error = undefined
      expect(await watch(40)).not.toContainEqual([])
    }))

  it.each([{ everyMs: 200 }, { backlog: 1_000 }])('a service that fails again shows its new error, with %o', (load) =>
    scene({ ...load, publishReports }, async (world, watch) => {
      world.error = 'first'
      await watch(120)
      world.error = undefined
      await watch(12)
      world.error = 'second'
      const failing = (await watch(120)).map((findings) => findings.find(({ code }) => code === 'failing'))
      for (const finding of failing.slice(2)) expect(finding?.remedy.text ?? '').not.toContain('may be back')
      for (const finding of failing.slice(12)) {
        expect(finding.sentence).toContain('Outage: second')
        expect(finding.severity).not.toBe('note')
      }
    }),
  )
})
