/** What a process pays for the writes of the others. */
import { expect, it, vi } from 'vitest'
import { WaitList } from '../../../src/sources/etcd/wait-list.ts'
import { startEtcdProxy } from '../../support/servers/etcd-proxy.ts'
import { isTxn } from '../../support/sources/etcd/rig.ts'
import { message } from '../../support/sources/memory/harness.ts'
import { gate, until } from '../../support/wait.ts'
import { startHandRig } from './hand-rig.ts'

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
  const waits = vi.spyOn(WaitList.prototype, 'awaitTurn').mockReturnValueOnce(turn.promise.then(() => true))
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

it('a process keeps the front of the queue across a batch that is too large for the head', async () => {
  const { own, other, proxy, hints, turn } = await twoClients('batch')
  const claiming = own.claim(3)
  const batch = Array.from({ length: 100 }, (_, index) => message({ id: `m${index}` }))
  await other.driver.enqueue([...batch, message({ id: 'last', delayMs: 1_000 })], other.token())
  await until('it has seen the batch', () => hints.includes('due'))
  turn.open()
  expect((await claiming).map((claim) => claim.id)).toEqual(['c', 'd', 'e'])
  expect(proxy.count(isTxn)).toBe(1)
})

it('a process sees a large batch that overtakes the front of the queue', async () => {
  const [own, other] = [rig.client(server.url, 'overtaken'), rig.client(server.url, 'overtaken')]
  const enqueue = (ids: string[], fields: object) =>
    other.driver.enqueue(
      ids.map((id) => message({ id, ...fields })),
      other.token(),
    )
  await enqueue([...'abc'], { priority: 1 })
  const hints: string[] = []
  own.driver.arrivals().subscribe(({ kind }) => hints.push(kind))
  await until('it watches', () => hints.includes('up'))
  await own.one()
  await enqueue(
    Array.from({ length: 100 }, (_, index) => `urgent${index}`),
    {},
  )
  await enqueue(['last'], { delayMs: 1_000 })
  await until('it has seen the batch', () => hints.includes('due'))
  expect((await own.claim(2)).map((claim) => claim.id)).toEqual(['urgent0', 'urgent1'])
})

it('one turn fills all lanes that have become free during the wait for it', async () => {
  const proxy = await rig.use(startEtcdProxy(server.port))
  const queue = rig.queue(rig.backend(proxy.url))
  const gates = [gate(), gate(), gate()]
  const started: number[] = []
  await queue.enqueueAll([...'012345'].map((payload) => ({ payload })))
  const never = gate()
  const handle = ({ payload }) => started.push(Number(payload)) && (gates[payload] ?? never).promise
  const stop = new AbortController()
  const working = queue.work(handle, { concurrency: 3, signal: stop.signal })
  await until('all lanes work', () => started.length === 3)
  await rig.pass(1)

  const turn = gate()
  const waits = vi.spyOn(WaitList.prototype, 'awaitTurn').mockReturnValueOnce(turn.promise.then(() => true))
  waits.mockClear()
  for (const { open } of gates) {
    open()
    await rig.pass(1)
    await until('it waits for its turn', () => waits.mock.calls.length > 0)
  }
  proxy.forget()
  turn.open()
  await until('all lanes work again', () => started.length === 6)
  expect(proxy.count(isTxn)).toBe(1)
  stop.abort()
  never.open()
  await rig.finish(working)
})

it('an ack needs no read after a conflict', async () => {
  const proxy = await rig.use(startEtcdProxy(server.port))
  const [own, other] = [rig.client(proxy.url, 'conflict'), rig.client(server.url, 'conflict')]
  const enqueue = (id: string) => other.driver.enqueue([message({ id })], other.token())
  const ack = ({ id, token }) => own.driver.settle([{ kind: 'ack', id, token }], own.token())
  await Promise.all([enqueue('a'), enqueue('b')])
  const [first, second] = await own.claim(2)
  await enqueue('c')
  await ack(first)
  proxy.forget()
  expect(await ack(second)).toMatchObject([{ state: 'acked' }])
  expect(proxy.count(isTxn)).toBe(1)
})
