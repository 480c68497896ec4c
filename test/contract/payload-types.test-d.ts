import type { StandardSchemaV1 } from '@standard-schema/spec'
import {
  batch,
  type Delivery,
  deadLetter,
  filter,
  json,
  pipe,
  Queue,
  type QueueOptions,
  Topic,
  toQueue,
} from 'millrace'
import { memoryBackend } from 'millrace/memory'
import type { Observable } from 'rxjs'
import { describe, expectTypeOf, it } from 'vitest'

const backend = memoryBackend()
declare const dated: StandardSchemaV1<{ at: string }, { at: Date }>
declare const vague: StandardSchemaV1<unknown, { at: Date }>
declare const db: object

describe('a queue with a schema', () => {
  const queue = new Queue('q', { backend, schema: dated })

  it('takes the input of the schema, and delivers its output', async () => {
    await queue.enqueue({ at: '2030' })
    await queue.enqueueAll([{ payload: { at: '2030' } }])
    await queue.request({ at: '2030' })
    queue.enqueueIn(db, { at: '2030' })
    await (await queue.receive())?.forward(queue, { at: '2030' })
    await toQueue(queue.source(), queue, async ({ payload }) => ({ at: payload.at.toISOString() }))
    pipe(queue.source(), deadLetter({ to: queue }))
    // @ts-expect-error: the schema refuses a Date
    await queue.enqueue({ at: new Date() })
    expectTypeOf(await queue.take()).toEqualTypeOf<{ at: Date } | undefined>()
  })

  it('does the same as a topic, and with a codec', async () => {
    const topic = new Topic('t', { backend, schema: dated, codec: json<{ at: string }>() })
    await topic.publish({ at: '2030' })
    await (await topic.group('g')).enqueue({ at: '2030' })
    expectTypeOf(topic.source({ group: 'g' })).toExtend<Observable<Delivery<{ at: Date }>>>()
  })

  it('is still a queue of its output', async () => {
    const options: QueueOptions<{ at: Date }> = { backend, schema: dated }
    const queues: Queue<{ at: Date }>[] = [queue, new Queue('q', options), new Queue('q', { backend, schema: dated })]
    const topic: Topic<{ at: Date }> = new Topic('t', { backend, schema: dated })
    await topic.publish({ at: new Date() })
    await new Queue<{ at: Date }>('q', { backend, schema: dated }).enqueue({ at: new Date() })
    const first = <T>(each: Queue<T>) => each.take()
    expectTypeOf(await first(queue)).toEqualTypeOf<{ at: Date } | undefined>()
    const mixed = [queue]
    mixed.push(...queues)
  })

  it('takes its output where the schema does not name its input', async () => {
    const queue = new Queue('q', { backend, schema: vague })
    await queue.enqueue({ at: new Date() })
    // @ts-expect-error: not every value
    await queue.enqueue(1)
    const send = <T>(schema: StandardSchemaV1<T, T>, payload: T) => new Queue('q', { backend, schema }).enqueue(payload)
    expectTypeOf(send).toBeFunction()
  })
})

describe('operators', () => {
  const source = new Queue<string | number>('q', { backend }).source()

  it('narrow the payload by a type guard', () => {
    const isText = (delivery: Delivery<string | number>): delivery is Delivery<string> =>
      typeof delivery.payload === 'string'
    expectTypeOf(pipe(source, filter(isText, { otherwise: 'ack' }))).toExtend<Observable<Delivery<string>>>()
    const inline = pipe(
      source,
      filter((d): d is Delivery<number> => d.payload === 1, { otherwise: 'ack' }),
    )
    expectTypeOf(inline).toExtend<Observable<Delivery<number>>>()
  })

  it('take async functions', async () => {
    pipe(source, batch({ size: 1, withinMs: 1, by: async ({ payload }) => payload }))
    const codec = { name: 'slow', encode: async (_: string) => new Uint8Array(), decode: async () => 'a' }
    const queue = new Queue('q', { backend, codec })
    expectTypeOf(await queue.take()).toEqualTypeOf<string | undefined>()
    await queue.deadLetters.purgeAll(async () => true)
  })
})
