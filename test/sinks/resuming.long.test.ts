/** `toQueue` downstream of a resumable split. The target remembers no finished id, so it would store each repeated row again. */
import { consume, flatMapPayload, pipe, Queue, toQueue } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo } from '../support/pipelines.ts'
import { expectStats, memoryQueue, queueOn } from '../support/queues.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { expectUnfinished } from '../support/unfinished.ts'

ignoreStalls()

const retention = { maxOutcomes: 0 }

async function takeAll(queue: Queue<number>): Promise<number[]> {
  const taken: number[] = []
  await consume(queue.source({ until: 'empty' }), ({ payload }) => void taken.push(payload), { concurrency: 100 })
  return taken
}

it('stores each of 12,000 rows once, although it stops at row 11,000', async () => {
  const { queue: files, backend } = memoryQueue<number>()
  const rows = queueOn<number>(backend, { retention })
  await files.enqueue(12_000)
  const split = pipe(files.source({ until: 'empty' }), flatMapPayload(upTo, { resumable: true }))
  const stop = new AbortController()
  const stopAtRow = ({ payload }): number => {
    if (payload === 11_000) stop.abort()
    return payload
  }
  await expectUnfinished(toQueue(split, rows, stopAtRow, { signal: stop.signal }))
  await expectStats(files, { ready: 1, claimed: 0 })
  const first = await takeAll(rows)
  expect(first.length).toBeGreaterThanOrEqual(11_000)
  await toQueue(split, rows)
  expect([...first, ...(await takeAll(rows))]).toEqual(upTo(12_000))
})

it.each([
  ['one queue', {}, {}],
  ['a list', {}, { drainMs: 3 }],
  ['one queue', { maxLength: 20 }, {}],
  ['one queue', { maxLength: 4 }, { waitForRoom: true }],
  ['a list', { maxLength: 4 }, { waitForRoom: true }],
])('stores no row twice in %s with %o and %o, whenever it stops', async (kind, limits, options) => {
  for (const ms of upTo(20))
    await marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1, { latencies: { enqueue: '-s-r' } })
      const rows = new Queue<number>('rows', { backend: queue.backend, retention, limits })
      // The archive is ahead of a full queue, and knows the parts that come again only by their ids.
      const archive = new Queue<number>('archive', {
        backend: queue.backend,
        ...(!options.waitForRoom && { retention }),
      })
      const split = flatMapPayload(() => upTo(8), { resumable: true })
      const [taken, archived] = [[] as number[], [] as number[]]
      for (const stopMs of [ms, 100, 100]) {
        await toQueue(split(queue.source()), kind === 'a list' ? [rows, archive] : rows, {
          ...options,
          signal: stopAt(stopMs),
        })
        taken.push(...(await takeAll(rows)))
        archived.push(...(await takeAll(archive)))
      }
      expect([seen.acks.includes('0'), seen.warnings, taken]).toEqual([true, [], upTo(8)])
      expect(archived).toEqual(kind === 'a list' ? upTo(8) : [])
    })
})
