/** Runs the manual's recipes that spread or limit load, and checks its table of what an abort does under each consumer. */
import { crc32 } from 'node:zlib'
import { mergeMap, pipe, Queue, run, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { programOf } from '../../../support/examples/recipes/excerpt.ts'
import { stopAt, upTo, wait } from '../../../support/pipelines.ts'

const HOUR = 3_600_000

it('each schedule fires hourly, at the offset that the hash of its name gives', () =>
  marbles(
    async ({ scheduler }) => {
      const backend = memoryBackend()
      const [schedules, syncs] = [new Schedules('accounts', { backend }), new Queue<string>('syncs', { backend })]
      const set = programOf({ page: 'guide/7-schedules', from: 'const HOUR' })
      for (const account of ['ada', 'bob']) await set({ schedules, syncs, account, crc32 })
      const times = { ada: [], bob: [] }
      const signal = stopAt(2 * HOUR)
      await Promise.all([
        schedules.runWorker({ signal }),
        syncs.runWorker(({ payload }) => times[payload].push(scheduler.frame), { signal }),
      ])
      const timesOf = (name: string) => [crc32(name) % HOUR, (crc32(name) % HOUR) + HOUR]
      expect(times).toEqual({ ada: timesOf('ada'), bob: timesOf('bob') })
    },
    { startAt: Date.parse('2030-01-01T00:00Z'), maxFrames: 3 * HOUR },
  ))

it('requests and workflow steps share the concurrency limit of a task, across two workers', () =>
  marbles(async () => {
    const recipe = (from: string, until: string, within: string) =>
      programOf({ page: 'manual/rate-limits', from, until, within })
    const backend = memoryBackend()
    const stop = new AbortController()
    const { signal } = stop
    const api = await recipe('const api', 'const worker', '$ return api')({ Task, backend })
    const request = recipe('const reply', '// In a workflow', '$ return reply')
    const step = recipe('const result', undefined, '$ return result')
    const calls = { running: 0, most: 0 }
    async function callApi({ payload }) {
      calls.most = Math.max(calls.most, ++calls.running)
      await wait(8_000)
      calls.running -= 1
      return payload
    }
    const orders = new Workflow('orders', { backend })
    const workers = [
      ...upTo(2).map(() => (api as Task<number, number>).runWorker(callApi, { concurrency: 5, signal })),
      orders.runWorker((run, input) => step({ run, api, input }), { signal }),
    ]

    const results = await Promise.all([
      ...upTo(8).map((input) => request({ api, input, signal })),
      ...upTo(8).map(async (input) => (await orders.outcome((await orders.start(input)).id)).result),
    ])
    stop.abort()
    await Promise.all(workers)
    expect([results, calls.most]).toEqual([[...upTo(8), ...upTo(8)], 5])
  }))

const CONSUMERS = {
  runWorker: (orders, ship, signal) => runWorker(pipe(orders.source(), mergeMap(ship, 1)), { signal }),
  run: (orders, ship, signal) => run(pipe(orders.source(), mergeMap(ship, 1)), { signal }),
  async loop(orders, ship, signal) {
    for await (const order of orders.source({ signal })) await ship(order).catch(order.fail)
  },
  subscribe: (orders, ship, signal) => pipe(orders.source({ signal }), mergeMap(ship, 1)).forEach(() => {}),
}

it.each([
  ['runWorker', 5_000, 2_000, 'resolved'],
  ['run', 0, 10_000, 'resolved'],
  ['loop', 0, 10_000, 'AbortError'],
  ['subscribe', 0, 10_000, 'AbortError'],
])('%s aborts the handler after %i ms, releases its message %i ms later, and ends as %s', (name, drain, grace, end) =>
  marbles(async ({ scheduler, testQueue }) => {
    const orders = testQueue('a', undefined, { onWarning() {} })
    const times = { aborted: -1, released: -1 }
    orders.released.subscribe(() => (times.released = scheduler.frame))
    async function ignoreAbort({ signal }) {
      signal.addEventListener('abort', () => (times.aborted = scheduler.frame))
      await wait(20_000)
    }
    const ended = await CONSUMERS[name](orders, ignoreAbort, stopAt(100)).then(
      () => 'resolved',
      (error) => error.name,
    )
    await wait(20_000)
    expect([times, ended]).toEqual([{ aborted: 100 + drain, released: 100 + drain + grace }, end])
    expect(await orders.get('a')).toMatchObject({ state: 'ready', attempts: 0 })
  }),
)
