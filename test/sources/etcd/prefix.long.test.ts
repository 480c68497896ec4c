import { Etcd3 } from 'etcd3'
import { InvalidOptionError, type Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { startRig } from '../../support/sources/etcd/rig.ts'
import { until } from '../../support/wait.ts'

const { server, rig } = await startRig()

beforeEach(async () => {
  await server.gateway.deletePrefix()
})

/** Uses every request that watches, leases or stores keys. */
async function lifeOf(queue: Queue<string>): Promise<void> {
  await until('no earlier watch is left', async () => (await server.gateway.watchers()) === 0)
  const waiting = queue.receive()
  await until('it watches', async () => (await server.gateway.watchers()) === 1)
  await queue.enqueue('a', { id: 'a' })
  const delivery = await waiting
  expect(delivery).toMatchObject({ id: 'a', payload: 'a' })
  expect(await delivery?.ack({ done: true })).toBe('settled')
  expect(await queue.outcome('a', { timeoutMs: 0 })).toEqual({ state: 'done', result: { done: true } })
  await queue.enqueue('b', { id: 'b' })
  expect(await (await queue.receive())?.deadLetter('bad')).toBe('settled')
  expect(await queue.deadLetters.purge('b')).toBe(true)
}

describe('a prefix', () => {
  it('stands before all keys, also in a watch', async () => {
    await lifeOf(rig.queue(rig.backend(server.url, { prefix: 'team/one/' })))
    const keys = await server.gateway.keys()
    expect(keys.length).toBeGreaterThan(0)
    expect(keys.filter((key) => !key.startsWith('team/one/'))).toEqual([])
  })

  it('keeps queues of one name separate, also if one prefix begins with the other', async () => {
    const [plain, one, longer] = [
      rig.queue(rig.backend(server.url), {}, 'q'),
      rig.queue(rig.backend(server.url, { prefix: 'p' }), {}, 'q'),
      rig.queue(rig.backend(server.url, { prefix: 'pp' }), {}, 'q'),
    ] as const
    await plain.enqueue('plain')
    await one.enqueue('one')
    await longer.enqueue('longer')
    for (const [queue, payload] of [
      [plain, 'plain'],
      [one, 'one'],
      [longer, 'longer'],
    ] as const) {
      expect(await queue.stats()).toMatchObject({ ready: 1, enqueuedTotal: 1 })
      expect(await queue.tryTake()).toBe(payload)
    }
  })

  it('may come from a namespace of a client', async () => {
    const client = new Etcd3({ hosts: server.url })
    onTestFinished(() => client.close())
    await lifeOf(rig.queue(etcdBackend(client.namespace('space/'))))
    const keys = await server.gateway.keys()
    expect(keys.filter((key) => !key.startsWith('space/'))).toEqual([])
    // A namespace and a prefix of the same name share their queues.
    const same = rig.queue(rig.backend(server.url, { prefix: 'space/' }), {}, 'q')
    await same.enqueue('x')
    expect(await rig.queue(etcdBackend(client.namespace('space/')), {}, 'q').tryTake()).toBe('x')
  })

  it('is refused from a namespace that is no text, and the cure reaches the keys that such a namespace has stored', async () => {
    const client = new Etcd3({ hosts: server.url })
    onTestFinished(() => client.close())
    const bytes = Buffer.of(255)
    await rig.queue(rig.backend(server.url, { prefix: '\uFFFD' }), {}, 'q').enqueue('x')
    expect(() => etcdBackend(client.namespace(bytes))).toThrow('client.namespace(bytes.toString())')
    expect(await rig.queue(etcdBackend(client.namespace(bytes.toString())), {}, 'q').tryTake()).toBe('x')
  })
})

describe('names of queues', () => {
  it.each(['a/b', 'a', 'a/', '/', 'ü 你好', '..', 'a%2Fb', 'A', '\u0001', 'q'.repeat(200)])(
    'are never mixed up with similar ones: %j',
    async (name) => {
      const backend = rig.backend(server.url)
      const queue = rig.queue(backend, {}, name)
      const neighbours = [`${name}/`, `${name}0`, `${name}a`].map((each) => rig.queue(backend, {}, each))
      for (const each of neighbours) await each.enqueue('not mine')
      await queue.enqueue('mine')
      expect(await queue.purge()).toBe(1)
      for (const each of neighbours) expect(await each.size()).toBe(1)
    },
  )
})

describe('ids of messages', () => {
  it.each(['a/b', '/', '..', 'ü 你好', '\u0000', 'a\u0000', ' ', 'x'.repeat(256)])(
    'come back unchanged: %j',
    async (id) => {
      const queue = rig.queue(rig.backend(server.url))
      await queue.enqueue('one', { id })
      await queue.enqueue('two', { id: `${id}!` })
      expect(await queue.enqueue('again', { id })).toEqual({ id, status: 'duplicate' })
      expect(await queue.cancel(id)).toBe('cancelled')
      expect(await queue.tryReceive()).toMatchObject({ id: `${id}!`, payload: 'two' })
      expect(await queue.outcome(id, { timeoutMs: 0 })).toEqual({ state: 'cancelled' })
    },
  )
})

describe('a client of the caller', () => {
  it('is not closed with the backend, and its own calls go on', async () => {
    const client = new Etcd3({ hosts: server.url })
    onTestFinished(() => client.close())
    const queue = rig.queue(etcdBackend(client))
    await lifeOf(queue)
    await queue.close()
    await client.put('mine').value('1')
    expect(await client.get('mine').string()).toBe('1')
  })

  const never = { execute: () => new Promise(() => {}) }
  const timeouts = { methodConfig: [{ name: [{}], timeout: '0.000001s' }] }
  it.each<[string, object]>([
    ['defaultCallOptions', { defaultCallOptions: () => ({ deadline: 0 }) }],
    ['faultHandling', { faultHandling: { global: never, host: () => never } }],
    ['dialTimeout', { dialTimeout: 1 }],
    ['a limit on replies', { grpcOptions: { 'grpc.max_receive_message_length': 100 } }],
    ['a limit on requests', { grpcOptions: { 'grpc.max_send_message_length': 100 } }],
    ['compression', { grpcOptions: { 'grpc.default_compression_algorithm': 2 } }],
    ['a service config', { grpcOptions: { 'grpc.service_config': JSON.stringify(timeouts) } }],
    ['interceptors', { grpcOptions: { interceptors: [() => expect.unreachable()] } }],
  ])('may have %s, which changes none of our calls', async (_, options) => {
    const client = new Etcd3({ hosts: server.url, ...options })
    onTestFinished(() => client.close())
    const queue = rig.queue(etcdBackend(client))
    await queue.enqueue('a')
    expect(await queue.take()).toBe('a')
  })
})

describe('bad options', () => {
  it.each([
    undefined,
    null,
    7,
    '',
    [],
    {},
    { hosts: [] },
    { hosts: '' },
    { hosts: 7 },
    { hosts: 'http://127.0.0.1:1', prefix: 7 },
  ])('are refused without I/O, with the name of the option: %j', (options) => {
    expect(() => etcdBackend(options as never)).toThrow(InvalidOptionError)
  })
  it.each(['http://root:s3cr3t@127.0.0.1:1', ['root:s3cr3t@127.0.0.1:1']])(
    'with a password in an address are refused, and the error does not show it: %j',
    (hosts) => {
      expect(() => etcdBackend({ hosts })).toThrow(/ not "a value that is not shown"$/)
    },
  )
})
