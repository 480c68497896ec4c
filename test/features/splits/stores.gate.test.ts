/** `resumable` and `setAside` on each real store. */
import { checkpoint, deadLetter, drain, flatMapPayload, mergeMap, pipe, run } from 'millrace'
import { expect, it } from 'vitest'
import { quiet, upTo } from '../../support/pipelines.ts'
import { queueOn } from '../../support/queues.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { listed } from '../../support/splits/kit.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const stores = await startStores({ withPostgres: true })

it.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)(
  'on %s, a file resumes after a stop and as a dead letter',
  async (kind) => {
    const files = queueOn<number>(stores.empty(kind).backend())
    await files.enqueue(30, { id: 'file' })
    const [starts, saved, stop] = [[], [], new AbortController()]
    function* rowsOf(count, { cursor = { row: 0 } }) {
      starts.push(cursor)
      for (const row of upTo(count).slice(cursor.row))
        yield* row % 10 ? [row] : [checkpoint({ row, text: 'ü\0\n' }), row]
      if (starts.length === 2) throw new RangeError('the file is cut off')
    }
    const flow = pipe(
      files.source(),
      deadLetter({ when: (error) => error instanceof RangeError }),
      flatMapPayload(rowsOf, { resumable: true }),
      mergeMap(({ payload }) => saved.push(payload) === 15 && stop.abort(), 1),
    )
    await run(flow, { signal: stop.signal })
    expect(await drain(flow, quiet)).toMatchObject({ deadLettered: 1 })
    await files.deadLetters.requeue('file')
    expect(await drain(flow)).toMatchObject({ acked: 1 })
    expect([saved, starts.slice(1)]).toEqual([upTo(30), [10, 20].map((row) => ({ row, text: 'ü\0\n' }))])
  },
)

it.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s, a bad row is set aside once', async (kind) => {
  const backend = stores.empty(kind).backend()
  const [files, badRows] = [queueOn<number>(backend, { maxDeliveries: 1 }), queueOn<number>(backend, {}, 'bad')]
  await files.enqueue(3, { id: 'file' })
  const importWith = (save) =>
    drain(
      pipe(
        files.source(),
        flatMapPayload(upTo, { setAside: { to: badRows } }),
        mergeMap((row) => (row.payload === 0 ? row.deadLetter('no region') : save()), 1),
      ),
      quiet,
    )
  expect(await importWith(() => Promise.reject('down'))).toMatchObject({ deadLettered: 1 })
  await files.deadLetters.requeue('file')
  expect(await importWith(() => {})).toMatchObject({ acked: 1 })
  expect(await listed(badRows.peek())).toMatchObject([{ payload: 0, headers: { 'millrace-reason': 'no region' } }])
})
