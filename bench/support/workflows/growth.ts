/** One map, from its start until its results are deleted: the calls to the store, the time and the heap for each child. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Backend } from 'millrace'
import type { QueueDriver } from 'millrace/driver'
import { Task, Workflow } from 'millrace/workflow'
import { type Sample, timed } from '../scenario.js'
import { LANES, numbers, sum } from './flows.js'

function liveHeap(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed
}

function counting(backend: Backend, onCall: () => void): Backend {
  const open = backend.open.bind(backend)
  const get = (driver: QueueDriver, verb: keyof QueueDriver) => {
    const member = driver[verb]
    if (typeof member !== 'function') return member
    return (...request: unknown[]) => {
      onCall()
      return Reflect.apply(member, driver, request)
    }
  }
  return Object.assign(backend, { open: (...args: Parameters<Backend['open']>) => new Proxy(open(...args), { get }) })
}

export async function mapOf(store: Backend, children: number): Promise<Sample> {
  const records = store.open('@workflow/flow', { close: () => records.close() })
  let calls = 0
  const backend = counting(store, () => calls++)
  const addOne = new Task<number, number>('steps', { backend, retention: { maxOutcomes: 0 } })
  const flow = new Workflow<null, void>('flow', { backend, keepMs: 0 })
  const stop = new AbortController()
  const { signal } = stop
  const heaps = [liveHeap()]
  const child = (number: number) => {
    if (number === Math.floor(children / 2)) heaps.push(liveHeap())
    return number + 1
  }
  let total = 0
  const working = [
    addOne.work(({ payload }) => child(payload), { concurrency: LANES, signal }),
    flow.work(
      async (run) => {
        const results = await run.map('children', addOne, numbers(children))
        heaps.push(liveHeap())
        total = sum(results)
      },
      { signal },
    ),
  ]
  const sample = await timed(children, async () => {
    const { id } = await flow.start(null)
    await flow.outcome(id)
    assert.equal(total, sum(numbers(children)) + children)
    while ((await records.stats()).delayed > 0) await sleep(20)
  })
  stop.abort()
  await Promise.all(working)
  await backend.close()
  const heap = Math.max(...heaps) - (heaps[0] ?? 0)
  return { ...sample, amounts: { 'calls per child': calls / children, 'heap bytes per child': heap / children } }
}
