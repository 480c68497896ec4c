/**
 * The server runs a call, but its reply is lost.
 *
 * The store repeats a transaction until it has an answer, and plans the next one only then. So one play can lose many replies,
 * and three plays together lose the reply to each transaction of a sequence.
 */
import { describe, expect, it } from 'vitest'
import { type Account, expectSameAs, type Life, lived, SEQUENCES, type Sequence } from '../../support/lost-replies.ts'
import { type EtcdProxy, type SeenCall, startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { isTxn, isWrite, Rig, startRig } from '../../support/sources/etcd/rig.ts'
import { until } from '../../support/wait.ts'

const { server, rig } = await startRig()
let lives = 0

type Loss = 'cut' | 'refusal' | 'silence'

type Lose = (proxy: EtcdProxy, k: number) => ReturnType<Life['lose']>

/** More than any sequence makes. */
const MAX_LOSSES = 200
const THIRDS = [1, 2, 3]

/** Loses the replies to the first tries of every third write and every third read, from the k-th on. */
function everyThird(loss: Loss, tries = 1): Lose {
  return (proxy, k) => {
    const [writes, reads] = [new Map<string, number>(), new Map<string, number>()]
    function isLost(call: SeenCall): boolean {
      if (!isTxn(call)) return false
      // A repeat has the bytes of its first try.
      const [seen, bytes] = [isWrite(call) ? writes : reads, call.request.toString('latin1')]
      const earlier = seen.get(bytes) ?? 0
      seen.set(bytes, earlier + 1)
      return [...seen.keys()].indexOf(bytes) % 3 === k - 1 && earlier < tries
    }
    const verdicts = new WeakMap<SeenCall, boolean>()
    const match = (call: SeenCall) => verdicts.get(call) ?? (verdicts.set(call, isLost(call)).get(call) as boolean)
    const drops = Array.from({ length: MAX_LOSSES }, (_, at) => proxy.dropReply({ nth: at + 1, match, loss }))
    return {
      dropped: Promise.race(drops.map(({ dropped }) => dropped)),
      cancel: () => void drops.map((drop) => drop.cancel()),
    }
  }
}

function lifeWith(lose: Lose): () => Promise<Life> {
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
      lose: (k) => lose(proxy, k),
      stop: () => proxy.stop(),
    }
  }
}

const wholes = new Map<Sequence, Promise<Account>>()

/** Returns the results of a sequence without losses. */
function wholeOf(sequence: Sequence): Promise<Account> {
  const known = wholes.get(sequence) ?? lived(lifeWith(everyThird('cut')), sequence)
  wholes.set(sequence, known)
  return known
}

async function expectSame(lose: Lose, sequence: Sequence, ks = THIRDS): Promise<void> {
  await expectSameAs(await wholeOf(sequence), lifeWith(lose), sequence, ks, 1)
}

describe('after the reply to a transaction is lost with its connection,', () => {
  it.each(Object.entries(SEQUENCES))('%s has the same results', (_, sequence) =>
    expectSame(everyThird('cut'), sequence),
  )
})

// The store repeats a transaction in one place, whatever its steps are. So each other kind of loss needs only one sequence.
describe('after etcd stores a transaction but answers that it is unavailable,', () => {
  it('entering has the same results', () => expectSame(everyThird('refusal'), SEQUENCES.entering))
})

describe('after the replies to a transaction and to its next two tries are lost,', () => {
  it('settling has the same results', () => expectSame(everyThird('cut', 3), SEQUENCES.settling))
})

describe('a transaction that gets no answer', () => {
  // Each timeout doubles the next deadline, so a play has only one. These plays reach each kind of call up to a settlement.
  it('ends at our own deadline, and is sent again: deadLettering', () => {
    const silence: Lose = (proxy, nth) => proxy.dropReply({ nth, match: isTxn, loss: 'silence' })
    return expectSame(silence, SEQUENCES.deadLettering, [1, 2, 3, 4, 5, 6, 7, 8])
  })
})

describe.concurrent('a lease whose grant got no answer', () => {
  it.for(['cut', 'refusal', 'silence'] as const)(
    'is replaced by the next one, and neither holds a key nor is renewed: %s',
    async (loss, { onTestFinished }) => {
      const rig = new Rig(onTestFinished)
      const own = await rig.use(startEtcd())
      const proxy = await rig.use(startEtcdProxy(own.port))
      const queue = rig.queue(rig.backend(proxy.url), { leaseMs: 600_000 })
      await queue.enqueue('a', { id: 'a' })
      const { dropped } = proxy.dropReply({ match: ({ method }) => method === 'Lease/LeaseGrant', loss })
      const receiving = queue.receive()
      await dropped
      const delivery = await receiving
      expect(delivery).toMatchObject({ id: 'a', attempt: 1 })
      expect(await delivery?.ack()).toBe('settled')
      await queue.close()
      const left = await Promise.all((await own.gateway.leases()).map((id) => own.gateway.lease(id)))
      expect(left).toEqual([{ grantedS: 600, keys: [] }])
      await until('no connection is left that could renew it', () => proxy.connections === 0)
    },
  )
})
