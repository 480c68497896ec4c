import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import type { Queue } from '../../src/queue.ts'
import type { Verb } from '../../src/testing/faulty-backend.ts'
import { type Bench, type Concern, scenario } from '../kit.ts'
import { assertDepth, makeDeadLetters, nextNow } from '../steps.ts'
import { callsOf, soon } from '../wait.ts'

/** A request whose answer is lost has one effect, and its repeat gets the first answer. */
export const lostReplies: Concern = {
  name: 'lost requests and replies',
  scenarios: [
    ...changes().flatMap((change) =>
      (['fail-request', 'fail-reply'] as const).map((kind) =>
        scenario(`${change.name} happens once and gets its first answer again (${kind}, twice)`, async (bench) => {
          const check = await change.prepare(bench)
          bench.backend.inject({ verb: change.verb, kind, times: 2 })
          const calls = callsOf(bench.backend, change.verb)
          await soon('it is answered', check())
          assert.ok(callsOf(bench.backend, change.verb) >= calls + 3, 'it was not asked for again')
        }),
      ),
    ),

    scenario('a repeated enqueue does not store a message again that has ended meanwhile', goneMeanwhile),
  ],
}

/** A call that changes something, and a check of its effect. A fault meets the call. */
export interface Change {
  readonly name: string
  readonly verb: Verb
  prepare(bench: Bench): Promise<() => Promise<void>>
}

export function changes(): Change[] {
  return [
    {
      name: 'an enqueue',
      verb: 'enqueue',
      async prepare(bench) {
        const queue = await opened(bench)
        return async () => {
          assert.deepEqual(await queue.enqueue('a', { id: 'a' }), { id: 'a', status: 'enqueued' })
          await assertDepth(queue, { ready: 1, enqueuedTotal: 1 })
        }
      },
    },
    {
      name: 'a batch',
      verb: 'enqueue',
      async prepare(bench) {
        const queue = await opened(bench)
        return async () => {
          const batch = ['a', 'b', 'a'].map((id) => ({ id, payload: id }))
          const statuses = (await queue.enqueueAll(batch)).map(({ status }) => status)
          assert.deepEqual(statuses, ['enqueued', 'enqueued', 'duplicate'])
          await assertDepth(queue, { ready: 2, enqueuedTotal: 2 })
        }
      },
    },
    {
      name: 'a claim',
      verb: 'claim',
      async prepare(bench) {
        const queue = await opened(bench)
        await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
        return async () => {
          const delivery = await nextNow(queue)
          assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
          await assertDepth(queue, { ready: 1, claimed: 1 })
          assert.equal(await delivery.ack(), 'settled')
        }
      },
    },
    settlement('an ack', (delivery) => delivery.ack('result'), { ackedTotal: 1 }),
    settlement('a requeue', (delivery) => delivery.requeue(), { ready: 1 }, 2),
    settlement('a delayed requeue', (delivery) => delivery.requeue({ delayMs: 60_000 }), { delayed: 1 }),
    settlement('a release', (delivery) => delivery.release(), { ready: 1 }, 1),
    settlement('a dead-letter', (delivery) => delivery.deadLetter('no'), { dead: 1 }),
    deadVerb('a requeue of a dead letter', 'requeueDead', (queue) => queue.deadLetters.requeue('x'), { ready: 1 }),
    deadVerb('a purge of a dead letter', 'purgeDead', (queue) => queue.deadLetters.purge('x'), { purgedTotal: 1 }),
    {
      name: 'a pause',
      verb: 'pause',
      async prepare(bench) {
        const queue = await opened(bench)
        return async () => {
          await queue.pause()
          await assertDepth(queue, { paused: true })
        }
      },
    },
    {
      name: 'a change of settings',
      verb: 'configure',
      async prepare(bench) {
        const queue = await opened(bench)
        return async () => {
          await queue.configure({ maxDeliveries: 9 })
          await assertDepth(await bench.peer(queue, { maxDeliveries: 9 }), { ready: 0 })
        }
      },
    },
    {
      name: 'the first use of a queue',
      verb: 'settings',
      async prepare(bench) {
        const queue = bench.queue({ maxDeliveries: 8 })
        return async () => {
          await queue.enqueue('a')
          await assertDepth(await bench.peer(queue, { maxDeliveries: 8 }), { ready: 1 })
        }
      },
    },
  ]
}

type Expected = Parameters<typeof assertDepth>[1]

function settlement(
  name: string,
  settle: (delivery: Delivery<string>) => Promise<unknown>,
  expected: Expected,
  attempt?: number,
): Change {
  return {
    name,
    verb: 'settle',
    async prepare(bench) {
      const queue = await opened(bench)
      await queue.enqueue('a', { id: 'a' })
      const delivery = await nextNow(queue)
      return async () => {
        assert.equal(await settle(delivery), 'settled')
        await assertDepth(queue, { ready: 0, delayed: 0, dead: 0, claimed: 0, enqueuedTotal: 1, ...expected })
        if (attempt !== undefined) assert.equal((await nextNow(queue)).attempt, attempt)
      }
    },
  }
}

function deadVerb(
  name: string,
  verb: Verb,
  act: (queue: Queue<string>) => Promise<boolean>,
  expected: Expected,
): Change {
  return {
    name,
    verb,
    async prepare(bench) {
      const queue = await opened(bench)
      await makeDeadLetters(queue, ['x'])
      return async () => {
        assert.equal(await act(queue), true)
        await assertDepth(queue, { dead: 0, ready: 0, ...expected })
        assert.equal(await act(queue), false)
      }
    },
  }
}

/** Makes a queue and stores its settings, so that the fault meets the next call. */
async function opened(bench: Bench): Promise<Queue<string>> {
  const queue = bench.queue()
  await queue.stats()
  return queue
}

/** A message may be stored, handled and purged before its producer gets the answer. The repeat must not store it again. */
async function goneMeanwhile(bench: Bench): Promise<void> {
  const backend = await bench.client()
  const queue = bench.queue({ backend })
  await queue.stats()
  const peer = await bench.peer(queue)
  const fault = backend.inject({ verb: 'enqueue', kind: 'fail-reply' })
  const repeat = backend.inject({ verb: 'enqueue', kind: 'hold-request', nth: 2 })
  const stored = queue.enqueue('a')
  await soon('it is stored', fault.reached)
  await (await nextNow(peer)).ack()
  await peer.purge()
  repeat.release()
  assert.equal((await stored).status, 'enqueued')
  await assertDepth(peer, { ready: 0, enqueuedTotal: 1, ackedTotal: 1 })
}
