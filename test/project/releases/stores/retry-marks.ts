/** Continues the work that a release has stored in `live/children/fill-retry-marks.js`. */
import { drain, mergeMap, pipe, Queue, retryLater } from 'millrace'
import * as library from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../../../conformance/wait.ts'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { LIMITS, openImports, ROWS } from '../live/children/fill-retry-marks.js'

export function testRetryMarks(written: Written, kind: Kind, release: string): void {
  const backendOf = async () => (await written(`${release}-retry-marks`, kind)).backend()
  const open = async (name: string) => new Queue(name, { backend: await backendOf(), onWarning() {} })

  it.each(Object.keys(LIMITS))("a retry shows its worker's %s", async (rule) => {
    expect((await (await open(rule)).get('a')).retries).toMatchObject({ rule })
  })

  it('a message that has failed once under attempts: 3 gets two more calls', async () => {
    const queue = await open('attempts')
    await queue.retry('a')
    const attempts: number[] = []
    function fail({ attempt }) {
      attempts.push(attempt)
      throw new Error('no template')
    }
    const retry = retryLater({ attempts: 3, delayMs: 0 })
    await drain(pipe(queue.source({ until: 'idle' }), retry, mergeMap(fail, 1)), { onFailure() {} })
    expect(attempts).toEqual([2, 3])
  })

  it('the outcome of a result that was not stored names storeResult', async () => {
    const outcome = await (await open('results')).outcome('unstored')
    expect(outcome).toMatchObject({ state: 'done', resultError: expect.stringContaining('storeResult') })
  })

  it('a message that was acked after its cancel keeps its result, and frees its id', async () => {
    const queue = await open('results')
    expect(await queue.outcome('cancelled')).toEqual({ state: 'done', result: 'finished' })
    expect(await queue.enqueue('again', { id: 'cancelled' })).toMatchObject({ status: 'enqueued' })
  })

  it('a follow-up runs after the worker of its predecessor has crashed', async () => {
    expect(await (await open('documents')).take()).toBe('version 2')
  })

  if (kind === 'etcd') return

  it('a bounded map continues within its bound, and a retried one sends only its unfinished rows', async () => {
    const { rows, imports, work } = openImports(library, await backendOf())
    onTestFinished(work())
    for (const id of ['open', 'failed']) {
      if (id === 'failed') await imports.retry(id)
      const saved: number[] = []
      while (saved.length < ROWS.length - 2) {
        const delivery = await rows.receive()
        expect(await rows.size()).toBeLessThanOrEqual(3)
        saved.push(Number(delivery.payload))
        await delivery.ack(saved.at(-1))
      }
      expect(saved.toSorted((a, b) => a - b)).toEqual(range(ROWS.length).slice(2))
      expect(await imports.outcome(id)).toEqual({ state: 'done', result: range(ROWS.length) })
    }
  })

  it('the pulse of a schedule worker is not listed as a schedule', async () => {
    const schedules = new library.Schedules('billing', { backend: await backendOf() })
    expect(await schedules.list()).toMatchObject([{ name: 'rarely' }])
  })
}
