/** A stop keeps the order on a real broker that redelivers in the order of the releases. */
import { once } from 'node:events'
import { batch, consume, type Delivery, mapPayload, mergeMap, oneAtATime, pipe, RetryAfter, run } from 'millrace'
import { brokerSource } from 'millrace/broker'
import type { Observable } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, type RigQueue } from '../support/broker/rigs/rig.ts'
import { gate, until } from '../support/wait.ts'
import { LONG_LEASE_MS } from './promises.real-time.ts'

type Work = (deliveries: Delivery<number> | Delivery<number>[]) => Promise<void>

const options = { leaseMs: LONG_LEASE_MS, onWarning() {} }
const stage = mapPayload((payload: number) => payload, { concurrency: 8, ordered: true })

/** Each flow holds all `count` messages at its stop, so no message is on its way then. */
export function keepsOrder(open: () => Promise<RigQueue>, count: number): void {
  const inTurn = (source: Observable<Delivery<number>>, work: Work) =>
    pipe(source, stage, oneAtATime({ by: () => 'a' }), mergeMap(work, 4))
  const onlyInTurn: typeof inTurn = (source, work) => pipe(source, oneAtATime({ by: () => 'a' }), mergeMap(work, 4))
  const inBatches: typeof inTurn = (source, work) =>
    pipe(source, stage, batch({ size: count / 2, withinMs: LONG_LEASE_MS }), mergeMap(work, 1))
  const prefetched: typeof inTurn = (source, work) => pipe(source, mergeMap(work, 1, { prefetch: count }))
  const cooling: typeof inTurn = (source) =>
    pipe(
      source,
      mergeMap(() => Promise.reject(new RetryAfter(LONG_LEASE_MS)), 2),
    )
  const CASES = [
    { name: 'a stage and oneAtATime', flowOf: inTurn },
    { name: 'a stage and batches', flowOf: inBatches },
    { name: 'a prefetch, after a long drain', flowOf: prefetched, key: () => 'a', drainMs: 1_200 },
    { name: 'oneAtATime, after a long drain', flowOf: onlyInTurn, drainMs: 1_200 },
    { name: 'a key that cools down', flowOf: cooling, key: () => 'a' },
  ]

  describe('a stop keeps the order, and costs one delivery,', () => {
    it.concurrent.for(CASES)('with $name', async ({ flowOf, key, drainMs }, { onTestFinished }) => {
      const { broker, send, close } = await open()
      onTestFinished(close)
      await send(numbers(count))
      let received = 0
      const receive: typeof broker.receive = async (...call) => {
        const messages = await broker.receive(...call)
        received += messages.length
        return messages
      }
      const source = brokerSource<number>('order', { ...broker, receive }, { ...options, key })
      const hang: Work = async (deliveries) => {
        const [{ signal }] = [deliveries].flat()
        await once(signal, 'abort')
        throw signal.reason
      }
      const working = run(flowOf(source, hang))
      await Promise.race([working, until('the flow holds all messages', () => received === count)])
      await Promise.all([source.stop({ drainMs }), working])

      const seen: string[] = []
      const allSeen = gate()
      const next = brokerSource<number>('order', broker, options)
      const reading = consume(
        next,
        ({ payload, attempt }) => seen.push(`${payload}/${attempt}`) === count && allSeen.open(),
      )
      await allSeen.promise
      await Promise.all([next.stop(), reading])
      expect(seen).toEqual(numbers(count).map((payload) => `${payload}/2`))
    })
  })
}
