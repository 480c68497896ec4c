import assert from 'node:assert/strict'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { run } from '../../src/sinks/run.ts'
import { crashOnce } from '../doomed.ts'
import { withoutPolls } from '../hinted.ts'
import { type Concern, scenario, steadyScenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, nextNow, receive } from '../steps.ts'
import { assertPending, range, roundTrips, soon, startWaiting, until } from '../wait.ts'

/** A paused queue delivers nothing, and still takes messages and settlements. */
export const pausing: Concern = {
  name: 'pausing',
  scenarios: [
    scenario('a pause that has to be repeated does not undo the resume that follows it', async (bench) => {
      const queue = bench.queue()
      await queue.size()
      bench.backend.inject({ verb: 'pause', kind: 'fail-reply', times: 1 })
      await Promise.all([queue.pause(), queue.resume()])
      assert.equal((await queue.stats()).paused, false)
    }),

    steadyScenario('a wait on a paused queue ends with undefined, in every process', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      await queue.pause()
      for (const each of [queue, await bench.peer(queue)])
        assert.equal(await each.receive({ timeoutMs: 30 }), undefined)
    }),

    scenario('no process can claim from a paused queue', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      await queue.pause()
      for (const each of [queue, peer]) {
        assert.equal(await each.tryReceive(), undefined)
        assert.equal(await each.tryTake(), undefined)
      }
      await assertDepth(peer, { ready: 2, claimed: 0, paused: true })
      await peer.resume()
      assert.deepEqual(await drainPayloads(queue), ['a', 'b'])
      await assertDepth(queue, { paused: false })
    }),

    scenario('a paused queue still takes messages and settlements', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll(range(4).map((n) => ({ payload: String(n) })))
      const [ack, requeue, dead, release] = [
        await nextNow(queue),
        await nextNow(queue),
        await nextNow(queue),
        await nextNow(queue),
      ]
      await queue.pause()
      assert.equal((await queue.enqueue('new')).status, 'enqueued')
      assert.equal(await ack.ack(), 'settled')
      assert.equal(await requeue.requeue(), 'settled')
      assert.equal(await dead.deadLetter('no'), 'settled')
      assert.equal(await release.release(), 'settled')
      await assertDepth(queue, { ready: 3, claimed: 0, dead: 1, ackedTotal: 1 })
      await queue.resume()
      assert.deepEqual(await drainPayloads(queue), ['1', '3', 'new'])
    }),

    steadyScenario('a lease is renewed while its queue is paused', async (bench) => {
      const leaseMs = bench.shortLeaseMs
      const queue = bench.queue({ leaseMs })
      await queue.enqueue('a')
      const held = await nextNow(queue)
      await queue.pause()
      await bench.pass(2 * leaseMs)
      assert.equal(held.signal.aborted, false)
      assert.equal(await held.ack(), 'settled')
    }),

    scenario('a waiting consumer gets nothing during a pause, and its message right after it', async (bench) => {
      const queue = bench.queue({ backend: withoutPolls(bench.backend) })
      const peer = await bench.peer(queue)
      const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(queue) }))
      await peer.pause()
      await peer.enqueue('a')
      await assertPending(queue, 'the waiter waits', wait)
      await peer.resume()
      const delivery = await bench.atOnce('the waiter is woken', wait)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
    }),

    scenario('a resume wakes as many consumers as there are messages', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.pause()
      await queue.enqueueAll(range(6).map((n) => ({ payload: String(n) })))
      const waits = range(6).map((n) => receive(n % 2 ? queue : peer))
      await roundTrips(peer)
      await queue.resume()
      const deliveries = await soon('all are woken', Promise.all(waits))
      assert.equal(new Set(deliveries.map(({ id }) => id)).size, 6)
    }),

    waitingScenario('a message whose delay ends during a pause comes after the pause', async (bench) => {
      const queue = bench.queue()
      await queue.pause()
      await queue.enqueue('a', { delayMs: 60 })
      const wait = receive(queue)
      await bench.pass(150)
      await assertDepth(queue, { claimed: 0 })
      await queue.resume()
      assert.equal((await wait).payload, 'a')
    }),

    scenario('a pause outlasts the queue object that began it', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      await queue.pause()
      const peer = await bench.peer(queue)
      await queue.close()
      assert.equal(await peer.tryReceive(), undefined)
      await assertDepth(peer, { paused: true, ready: 1 })
      await peer.resume()
      assert.equal((await nextNow(peer)).payload, 'a')
    }),

    scenario('a second pause or resume changes nothing', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      await queue.pause()
      await queue.pause()
      await queue.resume()
      assert.equal((await nextNow(queue)).payload, 'a')
      await queue.resume()
      await assertDepth(queue, { paused: false })
    }),

    scenario('a pause stops a running consumer between two messages', async (bench) => {
      const queue = bench.queue<number>()
      const peer = await bench.peer(queue)
      await queue.enqueueAll(range(50).map((payload) => ({ payload })))
      const seen: number[] = []
      const handler = async ({ payload }: { readonly payload: number }) => {
        seen.push(payload)
        if (payload === 10) await peer.pause()
      }
      const running = run(pipe(queue.source({ until: 'idle' }), mergeMap(handler, 1)))
      await until('the pause is there', async () => (await peer.stats()).paused)
      await until('nothing is in flight', async () => (await peer.stats()).claimed === 0)
      const stoppedAt = seen.length
      assert.ok(stoppedAt <= 12, `${stoppedAt} were handled`)
      await roundTrips(queue)
      assert.equal(seen.length, stoppedAt, 'the run waits')
      await peer.resume()
      await soon('the run goes on', running)
      assert.deepEqual(seen, range(50))
    }),

    scenario("a source until 'empty' waits while a queue with messages is paused", async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      await queue.pause()

      const seen: string[] = []
      const running = run(
        pipe(
          queue.source({ until: 'empty' }),
          mergeMap(({ payload }) => void seen.push(payload), 1),
        ),
      )
      await assertPending(queue, 'the run waits', running)
      await queue.resume()
      await soon('the run ends', running)
      assert.deepEqual(seen, ['a'])
    }),

    waitingScenario('a message whose lease ends during a pause comes back after the pause', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      await crashOnce(bench, queue, () => queue.pause())
      await until('the lease ends', async () => {
        assert.equal(await peer.tryReceive(), undefined)
        return (await peer.stats()).ready === 1
      })
      await peer.resume()
      assert.equal((await receive(peer)).attempt, 2)
    }),
  ],
}
