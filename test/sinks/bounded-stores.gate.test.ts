/** Queues with a bound as targets, on each real store. */
import { flatMapPayload, pipe, toQueue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { upTo } from '../support/pipelines.ts'
import { expectStats, queueOn } from '../support/queues.ts'
import { startStores } from '../support/releases/stores/stores.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { until } from '../support/wait.ts'

ignoreStalls()

const stores = await startStores({ withPostgres: true })

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s', (kind) => {
  function open(maxLength: number) {
    const backend = stores.empty(kind).backend()
    const rows = queueOn<number>(backend, { limits: { maxLength } })
    return { files: queueOn<number>(backend), rows, archive: queueOn<number>(backend) }
  }

  it('a queue of a list makes no dead letter of a part that fits', async () => {
    const { files, rows, archive } = open(20)
    await files.enqueue(23)
    await toQueue(pipe(files.source({ until: 'empty' }), flatMapPayload(upTo)), [rows, archive])
    await expectStats(rows, { ready: 20, dead: 3 })
    await expectStats(archive, { ready: 23 })
  })

  it('enqueues, whole messages and parts wait for room, and keep their order', async () => {
    const { files, rows, archive } = open(2)
    const options = { waitForRoom: true }
    async function expectRows(filling: Promise<unknown>): Promise<void> {
      const taken: number[] = []
      while (taken.length < 6) {
        await until('the queue is full', async () => (await rows.stats()).ready === 2)
        taken.push(await rows.take(), await rows.take())
      }
      await filling
      expect(taken).toEqual(upTo(6))
    }
    await expectRows(Promise.all(upTo(6).map((row) => rows.enqueue(row, options))))
    await files.enqueueAll(upTo(6).map((payload) => ({ payload })))
    await expectRows(toQueue(files.source({ until: 'empty' }), [archive, rows], options))
    await files.enqueue(6)
    await expectRows(toQueue(pipe(files.source({ until: 'empty' }), flatMapPayload(upTo)), [archive, rows], options))
    await expectStats(archive, { ready: 12 })
    await expectStats(files, { forwardedTotal: 6, ackedTotal: 1 })
  })
})
