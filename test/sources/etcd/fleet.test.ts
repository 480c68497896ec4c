/** What a process pays for the writes of the others. */
import { expect, it, vi } from 'vitest'
import { WaitList } from '../../../src/sources/etcd/wait-list.js'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.js'
import { isTxn } from '../../support/sources/etcd/rig.js'
import { message } from '../../support/sources/memory/harness.js'
import { gate, until } from '../../support/wait.js'
import { startHandRig } from './hand-rig.js'

const { server, rig } = await startHandRig()

/** The client `own` has claimed `a` and `b`. Its ack of `a` waits until the gate `turn` opens. */
async function twoClients(name: string) {
  const proxy = await rig.use(startEtcdProxy(server.port))
  const [own, other] = [rig.client(proxy.url, name), rig.client(server.url, name)]
  await other.driver.enqueue(
    [...'abcdefg'].map((id) => message({ id })),
    other.token(),
  )
  const hints: string[] = []
  own.driver.arrivals().subscribe(({ kind }) => hints.push(kind))
  await until('it watches', () => hints.includes('up'))
  const claims = await own.claim(2)
  const turn = gate()
  const waits = vi.spyOn(WaitList.prototype, 'awaitTurn').mockReturnValueOnce(turn.promise)
  const ack = ({ id, token }) => own.driver.settle([{ kind: 'ack', id, token }], own.token())
  const acking = ack(claims[0])
  await until('it waits for its turn', () => waits.mock.calls.length > 0)
  proxy.forget()
  return { own, other, proxy, hints, turn, acking, ackSecond: () => ack(claims[1]) }
}

it('the operations that come while a process waits for its turn share one transaction', async () => {
  const { own, proxy, turn, acking, ackSecond } = await twoClients('shared')
  const answers = Promise.all([acking, ackSecond(), own.one()])
  turn.open()
  expect(await answers).toMatchObject([[{ state: 'acked' }], [{ state: 'acked' }], { id: 'c' }])
  expect(proxy.count(isTxn)).toBe(1)
})

it('a process follows all changes of that time without a read', async () => {
  const { own, other, proxy, hints, turn } = await twoClients('followed')
  const claiming = own.claim(3)
  const [{ id, token }] = [await other.one(), await other.one()]
  await other.driver.settle([{ kind: 'release', id, token, delivered: false }], other.token())
  await other.driver.cancel('e', other.token())
  await other.driver.enqueue([message({ id: 'last', delayMs: 1_000 })], other.token())
  await until('it has seen the last change', () => hints.includes('due'))
  turn.open()
  expect((await claiming).map((claim) => claim.id)).toEqual(['c', 'f', 'g'])
  expect(proxy.count(isTxn)).toBe(1)
})
