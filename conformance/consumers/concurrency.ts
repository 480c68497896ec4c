import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import type { Queue } from '../../src/queue.ts'
import { run } from '../../src/sinks/run.ts'
import { type Bench, type Concern, scenario, steadyScenario } from '../kit.ts'
import { assertDepth, filled, gate, nextNow, receive } from '../steps.ts'
import { callsOf, range, roundTrips, soon, until } from '../wait.ts'

/** A consumer claims only as many messages as it can work on. */
export const concurrency: Concern = {
  name: 'concurrency',
  scenarios: [
    scenario('with a limit of 4, exactly four handlers run, and four messages are claimed', async (bench) => {
      const queue = await filled(bench, 100)
      const watch = await watchClaimed(bench, queue)
      const running = counter()
      const full = gate()
      const handler = async () => {
        running.enter()
        if (running.most === 4) full.open()
        await full.opened
        await watch.look()
        running.leave()
      }
      await soon('all are handled', run(pipe(queue.source({ until: 'empty' }), mergeMap(handler, 4))))
      watch.assertAtMost(4)
      assert.equal(running.most, 4)
      await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: 100 })
    }),

    scenario('two processes with a limit of 2 each claim four messages together', async (bench) => {
      const queue = await filled(bench, 60)
      const watch = await watchClaimed(bench, queue)
      const consumers = [queue, await bench.peer(queue)]
      const runs = consumers.map((consumer) => run(pipe(consumer.source({ until: 'idle' }), mergeMap(watch.look, 2))))
      await soon('all are handled', Promise.all(runs))
      watch.assertAtMost(4)
      await assertDepth(queue, { ackedTotal: 60 })
    }),

    scenario('an RxJS subscriber never holds more than its credit', async (bench) => {
      const queue = await filled(bench, 20)
      const watch = await watchClaimed(bench, queue)
      const held: Delivery<number>[] = []
      const subscription = queue.source({ credit: 3 }).subscribe((delivery) => held.push(delivery))
      let acked = 0
      while (acked < 20) {
        await until('a delivery comes', () => held.length > 0)
        await watch.look()
        assert.ok(held.length <= 3, `${held.length} deliveries came without a settlement`)
        await held.shift()?.ack()
        acked += 1
      }
      subscription.unsubscribe()
      watch.assertAtMost(3)
    }),

    scenario('while a slow handler runs, another process can claim the next message', (bench) =>
      secondStaysFree(bench, (queue, hold) => {
        const finished = run(pipe(queue.source(), mergeMap(hold, 1)), { signal: hold.stop })
        return () => finished
      }),
    ),

    scenario('while the body of a loop runs, another process can claim the next message', (bench) =>
      secondStaysFree(bench, (queue, hold) => {
        const finished = (async () => {
          for await (const delivery of queue.source()) {
            await hold()
            await delivery.ack()
            break
          }
        })()
        return () => finished
      }),
    ),

    scenario('while an RxJS subscriber has used its one credit, another process can claim the next message', (bench) =>
      secondStaysFree(bench, (queue, hold) => {
        const source = queue.source()
        source.subscribe((delivery) => void hold().then(() => delivery.ack()))
        return () => source.stop()
      }),
    ),

    steadyScenario(
      'a consumer that requests nothing more claims nothing more, and keeps what it holds',
      async (bench) => {
        const queue = await filled(bench, 10, { leaseMs: bench.shortLeaseMs })
        const iterator = queue.source()[Symbol.asyncIterator]()
        const first = await soon('the first one', iterator.next())
        const claims = callsOf(bench.backend, 'claim')
        await bench.throughout(3 * bench.shortLeaseMs, async () => (await queue.stats()).claimed === 1, 'one is held')
        assert.equal(callsOf(bench.backend, 'claim'), claims)
        assert.equal(await first.value?.ack(), 'settled')
        await soon('the iterator ends', Promise.resolve(iterator.return?.()))
        await assertDepth(queue, { ready: 9, claimed: 0, ackedTotal: 1 })
      },
    ),

    scenario('a slow consumer of a full queue claims one message at a time', async (bench) => {
      const queue = await filled(bench, 500)
      const watch = await watchClaimed(bench, queue)
      let taken = 0
      for await (const delivery of queue.source()) {
        await watch.look()
        await delivery.ack()
        taken += 1
        if (taken === 20) break
      }
      watch.assertAtMost(1)
      await assertDepth(queue, { ready: 480, claimed: 0 })
    }),

    scenario('when as many messages arrive as consumers wait, each consumer gets one', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const waits = range(10).map((n) => receive(n % 2 ? queue : peer))
      await roundTrips(peer)
      await peer.enqueueAll(range(5).map((n) => ({ payload: `batch ${n}` })))
      for (const n of range(5)) await queue.enqueue(`single ${n}`)
      const deliveries = await soon('each gets one', Promise.all(waits))
      assert.equal(new Set(deliveries.map(({ payload }) => payload)).size, 10)
      assert.ok(deliveries.every(({ deliveryCount }) => deliveryCount === 1))
    }),
  ],
}

/** A handler that ends when the test lets it. */
interface Hold {
  (): Promise<void>
  readonly stop: AbortSignal
}

/** Checks that the second of two messages stays ready while a consumer works on the first. */
async function secondStaysFree(
  bench: Bench,
  consume: (queue: Queue<number>, hold: Hold) => () => Promise<unknown>,
): Promise<void> {
  const queue = await filled(bench, 2)
  const peer = await bench.peer(queue)
  const go = gate()
  const started = gate()
  const { signal, abort } = controlled()
  const hold = Object.assign(
    () => {
      started.open()
      return go.opened
    },
    { stop: signal },
  )
  const finish = consume(queue, hold)
  await soon('the handler starts', started.opened)
  await roundTrips(queue)
  await assertDepth(peer, { claimed: 1 })
  const second = await nextNow(peer)
  assert.deepEqual([second.payload, second.attempt, second.deliveryCount], [1, 1, 1])
  await second.ack()
  go.open()
  await until('the first is acked', async () => (await peer.stats()).ackedTotal === 2)
  abort()
  await soon('the consumer ends', finish())
}

export function controlled(): { readonly signal: AbortSignal; abort(): void } {
  const controller = new AbortController()
  return { signal: controller.signal, abort: () => controller.abort() }
}

function counter() {
  let now = 0
  let most = 0
  return {
    enter: () => {
      now += 1
      most = Math.max(most, now)
    },
    leave: () => {
      now -= 1
    },
    get most() {
      return most
    },
  }
}

/** Remembers the most claims that another process has seen at once. */
async function watchClaimed<T>(bench: Bench, queue: Queue<T>) {
  const peer = await bench.peer(queue)
  let most = 0
  return {
    async look(): Promise<void> {
      const { claimed } = await peer.stats()
      most = Math.max(most, claimed)
    },
    assertAtMost: (limit: number) => assert.ok(most <= limit, `${most} were claimed at once`),
  }
}
