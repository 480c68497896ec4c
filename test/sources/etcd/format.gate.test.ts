import { type Queue, StoreVersionError } from 'millrace'
import { beforeEach, describe, expect, it } from 'vitest'
import { encode, KEY_AGEING_VERSION } from '../../../src/sources/etcd/records.ts'
import { eventsOf } from '../../support/events.ts'
import { startRig } from '../../support/sources/etcd/rig.ts'
import { until } from '../../support/wait.ts'

const NAME = 'q'
const HEAD = `millrace/${NAME}/w/head`
const NEWER = encode({ v: 9 })

const { server, rig } = await startRig()

beforeEach(async () => {
  await server.gateway.deletePrefix()
})

const opened = (options: { maxDeliveries?: number } = {}) => rig.queue(rig.backend(server.url), options, NAME)

/** Reads all keys and values, without the records of sessions and waiting consumers. */
async function stored(): Promise<Record<string, string>> {
  const all = (await server.gateway.list()).filter(({ key }) => !/\/(s|w\/lease|w\/line)\//.test(key))
  return Object.fromEntries(all.map(({ key, value, modRevision }) => [key, `${modRevision} ${value}`]))
}

const CALLS: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  enqueue: (queue) => queue.enqueue('x'),
  enqueueAll: (queue) => queue.enqueueAll([{ payload: 'x' }, { payload: 'y' }]),
  tryReceive: (queue) => queue.tryReceive(),
  tryTake: (queue) => queue.tryTake(),
  purge: (queue) => queue.purge(),
  'purge of what is claimed': (queue) => queue.purge({ state: 'claimed' }),
  'purge of dead letters': (queue) => queue.deadLetters.purgeAll(),
  pause: (queue) => queue.pause(),
  resume: (queue) => queue.resume(),
  configure: (queue) => queue.configure({ limits: { maxLength: 1 } }),
  cancel: (queue) => queue.cancel('a'),
  stats: (queue) => queue.stats(),
}

describe('a queue that a newer version has written', () => {
  it.each(Object.keys(CALLS))('is refused by %s and not changed', async (name) => {
    const queue = opened()
    await queue.enqueueAll([{ payload: 'a', id: 'a' }, { payload: 'b' }])
    await (await queue.tryReceive())?.deadLetter('bad')
    await queue.close()
    await server.gateway.put(HEAD, NEWER)
    const before = await stored()
    const newcomer = opened()
    await expect(CALLS[name]?.(newcomer)).rejects.toMatchObject({
      code: 'ERR_MILLRACE_STORE_VERSION',
      version: 9,
      supported: KEY_AGEING_VERSION,
    })
    await newcomer.close()
    expect(await stored()).toEqual(before)
  })

  it.each(Object.keys(CALLS))('is refused by %s and not changed, if it was open before', async (name) => {
    const queue = opened()
    await queue.enqueueAll([{ payload: 'a', id: 'a' }, { payload: 'b' }])
    await (await queue.tryReceive())?.deadLetter('bad')
    await server.gateway.put(HEAD, NEWER)
    const before = await stored()
    await expect(CALLS[name]?.(queue)).rejects.toThrow(StoreVersionError)
    expect(await stored()).toEqual(before)
  })

  it('gets no message from a forward, and the claim of that message stays live', async () => {
    const backend = rig.backend(server.url)
    const [from, to] = [rig.queue<string>(backend, {}, 'from'), rig.queue<string>(backend, {}, NAME)]
    await server.gateway.put(HEAD, NEWER)
    await from.enqueue('x')
    const delivery = await from.tryReceive()
    await expect(delivery?.forward(to, 'y')).rejects.toThrow(StoreVersionError)
    expect(Object.keys(await stored()).filter((key) => key.startsWith(`millrace/${NAME}/`))).toEqual([HEAD])
    expect(await delivery?.ack()).toBe('settled')
  })

  it('ends a source with an error', async () => {
    await server.gateway.put(HEAD, NEWER)
    const source = opened().source()
    const events = eventsOf(source)
    expect(await new Promise((resolve) => source.subscribe({ error: resolve }))).toBeInstanceOf(StoreVersionError)
    expect(events.map(({ type }) => type)).not.toContain('claimed')
    expect(Object.keys(await stored())).toEqual([HEAD])
  })

  it('ends a source with an error if the newer version writes while the source waits', async () => {
    const source = opened().source()
    const ended = new Promise((resolve) => source.subscribe({ error: resolve }))
    await until('it listens', async () => (await server.gateway.watchers()) > 0)
    await server.gateway.put(HEAD, NEWER)
    expect(await ended).toBeInstanceOf(StoreVersionError)
  })
})
