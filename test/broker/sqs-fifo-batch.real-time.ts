/** `fifoBatch` on an emulator. moto puts several messages of a group into one answer, as SQS does. fauxqs never does. */
import { batch, consume, type Delivery, mergeMap, pipe, RetryAfter, run } from 'millrace'
import { brokerSource, sqs } from 'millrace/broker'
import { describe, expect, it, vi } from 'vitest'
import { numbers } from '../support/broker/rigs/rig.ts'
import { type SqsQueue, setRedrive } from '../support/broker/rigs/sqs.ts'
import { gate, until } from '../support/wait.ts'
import { watchOrder } from './group-order.ts'
import { LONG_LEASE_MS } from './promises.real-time.ts'

type Open = (name: string, bodies: readonly string[], groups?: number) => Promise<SqsQueue>

const LANES = { concurrency: 10, retry: () => 0, onFailure() {} }

function sourceOf({ client, url }: SqsQueue) {
  return brokerSource<number>('fifo', sqs(client, url, { fifoBatch: 10 }), { leaseMs: LONG_LEASE_MS })
}

async function workOff(
  queue: SqsQueue,
  work: (source: ReturnType<typeof sourceOf>) => Promise<unknown>,
): Promise<void> {
  const source = sourceOf(queue)
  const emptying = until('the queue is empty', async () => (await queue.left()) === 0)
  await Promise.all([work(source), emptying.finally(() => source.stop())])
}

export function passesFifoBatchCases(open: Open): void {
  describe('with fifoBatch', () => {
    it('two workers keep the order through failures and RetryAfter', async () => {
      const queue = await open('fifo-two', numbers(30), 3)
      const errors = new Map([4, 8, 15, 22].map((id) => [id, id < 10 ? new Error('no') : new RetryAfter(20)]))
      const { handle, done, outOfOrder } = watchOrder(3, ({ payload }) => {
        const error = errors.get(payload)
        if (errors.delete(payload)) throw error
      })
      const workers = [0, 1_000].map((delayMs) => ({ ...LANES, retry: () => delayMs }))
      await Promise.all(workers.map((options) => workOff(queue, (source) => consume(source, handle, options))))
      expect([done.size, outOfOrder]).toEqual([30, []])
    })

    it('a stop leaves no claim, and the next worker goes on in order, in batches', async () => {
      const queue = await open('fifo-stopped', numbers(12), 2)
      const { handle, done, outOfOrder } = watchOrder(2)
      const [source, hung] = [sourceOf(queue), gate()]
      function hang({ signal }: Delivery<number>): Promise<never> {
        hung.open()
        return new Promise((_, fail) => signal.addEventListener('abort', () => fail(signal.reason)))
      }
      const working = consume(source, (delivery) => (delivery.payload === 2 ? hang : handle)(delivery), LANES)
      await hung.promise
      await Promise.all([source.stop(), working])
      const inBatches = mergeMap((members: readonly Delivery<number>[]) => Promise.all(members.map(handle)), 2)
      await workOff(queue, (next) => run(pipe(next, batch({ size: 5, withinMs: 10 }), inBatches)))
      expect([done.size, outOfOrder]).toEqual([12, []])
    })

    it('the redrive policy moves only the poison message', async () => {
      const [queue, dead] = [await open('fifo-redriven', numbers(6), 1), await open('fifo-dead', [])]
      await setRedrive(queue, dead, 3)
      const handle = vi.fn(({ payload }: Delivery<number>) => payload === 1 && Promise.reject(new Error('no')))
      await workOff(queue, (source) => consume(source, handle, LANES))
      expect(handle.mock.calls.map(([{ payload }]) => payload)).toEqual([0, 1, 1, 1, 2, 3, 4, 5])
      expect(await dead.left()).toBe(1)
    })
  })
}
