/**
 * Queues that close while a handler of one of them still enqueues.
 */

import assert from 'node:assert/strict'
import { type Backend, type Delivery, mergeMap, pipe, type Queue, run } from '../../src/index.ts'
import { type Bench, type Concern, scenario } from '../kit.ts'
import { aborted, assertDepth, filled, gate, nextNow } from '../steps.ts'
import { soon } from '../wait.ts'

const CLOSINGS: Readonly<Record<string, (queue: Queue<number>, backend: Backend) => unknown[]>> = {
  'right before its backend': (queue, backend) => [queue.close(), backend.close()],
  'right after its backend': (queue, backend) => [backend.close(), queue.close()],
  'with its backend': (_queue, backend) => [backend.close()],
}

/** Either the new message is stored and the old one is done, or neither. */
export const closingTogether: Concern = {
  name: 'closing together',
  scenarios: [
    ...(['the first', 'the second'] as const).map((earlier) =>
      scenario(
        `with ${earlier} queue closed first, a message whose handler enqueues is either done or back in its queue`,
        async (bench) => {
          const { queue, other, working } = await handledUntilAbort(bench)
          const [peer, otherPeer] = [await bench.peer(queue), await bench.peer(other)]
          const closing = earlier === 'the first' ? [queue, other] : [other, queue]
          await soon('both close', Promise.all(closing.map((each) => each.close())))
          await soon('the handler ends', working)
          const { ackedTotal } = await peer.stats()
          await assertDepth(otherPeer, { enqueuedTotal: ackedTotal })
          await assertDepth(peer, { ready: 1 - ackedTotal, delayed: 0, claimed: 0, dead: 0 })
          if (ackedTotal === 0) assert.equal((await nextNow(peer)).attempt, 1)
        },
      ),
    ),

    scenario('a handler may enqueue into its own queue while the queue closes', async (bench) => {
      const { queue, working, answers } = await handledUntilAbort(bench, (own) => own)
      const peer = await bench.peer(queue)
      await soon('it closes', queue.close())
      await soon('the handler ends', working)
      assert.deepEqual(answers, ['enqueued', 'settled'])
      await assertDepth(peer, { ready: 1, claimed: 0, ackedTotal: 1 })
    }),

    scenario('a handler may enqueue into any queue of its backend while the backend closes', async (bench) => {
      const { working, answers } = await handledUntilAbort(bench)
      await soon('the backend closes', Promise.resolve(bench.backend.close()))
      await soon('the handler ends', working)
      assert.deepEqual(answers, ['enqueued', 'settled'])
    }),

    scenario('two queues whose handlers enqueue into each other close without delay', async (bench) => {
      const queues = [await filled(bench, 1), await filled(bench, 1)] as const
      const peers = [await bench.peer(queues[0]), await bench.peer(queues[1])] as const
      const handlers = [await enqueuesAtAbort(...queues), await enqueuesAtAbort(queues[1], queues[0])]
      await soon('both close', Promise.all(queues.map((queue) => queue.close())))
      await soon('the handlers end', Promise.all(handlers.map(({ working }) => working)))
      const [acked, ackedOther] = [(await peers[0].stats()).ackedTotal, (await peers[1].stats()).ackedTotal]
      await assertDepth(peers[0], { ready: 1 - acked + ackedOther, delayed: 0, claimed: 0, dead: 0 })
      await assertDepth(peers[1], { ready: 1 - ackedOther + acked, delayed: 0, claimed: 0, dead: 0 })
    }),

    scenario('a backend that closes waits for handlers that enqueue into each other', async (bench) => {
      const queues = [await filled(bench, 1), await filled(bench, 1)] as const
      const handlers = [await enqueuesAtAbort(...queues), await enqueuesAtAbort(queues[1], queues[0])]
      await soon('the backend closes', Promise.resolve(bench.backend.close()))
      await soon('the handlers end', Promise.all(handlers.map(({ working }) => working)))
      for (const { answers } of handlers) assert.deepEqual(answers, ['enqueued', 'settled'])
    }),

    ...Object.entries(CLOSINGS).map(([when, close]) =>
      scenario(`a queue that closes ${when} counts what it released`, async (bench) => {
        const queue = await filled(bench, 1)
        const held = gate()
        queue.source({ graceMs: 0 }).subscribe({ next: () => held.open(), error: () => {} })
        await soon('it is claimed', held.opened)
        await soon('all close', Promise.all(close(queue, bench.backend)))
        assert.deepEqual(await queue.close(), { released: 1, settledDuringGrace: 0, abandoned: 0 })
      }),
    ),
  ],
}

/** Starts a handler that enqueues into `other` when its signal aborts. */
async function handledUntilAbort(bench: Bench, target?: (queue: Queue<number>) => Queue<number>) {
  const queue = await filled(bench, 1)
  const other = target?.(queue) ?? bench.queue<number>()
  return { queue, other, ...(await enqueuesAtAbort(queue, other)) }
}

/** A handler that waits for its signal to abort, and then enqueues and acks. `answers` is what it was answered. */
async function enqueuesAtAbort(queue: Queue<number>, other: Queue<number>) {
  const begun = gate()
  const answers: string[] = []
  const handler = async (delivery: Delivery<number>) => {
    begun.open()
    await aborted(delivery.signal)
    answers.push((await other.enqueue(7)).status)
    answers.push(await delivery.ack())
  }
  const working = run(pipe(queue.source(), mergeMap(handler, 1))).catch(({ code }) =>
    assert.equal(code, 'ERR_MILLRACE_CLOSED'),
  )
  await soon('the handler begins', begun.opened)
  return { working, answers }
}
