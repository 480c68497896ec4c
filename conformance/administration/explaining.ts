import assert from 'node:assert/strict'
import type { Explanation } from '../../src/contract/driver/driver.ts'
import { ClosedError } from '../../src/contract/errors/errors.ts'
import { deadLetter } from '../../src/operators/dead-letter.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import { Queue } from '../../src/queue.ts'
import { drain } from '../../src/sinks/drain.ts'
import { type Concern, scenario, waitingScenario } from '../kit.ts'
import { enqueueMany, makeDeadLetters, nextNow } from '../steps.ts'
import { isAboutNow } from '../time.ts'
import { range, soon, until } from '../wait.ts'

const HOUR_MS = 3_600_000

/** A person can list the queues of a store, and find out why a message waits. */
export const explaining: Concern = {
  name: 'explaining',
  scenarios: [
    scenario('explain() counts the messages before a ready one', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await enqueueMany(
        queue,
        bench.features,
        range(100).map((n) => ({ id: String(n), payload: 'x', priority: n % 2 })),
      )
      assert.deepEqual(await peer.explain('0'), { state: 'ready', ahead: 0, attempt: 1 })
      assert.deepEqual(await peer.explain('98'), { state: 'ready', ahead: 49, attempt: 1 })
      assert.deepEqual(await peer.explain('99'), { state: 'ready', ahead: 99, attempt: 1 })
      for (const _ of range(10)) await (await nextNow(queue)).ack()
      assert.deepEqual(await peer.explain('99'), { state: 'ready', ahead: 89, attempt: 1 })
      await peer.pause()
      assert.deepEqual(await queue.explain('99'), { state: 'paused', ahead: 89, attempt: 1 })
    }),

    scenario('with ageing, explain() counts the messages that will be delivered before', async (bench) => {
      const queue = bench.queue({ ageing: { stepMs: HOUR_MS, cap: 10 } })
      await queue.enqueueAll([5, 20, 1, 5].map((priority, n) => ({ id: `${n}`, payload: 'x', priority })))
      const aheads = await Promise.all(['0', '1', '2', '3'].map(async (id) => aheadIn(await queue.explain(id))))
      assert.deepEqual(aheads, [1, 3, 0, 2])
    }),

    waitingScenario('explain() names the consumer of a claimed message, its start and its progress', async (bench) => {
      const queue = bench.queue({ consumer: 'worker 7' })
      const peer = await bench.peer(queue)
      await queue.enqueue('a', { id: 'a' })
      await (await nextNow(queue)).requeue({ reason: 'out of paper' })
      const delivery = await nextNow(queue)
      const held = await peer.explain('a')
      assert.ok(held.state === 'claimed')
      const { claimedAt, leaseExpiresAt, ...rest } = held
      assert.deepEqual(rest, { state: 'claimed', consumer: 'worker 7', attempt: 2, lastError: 'out of paper' })
      assert.ok(isAboutNow(claimedAt) && claimedAt < leaseExpiresAt, `since ${claimedAt}`)
      delivery.progress({ pages: 3 })
      const isShown = async () => JSON.stringify(await peer.explain('a')).includes('"progress":{"pages":3}')
      await bench.within(1_000, 'its progress is there', until('it is shown', isShown))
    }),

    scenario('explain() says when a delayed message is due, and why it failed', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { id: 'a' })
      await (await nextNow(queue)).requeue({ reason: 'out of paper', delayMs: HOUR_MS })
      const delayed = await queue.explain('a')
      assert.ok(delayed.state === 'delayed')
      const { dueAt, ...rest } = delayed
      assert.deepEqual(rest, { state: 'delayed', attempt: 2, lastError: 'out of paper' })
      assert.ok(isAboutNow(dueAt - HOUR_MS), `due at ${dueAt}`)
    }),

    waitingScenario('explain() says how a message ended', async (bench) => {
      const queue = bench.queue()
      const graveyard = bench.queue()
      await queue.enqueue('done', { id: 'done' })
      await (await nextNow(queue)).ack('a result')
      await makeDeadLetters(queue, ['dead'], 'out of paper')
      await queue.enqueue('moved', { id: 'moved' })
      const fail = () => {
        throw new Error('out of ink')
      }
      await drain(pipe(queue.source(), deadLetter({ to: graveyard, when: () => true }), mergeMap(fail, 1)))
      await queue.enqueue('cancelled', { id: 'cancelled', delayMs: HOUR_MS })
      await queue.cancel('cancelled')
      await queue.enqueue('expired', { id: 'expired', ttlMs: 20 })
      await bench.pass(40)
      const endings: object[] = []
      for (const id of ['done', 'dead', 'moved', 'cancelled', 'expired', 'never seen']) {
        const explained = (await queue.explain(id)) as Explanation & { endedAt?: number; movedTo?: string }
        const { endedAt, movedTo: _, ...rest } = explained
        assert.ok(endedAt === undefined || isAboutNow(endedAt), `${id} ended at ${endedAt}`)
        endings.push(rest)
      }
      assert.deepEqual(endings, [
        { state: 'done' },
        { state: 'dead', reason: 'out of paper' },
        { state: 'dead-elsewhere', reason: 'Error: out of ink' },
        { state: 'cancelled' },
        { state: 'expired' },
        { state: 'unknown' },
      ])
    }),

    scenario('a backend lists the queues of its store, and creates none', async (bench) => {
      const client = await bench.client()
      assert.deepEqual(await soon('no names', client.queues()), [])
      const names = ['a b', 'a/b', '{a}%7B:*?[x]', 'ä\\', 'queue', 'queue:queue']
      const open = names.map((name) => new Queue<string>(name, { backend: bench.backend }))
      await open[0]?.enqueue('a')
      assert.deepEqual(await client.queues(), ['a b'])
      for (const queue of open) await queue.pause()
      assert.deepEqual(await client.queues(), names.toSorted())
      for (const queue of open) await queue.close()
      assert.deepEqual(await bench.backend.queues(), names.toSorted())
      await bench.backend.close()
      await assert.rejects(bench.backend.queues(), ClosedError)
    }),
  ],
}

function aheadIn(explanation: Explanation): number | undefined {
  return explanation.state === 'ready' ? explanation.ahead : undefined
}
