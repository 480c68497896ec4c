/** The harm of keys on a queue without `perKey`, which the warning and the manual name. */
import { expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../support/pipelines.js'
import { memoryQueue } from '../support/queues.js'
import { inHours, MINUTE } from '../support/service-outages/kit.js'
import { untilAborted } from '../support/stages/calls.js'

async function workOnSlowJobs(settings: object): Promise<{ claimed: number; warnings: string }> {
  const warnings: string[] = []
  const { queue } = memoryQueue<number>({ ...settings, onWarning: ({ message }) => warnings.push(message) })
  await queue.enqueueAll(upTo(100).map((payload) => ({ payload, key: 'mail' })))
  const worker = queue.runWorker(untilAborted, { concurrency: 3, handleSignals: false, signal: stopAt(MINUTE / 2) })
  await wait(MINUTE / 4)
  const { claimed } = await queue.stats()
  await worker
  await queue.close()
  return { claimed, warnings: warnings.join() }
}

it('a worker that claims the whole backlog names that harm, and its cure', () =>
  inHours(async () => {
    const { claimed, warnings } = await workOnSlowJobs({})
    expect(claimed).toBe(100)
    expect(warnings).toMatch(/other workers cannot run.*a crash costs each of them an attempt.*perKey: \{\}/)
  }))

it('with perKey, the backlog stays in the queue', () =>
  inHours(async () => {
    const { claimed, warnings } = await workOnSlowJobs({ perKey: {} })
    expect(claimed).toBeLessThanOrEqual(6)
    expect(warnings).toBe('')
  }))
