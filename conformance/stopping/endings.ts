import assert from 'node:assert/strict'
import type { QueueSource } from '../../src/contract/api/source.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { drain } from '../../src/sinks/drain.ts'
import { run } from '../../src/sinks/run.ts'
import { type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, nextNow } from '../steps.ts'
import { range, roundTrips, soon, tick, until } from '../wait.ts'

/** A source with `until` completes at its end, and not before. */
export const endings: Concern = {
  name: 'sources with an end',
  scenarios: [
    ...(['empty', 'idle'] as const).map((end) =>
      scenario(`a source until '${end}' ends at once on an empty queue`, async (bench) => {
        assert.deepEqual(await bench.atOnce('it ends', ran(bench.queue().source({ until: end })).done), [])
      }),
    ),

    ...(['empty', 'idle'] as const).map((end) =>
      scenario(`a source until '${end}' delivers all messages and then ends`, async (bench) => {
        const queue = bench.queue()
        await queue.enqueueAll(range(25).map((n) => ({ payload: String(n) })))
        assert.deepEqual(await soon('it ends', ran(queue.source({ until: end })).done), range(25).map(String))
        await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: 25 })
      }),
    ),

    scenario("until 'empty' waits for its own work, which may add to the queue", async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('3')
      const seen: string[] = []
      const handler = async ({ payload }: { readonly payload: string }) => {
        seen.push(payload)
        await roundTrips(queue)
        if (payload !== '0') await queue.enqueue(String(Number(payload) - 1))
      }
      await soon('it ends', run(pipe(queue.source({ until: 'empty' }), mergeMap(handler, 4))))
      assert.deepEqual(seen, ['3', '2', '1', '0'])
    }),

    scenario("until 'empty' does not wait for delayed messages or for those of other consumers", async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueueAll([{ payload: 'held' }, { payload: 'mine' }, { payload: 'later', delayMs: 60_000 }])
      const held = await nextNow(peer)
      assert.deepEqual(await bench.atOnce('it ends', ran(queue.source({ until: 'empty' })).done), ['mine'])
      assert.equal(await held.ack(), 'settled')
      await assertDepth(queue, { delayed: 1, claimed: 0 })
    }),

    waitingScenario("until 'idle' waits for delayed messages", async (bench) => {
      const queue = bench.queue()
      const clock = bench.stopwatch()
      await queue.enqueueAll([{ payload: 'now' }, { payload: 'later', delayMs: 150 }])
      assert.deepEqual(await soon('it ends', ran(queue.source({ until: 'idle' })).done), ['now', 'later'])
      bench.assertTook(clock(), 150)
    }),

    waitingScenario(
      "until 'idle' waits for the messages of other consumers, and delivers those that they release",
      async (bench) => {
        const queue = bench.queue()
        const peer = await bench.peer(queue)
        await queue.enqueueAll([{ payload: 'given back' }, { payload: 'acked' }])
        const [back, acked] = [await nextNow(peer), await nextNow(peer)]
        const running = ran(queue.source({ until: 'idle' }))
        await bench.throughout(60, () => !running.ended, 'it waits')
        await back.release()
        await until('it is delivered', () => running.seen.length === 1)
        await bench.throughout(60, () => !running.ended, 'it still waits')
        await acked.ack()
        // No hint follows an ack of another process, so the source notices it at its next poll.
        assert.deepEqual(await bench.within(200, 'it ends', running.done), ['given back'])
      },
    ),

    waitingScenario("until 'idle' waits for the retry of a failed message", async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      const attempts: number[] = []
      const source = queue.source({ until: 'idle' })
      for await (const delivery of source) {
        attempts.push(delivery.attempt)
        if (delivery.attempt < 3) await delivery.requeue({ delayMs: 40 })
        else await delivery.ack()
      }
      assert.deepEqual(attempts, [1, 2, 3])
    }),

    scenario('an RxJS subscriber completes when its last delivery is settled', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      let completed = false
      const held: { ack(): Promise<unknown> }[] = []
      queue.source({ until: 'empty', credit: 5 }).subscribe({
        next: (delivery) => held.push(delivery),
        complete: () => {
          completed = true
        },
      })
      await until('both come', () => held.length === 2)
      await roundTrips(queue)
      assert.equal(completed, false, 'it waits')
      for (const delivery of held) await delivery.ack()
      await until('it ends', () => completed)
    }),

    scenario('a drain ends a flow that would not end by itself', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll(range(12).map((n) => ({ payload: String(n) })))
      const summary = await soon('it ends', drain(pipe(queue.source(), mergeMap(tick, 3))))
      assert.deepEqual([summary.acked, summary.lost, summary.abandoned], [12, 0, 0])
    }),
  ],
}

/** Consumes and acks one after the other. */
function ran(source: QueueSource<string>) {
  const seen: string[] = []
  const result = { seen, ended: false, done: Promise.resolve(seen) }
  result.done = (async () => {
    for await (const delivery of source) {
      seen.push(delivery.payload)
      await delivery.ack()
    }
    result.ended = true
    return seen
  })()
  return result
}
