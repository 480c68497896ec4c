import * as fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { channelOf, keysOf, prefixOf, slotOf, tagOf } from '../../../src/sources/redis/keys.ts'
import { withoutPoll } from '../../support/rig.ts'
import { scaled } from '../../support/scale.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { allKeys, backendOn, Client, freshServer, inspect, queueOn } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis({ cluster: true })
afterAll(() => server.stop())

/** Names with characters that have a meaning in keys. */
const TRICKY = [
  ...['{}', '}{', 'a}b{c', '{a}', 'a{b}c', '{', '}', '{{a}}', '%7B', '%7D', '%', '%25', 'a%7Bb%7D'],
  ...['a:b', 'a:q', 'a:a', ':', '::q', 'a:a:session-1', 'a b', ' ', '\t\n', '\0', 'ä', '日本', '😀', '*', 'h[ae]llo?'],
  ...['__proto__', 'constructor', 'x'.repeat(500), 'é'.repeat(250), '"\'\\', 'millrace:{a}'],
]

const trickyName = fc.oneof(
  fc.constantFrom(...TRICKY),
  fc.array(fc.constantFrom('{', '}', '%', ':', 'a', 'b', '7', 'B', 'D', '2', '5'), { minLength: 1 }).map((parts) => {
    return parts.join('')
  }),
  fc.string({ unit: 'grapheme', minLength: 1, maxLength: 40 }),
)
const keyPrefix = fc.constantFrom('', 'app:', 'a{b', '}x{')

interface Place {
  readonly keyPrefix: string
  readonly hashTag: string | undefined
  readonly queue: string
}

const place: fc.Arbitrary<Place> = fc.record({
  keyPrefix,
  hashTag: fc.option(trickyName, { nil: undefined }),
  queue: trickyName,
})

function namesAt({ queue, ...space }: Place): string[] {
  const prefix = prefixOf(space, queue)
  return [...keysOf(prefix), channelOf(prefix)]
}

describe('the names of keys', () => {
  it('are different for any two names of queues', async () => {
    await fc.assert(
      fc.property(place, place, (one, other) => {
        const same = one.queue === other.queue && one.hashTag === other.hashTag
        fc.pre(one.keyPrefix === other.keyPrefix && !same)
        const names = new Set(namesAt(one))
        expect(namesAt(other).filter((name) => names.has(name))).toEqual([])
      }),
      { seed: 1, numRuns: scaled(1_000) },
    )
  })

  it('are in the slot of the hash tag, as the server computes it', async () => {
    const redis = inspect(server)
    const places = await fc.sample(place, { seed: 2, numRuns: scaled(300) })
    const slotsOf = (keys: readonly string[]) => Promise.all(keys.map((key) => redis.cluster('KEYSLOT', key)))
    for (const each of places) {
      const names = namesAt(each)
      const [tagSlot, ...slots] = await slotsOf([`{${tagOf(names[0] as string)}}`, ...names])
      expect([each, [...new Set(slots)]]).toEqual([each, [tagSlot]])
      expect([each, slotOf(names[0] as string)]).toEqual([each, tagSlot])
    }
  })

  it('share a slot if the queues share a hash tag', async () => {
    await fc.assert(
      fc.property(place, trickyName, (one, queue) => {
        fc.pre(one.hashTag !== undefined)
        expect(tagOf(prefixOf(one, queue))).toBe(tagOf(prefixOf(one, one.queue)))
      }),
      { seed: 3, numRuns: scaled(100) },
    )
  })
})

describe('queues of any name', () => {
  it('keep their messages separate, and wake only their own consumers', async () => {
    const { url } = await freshServer()
    const producers = backendOn(url)
    const consumers = withoutPoll(backendOn(url))
    const received: [string, string | undefined][] = await Promise.all(
      TRICKY.map(async (name) => {
        const waiting = queueOn(consumers, {}, name).receive()
        await queueOn(producers, {}, name).enqueue(`for ${name}`)
        const delivery = await waiting
        await delivery?.ack()
        return [name, delivery?.payload]
      }),
    )
    expect(received).toEqual(TRICKY.map((name) => [name, `for ${name}`]))
  })

  it('do so also with unusual hash tags', async () => {
    const { url } = await freshServer()
    for (const hashTag of ['{}', 'a}b{c', '%7B', 'ä b:c']) {
      const client = new Client(backendOn(url, { hashTag }), 'q')
      await client.enqueue(hashTag)
      expect(await client.drain()).toEqual([hashTag])
    }
  })
})

describe('a key prefix', () => {
  const ours = 'app{1}:'
  const channels = [`${ours}millrace:{q}:hints`, expect.stringContaining(`${ours}millrace:{q}:hints:`)]

  it.each<[string, (url: string) => string | object]>([
    ['options', (url) => ({ host: '127.0.0.1', port: Number(new URL(url).port), keyPrefix: ours })],
    ['a URL', (url) => `${url}?keyPrefix=${encodeURIComponent(ours)}`],
    ['a URL, with more that must not be overruled', (url) => `${url}?keyPrefix=${ours}&enableOfflineQueue=true`],
  ])('from %s applies to all keys and channels', async (_, targetOf) => {
    const server = await freshServer()
    const redis = inspect(server)
    const target = targetOf(server.url) as string
    const queue = queueOn(backendOn(target), {}, 'q')
    await new Client(backendOn(target), 'q').expectHintAfter(() => queue.enqueue('x'))
    expect((await redis.pubsub('CHANNELS', '*')).sort()).toEqual(channels)
    const delivery = await queue.tryReceive()
    expect(await allKeys(redis)).toSatisfy((keys: string[]) => {
      return keys.length === 3 && keys.every((key) => key.startsWith(`${ours}millrace:{q}:`))
    })
    await delivery?.ack()
    expect((await queue.stats()).ackedTotal).toBe(1)
  })

  it('from a client applies to all keys and channels', async () => {
    const server = await freshServer()
    const redis = inspect(server)
    const client = inspect(server, { keyPrefix: ours })
    const queue = queueOn(backendOn(client), {}, 'q')
    const waiting = queue.receive()
    await expect.poll(async () => (await redis.pubsub('CHANNELS', '*')).sort()).toEqual(channels)
    await queue.enqueue('x')
    expect((await waiting)?.payload).toBe('x')
    expect(await allKeys(redis)).toSatisfy((keys: string[]) => {
      return keys.length === 3 && keys.every((key) => key.startsWith(`${ours}millrace:{q}:`))
    })
  })
})
