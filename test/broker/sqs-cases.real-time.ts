/** The cases that each emulator of SQS must pass, beyond the promises of all brokers. */
import { consume, type Delivery, deadLetter, mergeMap, pipe, Queue, retryLater, run } from 'millrace'
import { brokerSource, sqs } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import { expect, it, onTestFinished, vi } from 'vitest'
import { numbers } from '../support/broker/rigs/rig.ts'
import { openSqs, type SqsQueue, setRedrive } from '../support/broker/rigs/sqs.ts'
import { pause } from '../support/real-time.ts'
import { passesFifoBatchCases } from './sqs-fifo-batch.real-time.ts'

const untilEmpty = { until: 'empty' } as const
const fails = () => Promise.reject(new Error('no'))
const newQueue = () => new Queue('failed', { backend: memoryBackend() })

export function passesSqsCases(port: number): void {
  async function open(name: string, bodies: readonly string[], groups?: number): Promise<SqsQueue> {
    const queue = await openSqs(port, name, groups)
    onTestFinished(queue.close)
    await queue.send(bodies)
    return queue
  }

  passesFifoBatchCases(open)

  it('keeps the order within each group of a FIFO queue, on many lanes', async () => {
    const source = brokerSource<number>('fifo', (await open('fifo-orders', numbers(8), 2)).broker, untilEmpty)
    const done: Record<string, number[]> = { 'group-0': [], 'group-1': [] }
    await consume(source, ({ key = '', payload }) => pause(40 - 5 * payload).then(() => done[key]?.push(payload)), {
      concurrency: 8,
    })
    expect(done).toEqual({ 'group-0': [0, 2, 4, 6], 'group-1': [1, 3, 5, 7] })
  })

  it('does not take a FIFO queue for empty while its own message holds the group', async () => {
    const source = brokerSource('fifo', (await open('fifo-unpatched', numbers(3), 1)).broker, untilEmpty)
    // The first message is acked in the middle of the next poll.
    const handle = ({ payload }: Delivery<unknown>) => pause(payload === 0 ? 600 : 0)
    expect(await consume(source, handle, { concurrency: 4 })).toMatchObject({ acked: 3 })
  })

  it('needs at most two receives for each message of one FIFO group', async () => {
    const { client, url } = await open('fifo-count', numbers(20), 1)
    const receive = vi.spyOn(client, 'receiveMessage')
    const handle = vi.fn()
    const source = brokerSource('count', sqs(client, url))
    await consume(source, () => handle() ?? (handle.mock.calls.length === 20 && void source.stop()), {
      concurrency: 10,
    })
    expect(receive.mock.calls.length).toBeLessThanOrEqual(40)
  })

  it('moves a body of plain text out of the way of its FIFO group', async () => {
    const queue = await open('fifo-poison', ['1', 'plain text', '2'], 1)
    const to = newQueue()
    const handle = vi.fn(({ payload }: Delivery<unknown>) => payload)
    await run(
      pipe(brokerSource('poison', queue.broker, untilEmpty), deadLetter({ to, all: true }), mergeMap(handle, 4)),
    )
    expect(handle.mock.results.map(({ value }) => value)).toEqual([1, 2])
    expect(await to.stats()).toSatisfy(({ ready, dead }) => ready + dead === 1)
    expect(await queue.left()).toBe(0)
  })

  it('takes the limit of a redrive policy without a queue for poison, because SQS keeps the message', async () => {
    const [queue, dead] = [await open('kept', ['1', '2']), await open('kept-dead', [])]
    await setRedrive(queue, dead, 2)
    expect(await consume(brokerSource('kept', queue.broker, untilEmpty), () => {})).toMatchObject({ acked: 2 })
  })

  it('lets deadLetter move a message before the redrive policy does', async () => {
    const [queue, dead] = [await open('redriven', ['1']), await open('redriven-dead', [])]
    await setRedrive(queue, dead, 2)
    const to = newQueue()
    const source = brokerSource('redriven', queue.broker, untilEmpty)
    await run(
      pipe(
        source,
        deadLetter({ to }),
        retryLater(() => 0),
        mergeMap(fails, 1),
      ),
    )
    expect([await to.tryTake(), await queue.left(), await dead.left()]).toEqual([1, 0, 0])
  })

  it('gives a handler the message of the SDK as delivery.raw', async () => {
    const { client, url, broker } = await open('fifo-raw', [])
    await client.sendMessage({
      QueueUrl: url,
      MessageBody: '1',
      MessageGroupId: 'a',
      MessageDeduplicationId: '1',
      MessageAttributes: { seal: { DataType: 'Binary', BinaryValue: Uint8Array.of(0, 255) } },
    })
    const rawOf = vi.fn(({ raw }) => raw)
    await consume(brokerSource('raw', broker, untilEmpty), rawOf)
    expect(rawOf.mock.results[0]?.value).toMatchObject({
      Attributes: { SequenceNumber: expect.stringMatching(/^\d+$/) },
      MessageAttributes: { seal: { BinaryValue: Uint8Array.of(0, 255) } },
    })
  })
}
