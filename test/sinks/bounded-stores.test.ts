/** Queues with a bound as targets, on each real store. */
import { flatMapPayload, pipe, toQueue } from 'millrace'
import { describe, it } from 'vitest'
import { startStores } from '../releases/stores/stores.js'
import { upTo } from '../stages/kit.js'
import { expectStats, queueOn } from '../support/queues.js'
import { ignoreStalls } from '../support/steady-clock.js'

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
})
