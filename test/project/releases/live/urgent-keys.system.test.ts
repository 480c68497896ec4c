/** Today's code lets an urgent key join the present round, beside processes of 0.12.0, which lack that rule. */
import { Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { drainPayloads } from '../../../../src/testing/conformance/steps.js'
import { startStores } from '../../../support/releases/stores/stores.js'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.js'
import { Process } from './process.js'

ignorePostgresStalls()

const LAST = 'a66dfeb3'
const BOTH = { perKey: {}, ageing: { stepMs: 3_600_000 } }
const { empty } = await startStores({ withPostgres: true })

/** Each id is a key and a priority. More letters may follow. */
function entriesOf(ids: string) {
  return ids.split(' ').map((id) => ({ id, payload: id, key: id[0], priority: Number(id[1]) }))
}

async function ackNext(queue: Queue<string>): Promise<string | undefined> {
  const delivery = await queue.tryReceive()
  await delivery?.ack()
  return delivery?.id
}

describe.each(['sqlite', 'redis', 'postgres', 'etcd'] as const)('on %s, a process of 0.12.0', (kind) => {
  async function setUp(ids: string) {
    const store = empty(kind)
    const old = new Process(LAST, store)
    await old.ask('call', 'q', 'configure', BOTH)
    await old.ask('call', 'q', 'enqueueAll', entriesOf(ids))
    const takeAll = async () => (await old.ask('takeAll')).q.taken.map(({ payload }) => payload).join(' ')
    return { old, takeAll, queue: new Queue<string>('q', { backend: store.backend() }) }
  }

  it('claims a key that has joined the round in that round, and a key that has had its turn in the next round', async () => {
    const { queue, takeAll } = await setUp('a4 a5 b5 c5')
    expect(await ackNext(queue)).toBe('a4')
    await queue.enqueueAll(entriesOf('a0 d1'))
    expect(await takeAll()).toBe('b5 d1 c5 a0 a5')
    expect(await queue.stats()).toMatchObject({ ready: 0, claimed: 0, limited: 0, ackedTotal: 6 })
  })

  it('enqueues into that queue, and only PostgreSQL applies the rule to its messages', async () => {
    const { old, queue } = await setUp('a5 b5 c5')
    expect(await ackNext(queue)).toBe('a5')
    await old.ask('call', 'q', 'enqueueAll', entriesOf('d0'))
    expect((await drainPayloads(queue)).join(' ')).toBe(kind === 'postgres' ? 'b5 d0 c5' : 'b5 c5 d0')
  })

  it('gives a key that floods with urgent messages no second turn in a round', async () => {
    const { old, queue, takeAll } = await setUp('a0 a0x b5 c5')
    expect(await old.ask('hold', 'q')).toBe('a0')
    await old.ask('settle', 'ack')
    await queue.enqueueAll(entriesOf('a0y'))
    expect(await takeAll()).toBe('b5 c5 a0x a0y')
  })
})
