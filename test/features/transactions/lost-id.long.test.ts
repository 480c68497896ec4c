import { expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { startRig } from './rig.ts'

const { server, open, connect, begin } = await startRig()

it.each(['lives', 'has ended'])(
  'after a crash, a commit under the id of a lost transaction is no ack of a claim that %s',
  async (claim) => {
    const [queue, tx] = [open(), (await begin()).on('error', () => {})]
    await queue.enqueue('a', { id: 'a' })
    const driver = connect().open(queue.name, { close: async () => {} })
    const request = { max: 1, leaseMs: 600_000, take: false, consumer: 'test' }
    const { claims } = await driver.claim({ ...request, token: { session: 's', seq: 1, floor: 1 } })
    const pending = await driver.asyncTransactions.ack(tx, { kind: 'ack', id: 'a', token: claims[0].token })
    await server.restart()
    for (const _ of range(10)) await server.query('SELECT pg_current_xact_id()')
    if (claim === 'has ended') await queue.retry('a')
    expect(await pending.state()).toBe('rolled-back')
  },
)
