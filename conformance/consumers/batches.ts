/**
 * How many messages a consumer of batches claims.
 */

import assert from 'node:assert/strict'
import { batch, concatMap, type Delivery, type Flow, forEach, mergeMap, pipe, run } from '../../src/index.ts'
import { type Concern, waitingScenario } from '../kit.ts'
import { assertDepth } from '../steps.ts'
import { range, soon, until } from '../wait.ts'

export type Batch = readonly Delivery<number>[]
type Work = (deliveries: Batch) => Promise<void>

type Worker = (flow: Flow<Delivery<number>[]>, work: Work, signal: AbortSignal) => Promise<unknown>

/** The ways to work on batches, and how many of them each may work on at once. */
const WORKERS: readonly (readonly [name: string, atOnce: number, worker: Worker])[] = [
  ['mergeMap with two lanes', 2, (flow, work, signal) => run(pipe(flow, mergeMap(work, 2)), { signal })],
  ['concatMap', 1, (flow, work, signal) => run(pipe(flow, concatMap(work)), { signal })],
  ['forEach', 1, (flow, work, signal) => forEach(flow, work, { signal })],
]

export const batches: Concern = {
  name: 'batches',
  scenarios: [
    ...WORKERS.map(([name, atOnce, worker]) =>
      waitingScenario(`${name} claims at most ${10 * atOnce} messages for batches of ten`, async (bench) => {
        const queue = bench.queue<number>()
        const peer = await bench.peer(queue)
        const stop = new AbortController()
        let [running, mostRunning, mostClaimed] = [0, 0, 0]
        const work = async (deliveries: Batch) => {
          running += 1
          mostRunning = Math.max(mostRunning, running)
          for (const _ of range(3)) {
            await bench.pass(5)
            mostClaimed = Math.max(mostClaimed, (await peer.stats()).claimed)
          }
          for (const delivery of deliveries) await delivery.ack()
          running -= 1
        }
        const working = worker(pipe(queue.source(), batch({ size: 10, withinMs: 5 })), work, stop.signal)
        // The messages arrive so slowly that some batches are not full.
        for (const n of range(100)) {
          await peer.enqueue(n)
          if (n % 10 < 3) await bench.pass(6)
        }
        await until('all are handled', async () => (await peer.stats()).ackedTotal === 100)
        stop.abort()
        await soon('it ends', working)
        assert.ok(mostRunning <= atOnce, `${mostRunning} handlers ran at once`)
        assert.ok(mostClaimed <= 10 * atOnce, `${mostClaimed} were claimed at once`)
        await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: 100 })
      }),
    ),
  ],
}
