/** One pipeline of all stages on each real store. */
import {
  batch,
  broadcast,
  bulkhead,
  drain,
  flatMapPayload,
  mapPayload,
  mergeMap,
  pipe,
  retryLater,
  route,
  run,
} from 'millrace'
import { describe, expect, it } from 'vitest'
import { quiet, upTo } from '../../support/pipelines.ts'
import { queueOn } from '../../support/queues.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const stores = await startStores({ withPostgres: true })

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  it('each acked message has all its rows after a stop and a failure, and no claim is left', async () => {
    const queue = queueOn<number>(stores.empty(kind).backend())
    await queue.enqueueAll(upTo(30).map((payload) => ({ payload, id: `${payload}` })))
    const rows = new Set<string>()
    const stop = new AbortController()
    const save = (table: string) => (deliveries) => {
      for (const { payload, attempt } of [deliveries].flat()) {
        if (payload === '25.1' && attempt === 1) throw new Error('a deadlock')
        rows.add(`${table} ${payload}`)
      }
      if (rows.size >= 40) stop.abort()
    }
    const flow = pipe(
      queue.source(),
      retryLater(() => 3_600_000),
      flatMapPayload((n) => upTo(3).map((part) => [n, part])),
      mapPayload(async (row) => row.join('.'), { concurrency: 4 }),
      route(({ payload }) => (payload.endsWith('0') ? 'head' : 'line'), {
        head: broadcast([mergeMap(save('heads'), 2), mergeMap(save('index'), 1)]),
        line: (lines) => pipe(lines, batch({ size: 5, withinMs: 5 }), mergeMap(save('lines'), 2)),
      }),
    )
    const isWhole = (n: number) =>
      [`heads ${n}.0`, `index ${n}.0`, `lines ${n}.1`, `lines ${n}.2`].every((row) => rows.has(row))

    const stopped = await run(flow, { signal: stop.signal, ...quiet })
    const outcomes = await Promise.all(upTo(30).map((n) => queue.explain(`${n}`)))
    const acked = upTo(30).filter((n) => outcomes[n].state === 'done')
    expect([acked.length, acked.every(isWhole), (await queue.stats()).claimed]).toEqual([stopped.acked, true, 0])
    expect(stopped.acked).toBeLessThan(30)

    const rest = await drain(flow, quiet)
    expect([stopped.acked + rest.acked, stopped.requeued + rest.requeued]).toEqual([29, 1])
    expect(upTo(30).filter((n) => !isWhole(n))).toEqual([25])
  })

  it('a bulkhead lets a small file pass one whose rows hang', async () => {
    const queue = queueOn<number>(stores.empty(kind).backend())
    await queue.enqueueAll([
      { payload: 200, key: 'slow' },
      { payload: 20, key: 'quick', id: 'quick' },
    ])
    const quickIsDone = queue.outcome('quick')
    const save = async ({ key }) => void (key === 'slow' && (await quickIsDone))
    const flow = pipe(
      queue.source(),
      flatMapPayload(upTo, { concurrency: 2 }),
      bulkhead({ concurrency: 2 }),
      mergeMap(save, 3),
    )
    expect(await drain(flow)).toMatchObject({ acked: 2 })
  })
})
