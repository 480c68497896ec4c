import { batch, collect, consume, type Delivery, deadLetter, json, mergeMap, pipe, Queue, toQueue } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'
import { expectStats, filled, memoryQueue, queueOn } from '../../support/queues.ts'

function schemaOf<T>(validate: (value: unknown) => { value: T } | Promise<{ value: T }>) {
  return { '~standard': { version: 1 as const, vendor: 'test', validate } }
}

async function withDeadLetters(options = {}) {
  const { queue } = memoryQueue<string>(options)
  await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
  await consume(queue.source({ until: 'empty' }), (delivery) => delivery.deadLetter('no'))
  return queue
}

describe('a function of the user may be async', () => {
  it.each(['one queue', 'a list'])('as the map of toQueue, for %s', async (to) => {
    const { backend, source } = await filled('a')
    const out = queueOn(backend)
    await toQueue(source, to === 'a list' ? [out] : out, async ({ payload }) => `${payload}!`)
    expect(await out.tryTake()).toBe('a!')
  })

  it('as the key of a batch, and fails its own message alone', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue('(aAbBx)|', undefined, { maxDeliveries: 1 })
      const by = async ({ id }: Delivery<string>) => {
        await frames(id === 'a' ? 2 : 1)
        if (id === 'x') throw new Error('no')
        return id.toLowerCase()
      }
      const ids = mergeMap((members: Delivery<string>[]) => members.map(({ id }) => id).join(''), 1)
      const flow = pipe(queue.source(), batch({ size: 10, withinMs: 5, by }), ids)
      expect((await collect(flow, { onFailure() {} })).sort()).toEqual(['aA', 'bB'])
      expect(queue.inspect().stats.dead).toBe(1)
    }))

  it.each(['purgeAll', 'requeueAll'] as const)('as the filter of %s', async (verb) => {
    const queue = await withDeadLetters()
    expect(await queue.deadLetters[verb](async ({ payload }) => payload === 'a')).toBe(1)
    await expectStats(queue, { dead: 1 })
  })

  it('as the schema of dead letters and of a peek', async () => {
    const queue = await withDeadLetters({ schema: schemaOf(async (value) => ({ value })) })
    expect(await queue.deadLetters.requeueAll(({ payload }) => payload === 'a')).toBe(1)
    const payloads: unknown[] = []
    for (const listing of [queue.peek(), queue.deadLetters])
      for await (const each of listing) payloads.push(each.payload)
    expect(payloads).toEqual(['a', 'b'])
  })

  it('as a codec', async () => {
    const codec = {
      name: 'slow',
      encode: async (value: string) => json().encode(value),
      decode: async (bytes: Uint8Array) => json<string>().decode(bytes),
    }
    const { queue } = memoryQueue<string>({ codec, schema: schemaOf((value) => ({ value: `${value}!` })) })
    await expect(queue.enqueue(new Map() as never)).rejects.toThrow('payload')
    await queue.enqueue('a')
    expect(await queue.tryTake()).toBe('a!')
  })
})

describe('a schema whose output is not its input', () => {
  it('does not keep a message from moving to another queue', async () => {
    const schema = schemaOf((value) => ({ value: new Date(value as string) }))
    const { queue, backend } = memoryQueue({ schema })
    const to = new Queue('failed', { backend, schema })
    onTestFinished(async () => void (await to.close()))
    await queue.enqueue('2030-01-01T00:00:00Z' as never)
    const flow = pipe(queue.source({ until: 'empty' }), deadLetter({ to, when: () => true }))
    await consume(flow, () => Promise.reject(new Error('no')), { onFailure() {} })
    expect(await to.tryTake()).toEqual(new Date('2030-01-01T00:00:00Z'))
  })
})
