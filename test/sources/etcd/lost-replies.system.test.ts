/** The server runs a call, but its reply is lost. The tests lose the reply to each call of a queue in turn. */
import { describe, expect, it } from 'vitest'
import {
  type Account,
  expectSameAs,
  type Life,
  lived,
  lossesIn,
  SEQUENCES,
  type Sequence,
} from '../../support/lost-replies.js'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.js'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { until } from '../../support/wait.js'
import { isTxn, Rig, startRig } from './rig.js'

const { server, rig } = await startRig()
let lives = 0

type Loss = 'cut' | 'refusal' | 'silence'

function lifeWith(loss: Loss): () => Promise<Life> {
  return async () => {
    lives += 1
    const prefix = `life-${lives}/`
    const proxy = await startEtcdProxy(server.port)
    const backend = rig.backend(proxy.url, { prefix })
    return {
      queue: rig.queue(backend, {}, 'q'),
      other: rig.queue(backend, {}, 'other'),
      countsFences: false,
      calls: () => proxy.count(isTxn),
      lose: (nth) => proxy.dropReply({ nth, match: isTxn, loss }),
      stop: () => proxy.stop(),
    }
  }
}

const wholes = new Map<Sequence, Promise<Account>>()

/** Returns the results of a sequence without losses. */
function wholeOf(sequence: Sequence): Promise<Account> {
  const known = wholes.get(sequence) ?? lived(lifeWith('cut'), sequence)
  wholes.set(sequence, known)
  return known
}

async function expectSame(loss: Loss, sequence: Sequence, lost = 1): Promise<void> {
  const whole = await wholeOf(sequence)
  // All plays and their proxies share one event loop. With eight at once, an ack can outlast its 5 s on a busy machine.
  await expectSameAs(whole, lifeWith(loss), sequence, lossesIn(whole, lost), lost, loss === 'silence' ? 4 : 2)
}

describe('after the reply to a transaction is lost with its connection,', () => {
  it.each(Object.entries(SEQUENCES))('%s has the same results', (_, sequence) => expectSame('cut', sequence))
})

// The store repeats a transaction in one place, whatever its steps are. So each other kind of loss needs only one sequence.
describe('after etcd stores a transaction but answers that it is unavailable,', () => {
  it('entering has the same results', () => expectSame('refusal', SEQUENCES.entering))
})

describe('after the replies to a transaction and to the next two are lost,', () => {
  it('settling has the same results', () => expectSame('cut', SEQUENCES.settling, 3))
})

describe('a transaction that gets no answer', () => {
  it('ends at our own deadline, and is sent again: deadLettering', () => expectSame('silence', SEQUENCES.deadLettering))
})

describe.concurrent('a lease whose grant got no answer', () => {
  it.for(['cut', 'refusal', 'silence'] as const)(
    'is replaced by the next one, and ends with its term: %s',
    async (loss, { onTestFinished }) => {
      const rig = new Rig(onTestFinished)
      const own = await rig.use(startEtcd())
      const proxy = await rig.use(startEtcdProxy(own.port))
      const queue = rig.queue(rig.backend(proxy.url), { leaseMs: 6_000 })
      await queue.enqueue('a', { id: 'a' })
      const { dropped } = proxy.dropReply({ match: ({ method }) => method === 'Lease/LeaseGrant', loss })
      const receiving = queue.receive()
      await dropped
      const delivery = await receiving
      expect(delivery).toMatchObject({ id: 'a', attempt: 1 })
      expect(await delivery?.ack()).toBe('settled')
      await queue.close()
      await until('no lease is left', async () => (await own.gateway.leases()).length === 0)
    },
  )
})
