/**
 * Consumers of a queue with limits on claims: they keep the limits together, and go on as soon as they can.
 */

import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import { RetryAfter } from '../../src/contract/errors/errors.ts'
import { deadLetter } from '../../src/operators/dead-letter.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { retryInPlace } from '../../src/operators/retry-in-place.ts'
import { pipe } from '../../src/pipe.ts'
import type { Queue } from '../../src/queue.ts'
import { run } from '../../src/sinks/run.ts'
import { type Bench, type Concern, having, type Scenario, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, assertDepths, nextNow, receive } from '../steps.ts'
import { range, roundTrips, soon, until } from '../wait.ts'

/** Handles all messages of a queue with three clients at once. */
async function handleAll(
  bench: Bench,
  options: Partial<QueueOptions<string>>,
  keys: readonly string[],
  work: (delivery: Delivery<string>, queue: Queue<string>) => Promise<void>,
): Promise<void> {
  const queue = bench.queue(options)
  await queue.enqueueAll(keys.map((key, n) => ({ payload: String(n), key })))
  const clients = [queue, await bench.peer(queue), await bench.peer(queue)]
  // A failed check in `work` only fails an attempt, and the next attempt could pass.
  const errors: unknown[] = []
  const flows = clients.map((client) =>
    run(
      pipe(
        client.source({ until: 'idle' }),
        mergeMap((delivery) => work(delivery, client), 4),
      ),
      { onFailure: ({ error }) => errors.push(error) },
    ),
  )
  await soon('all messages are done', Promise.all(flows))
  assert.deepEqual(errors, [])
  await assertDepths(queue, { ackedTotal: keys.length, limited: 0 })
}

const TOGETHER: readonly Scenario[] = [
  scenario('the consumers of all processes keep `maxClaimed` and `concurrency` together', async (bench) => {
    const working: string[] = []
    const limits = { perKey: { concurrency: 2 }, limits: { maxClaimed: 5 } }
    await handleAll(
      bench,
      limits,
      range(60).map((n) => (n % 4 ? 'a' : `b${n % 3}`)),
      async ({ key = '' }, queue) => {
        working.push(key)
        assert.ok(working.length <= 5, `${working}`)
        assert.ok(working.filter((other) => other === key).length <= 2, `${working}`)
        await queue.size()
        working.splice(working.indexOf(key), 1)
      },
    )
  }),

  waitingScenario(
    'the consumers of all processes start no more messages in any window than the `rate` allows',
    async (bench) => {
      const starts: number[] = []
      const rate = { limit: 3, perMs: 100 }
      await handleAll(bench, { rate }, range(14).map(String), async ({ id }, queue) => {
        const message = await queue.explain(id)
        assert.ok(message.state === 'claimed')
        starts.push(message.claimedAt)
      })
      starts.sort((a, b) => a - b)
      for (const [index, at] of starts.slice(rate.limit).entries())
        assert.ok(at - (starts[index] as number) >= rate.perMs, `${starts}`)
    },
  ),

  scenario(
    'with a `concurrency` of 1, the messages of a key are handled in order, also the failed ones',
    async (bench) => {
      const done: Record<string, number[]> = { a: [], b: [], c: [] }
      const keys = range(30).map((n) => 'abc'.charAt(n % 3))
      await handleAll(bench, { perKey: { concurrency: 1 } }, keys, async (delivery) => {
        const n = Number(delivery.payload)
        if (n % 5 === 0 && delivery.attempt === 1) return void (await delivery.requeue({ delayMs: 5 }))
        done[delivery.key ?? '']?.push(n)
      })
      for (const numbers of Object.values(done))
        assert.deepEqual(
          numbers,
          numbers.toSorted((a, b) => a - b),
        )
    },
  ),
]

const WAKING: readonly Scenario[] = [
  scenario('a waiting consumer gets its message when another process settles one', async (bench) => {
    for (const options of [{ limits: { maxClaimed: 1 } }, { perKey: { concurrency: 1 } }]) {
      const queue = bench.queue(options)
      const peer = await bench.peer(queue)
      await queue.enqueueAll([
        { payload: 'a', key: 'k' },
        { payload: 'b', key: 'k' },
      ])
      const first = await nextNow(queue)
      const waiting = receive(peer)
      await roundTrips(peer)
      await first.ack()
      assert.equal((await soon('the next message', waiting)).payload, 'b')
    }
  }),

  scenario('a waiting consumer gets its message when its key is resumed', async (bench) => {
    const queue = bench.queue({ perKey: {} })
    const peer = await bench.peer(queue)
    await queue.pause({ key: 'k' })
    const waiting = receive(peer)
    await queue.enqueue('a', { key: 'k' })
    await roundTrips(peer)
    await assertDepth(queue, { ready: 1, limited: 1 })
    await queue.resume({ key: 'k' })
    assert.equal((await soon('the message', waiting)).payload, 'a')
  }),
]

const RETRY_AFTER: readonly Scenario[] = [
  waitingScenario('a RetryAfter lets all processes wait, counts no attempt, and is no failure', async (bench) => {
    const queue = bench.queue({ maxDeliveries: 1 })
    const peer = await bench.peer(queue)
    await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
    const failures: unknown[] = []
    const attempts: string[] = []
    const stopped = new AbortController()
    let rested = () => 0
    const policies = [deadLetter({ when: () => true }), retryInPlace({ times: 3 })] as const
    const work = async ({ payload, attempt, deliveryCount }: Delivery<string>) => {
      attempts.push(`${payload}${attempt}${deliveryCount}`)
      if (deliveryCount === 1 && payload === 'a') {
        rested = bench.stopwatch()
        throw new RetryAfter(bench.briefMs)
      }
      if (payload === 'b') stopped.abort()
    }
    const flow = run(pipe(queue.source(), ...policies, mergeMap(work, 1)), {
      signal: stopped.signal,
      drainMs: 60_000,
      onFailure: (failure) => failures.push(failure),
    })
    flow.catch(() => {})
    await bench.briefly(async () => {
      await until('the rest begins', async () => (await peer.stats()).limited > 0)
      assert.equal(await peer.tryReceive(), undefined)
    })
    await soon('all is done', flow)
    bench.assertTook(rested(), bench.briefMs)
    assert.deepEqual([attempts, failures], [['a11', 'a12', 'b11'], []])
    await assertDepths(queue, { ackedTotal: 2 })
  }),
]

export const limitedFlows: Concern = {
  name: 'flows from a queue with limits on claims',
  needs: having('claimLimits'),
  scenarios: [...TOGETHER, ...WAKING, ...RETRY_AFTER],
}
