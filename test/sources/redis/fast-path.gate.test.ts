import { Queue, Topic } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { DEFAULT_SETTINGS, type NewMessage, type SettleCommand } from '../../../src/contract/driver/driver.ts'
import * as requests from '../../../src/sources/redis/calls/requests.ts'
import { infoOf } from '../../support/servers/redis-info.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { backendOn, Client, freshServer, inspect, stopTidying } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const server = await startRedis()
afterAll(() => server.stop())

const PLAIN: NewMessage = { id: 'a', bytes: Buffer.from('1'), priority: 0, delayMs: 0 }
const ACK: SettleCommand = { kind: 'ack', id: 'a', token: `1:${'0'.repeat(14)}-session\tconsumer\n` }

describe('the fast path', () => {
  it('takes messages with only a payload, and acks without a result', () => {
    expect(requests.enqueue([PLAIN, { ...PLAIN, id: 'b', ifExists: 'keep' }]).verb).toBe('fast_enqueue')
    expect(requests.plainAcks([ACK], 'session')?.verb).toBe('fast_ack')
  })

  it.each([
    [{ trace: '1' }, { trace: '1' }, 'fast_enqueue'],
    [{ trace: '1' }, { trace: '2' }, 'enqueue'],
    [undefined, { trace: '1' }, 'enqueue'],
    [{ trace: '1' }, undefined, 'enqueue'],
  ])('takes headers only if all messages have the same: %j and %j', (one, other, verb) => {
    const batch = [one, other].map((headers, index) => ({ ...PLAIN, id: String(index), headers }))
    expect(requests.enqueue(batch as NewMessage[]).verb).toBe(verb)
  })

  it.each([{ key: 'k' }, { priority: 2 }, { delayMs: 5 }])('takes messages that differ in %j', (option) => {
    expect(requests.enqueue([PLAIN, { ...PLAIN, id: 'b', ...option }]).verb).toBe('fast_enqueue')
  })

  it('stores a batch with keys, delays and a bound with as many commands as a tenth of it', async () => {
    const fresh = await freshServer()
    const [queue, redis] = [new Client(backendOn(fresh.url)), inspect(fresh)]
    const limits = { ...DEFAULT_SETTINGS.limits, maxLength: 1_000 }
    await queue.driver.configure({ limits, perKey: { concurrency: null, whenFailed: 'wait' } })
    await stopTidying(redis, queue.name)
    async function commandsFor(count: number): Promise<number> {
      await redis.config('RESETSTAT')
      const batch = range(count).map((at) => ({
        id: `${count}-${at}`,
        key: `${count}-${at % 3}`,
        delayMs: (at % 2) * 1e9,
      }))
      await queue.enqueue(...batch)
      return Number(infoOf(await redis.info('stats')).get('total_commands_processed'))
    }
    expect(await commandsFor(300)).toBe(await commandsFor(30))
  })

  it('stores and counts headers as the general path does, which a queue with perKey.maxLength takes', async () => {
    const backend = backendOn(server.url)
    const headers = { trace: 'é"' }
    const topic = new Topic('news', { backend })
    const queues = [new Queue('fast', { backend }), new Queue('general', { backend, perKey: { maxLength: 9 } })]
    const groups = [await topic.group('fast'), await topic.group('general', { perKey: { maxLength: 9 } })]
    for (const queue of queues) await queue.enqueueAll([1, 2].map((payload) => ({ payload, headers })))
    for (const payload of [1, 2]) await topic.publish(payload, { headers })

    for (const queue of [...queues, ...groups]) {
      const delivery = await queue.tryReceive()
      expect([delivery?.payload, delivery?.headers]).toEqual([1, headers])
      await delivery?.ack()
      const driver = backend.open(queue.name, { close: () => driver.close() })
      expect(await driver.usedBytes?.()).toBe(Buffer.byteLength('2traceé"'))
    }
  })

  it.each([{ colour: 'red' }, { colour: 0 }, { ifExists: 'later' }])(
    'leaves a message with an option that it does not know to the general path, which gets it: %j',
    (option) => {
      const { verb, args } = requests.enqueue([PLAIN, { ...PLAIN, id: 'b', ...option } as NewMessage])
      expect(verb).toBe('enqueue')
      expect(JSON.parse(args[0] as string).batch).toMatchObject([{ id: 'a' }, { id: 'b', ...option }])
    },
  )

  it('leaves an ack with a field that it does not know to the general path', () => {
    expect(requests.plainAcks([{ ...ACK, colour: 'red' } as SettleCommand], 'session')).toBeUndefined()
  })
})
