/**
 * The bounds on what a queue keeps of ended messages: `retention.maxDead`, `retention.deadMs` and `history.maxBytes`.
 */
import assert from 'node:assert/strict'
import { InvalidOptionError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { consume } from '../../src/sinks/consume.ts'
import { type Concern, having, type Need, scenario, waitingScenario } from '../kit.ts'
import { assertDepths, makeDeadLetters, nextNow } from '../steps.ts'
import { all, range } from '../wait.ts'

const HOUR_MS = 3_600_000
/** Stores differ in what they add to the size of a message. That is small beside this size. */
const UNIT = 10_000

async function deadIds(queue: Queue<string>): Promise<string[]> {
  return (await all(queue.deadLetters)).map(({ id }) => id)
}

export const deadRetention: Concern = {
  name: 'the retention of dead letters',
  needs: having('storageLimits'),
  scenarios: [
    scenario('maxDead deletes the oldest dead letters, counts them, and frees their ids', async (bench) => {
      const queue = bench.queue({ retention: { maxDead: 2 } })
      await makeDeadLetters(queue, ['a', 'b'])
      await assertDepths(queue, { dead: 2, purgedTotal: 0 })
      await makeDeadLetters(await bench.peer(queue), ['c', 'd', 'e'])
      assert.deepEqual(await deadIds(queue), ['d', 'e'])
      assert.deepEqual(await queue.outcome('a'), { state: 'unknown' })
      assert.equal((await queue.enqueue('again', { id: 'c' })).status, 'enqueued')
      assert.equal((await queue.enqueue('again', { id: 'd' })).status, 'duplicate')
      await queue.purge({ state: 'dead' })
      await assertDepths(queue, { ready: 1, purgedTotal: 5, trimmedTotal: 3, droppedTotal: 0 })
    }),

    scenario('with maxDead 0 a failed message is counted, also if its settlement is repeated', async (bench) => {
      const queue = bench.queue({ maxDeliveries: 1, retention: { maxDead: 0 } })
      bench.backend.inject({ verb: 'settle', kind: 'fail-reply' })
      await queue.enqueue('a')
      assert.equal(await (await nextNow(queue)).requeue(), 'settled')
      await assertDepths(queue, { purgedTotal: 1, trimmedTotal: 1 })
    }),

    scenario('a lower maxDead deletes at once, other changes keep it, and null lifts it', async (bench) => {
      const queue = bench.queue()
      await makeDeadLetters(queue, ['a', 'b', 'c'])
      await queue.configure({ retention: { maxDead: 1, deadMs: HOUR_MS } })
      const peer = await bench.peer(queue, { retention: { maxOutcomes: 7 }, onWarning: () => {} })
      await makeDeadLetters(peer, ['d'])
      assert.deepEqual(await deadIds(queue), ['d'])
      await queue.configure({ retention: { maxDead: null } })
      await makeDeadLetters(peer, ['e'])
      await assertDepths(queue, { dead: 2, trimmedTotal: 3 })
    }),

    scenario(
      'maxDead bounds the copies for which a group had no room',
      async (bench) => {
        const topic = bench.topic({ limits: { maxLength: 1 }, retention: { maxDead: 2 } })
        const group = await topic.group('slow')
        for (const id of ['a', 'b', 'c', 'd']) await topic.publish(id, { id })
        assert.deepEqual(await deadIds(group), ['c', 'd'])
        await assertDepths(group, { ready: 1, dead: 2, trimmedTotal: 1 })
      },
      having('topics'),
    ),

    scenario('a bad bound is refused with the name of its field', async (bench) => {
      for (const [field, value] of Object.entries({ maxDead: -1, deadMs: 0 })) {
        const namesField = (error: unknown) => error instanceof InvalidOptionError && error.message.includes(field)
        assert.throws(() => bench.queue({ retention: { [field]: value } }), namesField)
        await assert.rejects(bench.queue().configure({ retention: { [field]: value } }), namesField)
      }
    }),

    waitingScenario('deadMs deletes a dead letter so long after its death, and no younger one', async (bench) => {
      const queue = bench.queue({ retention: { deadMs: HOUR_MS } })
      await queue.enqueue('young', { id: 'young', priority: 1 })
      await queue.enqueue('old', { id: 'old' })
      await (await nextNow(queue)).deadLetter('no')
      await bench.pass(bench.briefMs + 10)
      await bench.briefly(async () => {
        await (await nextNow(queue)).deadLetter('no')
        await queue.configure({ retention: { deadMs: bench.briefMs } })
        assert.deepEqual(await deadIds(queue), ['young'])
      })
      await bench.pass(bench.briefMs + 10)
      assert.equal((await queue.enqueue('again', { id: 'young' })).status, 'enqueued')
      await assertDepths(queue, { ready: 1, purgedTotal: 2, trimmedTotal: 2 })
    }),

    waitingScenario('the outcome of a dead letter is unknown after deadMs', async (bench) => {
      const queue = bench.queue({ retention: { deadMs: bench.briefMs } })
      await makeDeadLetters(queue, ['a'])
      await bench.pass(bench.briefMs + 10)
      assert.deepEqual(await queue.outcome('a'), { state: 'unknown' })
    }),
  ],
}

const WITH_HISTORY: Need = {
  text: 'with history and storageLimits',
  isMet: ({ history, storageLimits }) => Boolean(history && storageLimits),
}

/** Acks a message of each size, in their order. */
async function finish(queue: Queue<string>, ...units: number[]): Promise<void> {
  await queue.enqueueAll(units.map((count) => ({ payload: 'x'.repeat(count * UNIT) })))
  await consume(queue.source({ until: 'empty' }), () => {})
}

async function numbersIn(queue: Queue<string>): Promise<number[]> {
  return (await all(queue.peek({ state: 'finished' }))).map(({ number }) => number)
}

export const historyBytes: Concern = {
  name: 'the bytes of the history',
  needs: WITH_HISTORY,
  scenarios: [
    scenario('maxBytes keeps the newest messages that fit, and always the newest one', async (bench) => {
      const queue = bench.queue({ history: { maxBytes: 6.5 * UNIT } })
      await finish(queue, ...range(8).map(() => 1))
      assert.deepEqual(await numbersIn(queue), [8, 7, 6, 5, 4, 3])
      await finish(await bench.peer(queue), 5)
      assert.deepEqual(await numbersIn(queue), [9, 8])
      await finish(queue, 7)
      assert.deepEqual(await numbersIn(queue), [10])
      await finish(queue, 1, 1)
      assert.deepEqual(await numbersIn(queue), [12, 11])
    }),

    scenario('results, logs and headers count towards maxBytes', async (bench) => {
      const queue = bench.queue({ history: { maxBytes: 1.5 * UNIT } })
      const text = 'x'.repeat(UNIT / 10)
      for (const [index, part] of ['result', 'log', 'headers', 'result'].entries()) {
        await queue.enqueue('a', { headers: part === 'headers' ? { h: text.repeat(10) } : {} })
        const delivery = await nextNow(queue)
        if (part === 'log') for (const _ of range(10)) delivery.log(text)
        await delivery.ack(part === 'result' ? text.repeat(10) : undefined)
        assert.deepEqual(await numbersIn(queue), [index + 1])
      }
    }),

    scenario(
      'maxBytes counts the messages from before it was set, and none that maxMessages has deleted',
      async (bench) => {
        const queue = bench.queue({ history: {} })
        await finish(queue, 1, 1, 1, 1)
        await queue.configure({ history: { maxBytes: 3.5 * UNIT } })
        assert.deepEqual(await numbersIn(queue), [4, 3, 2])
        await queue.configure({ history: { maxMessages: 2 } })
        await finish(queue, 1, 1, 1, 2)
        assert.deepEqual(await numbersIn(queue), [8, 7])
        await queue.configure({ history: { maxBytes: null, maxMessages: 3 } })
        await finish(queue, 2, 1)
        assert.deepEqual(await numbersIn(queue), [10, 9, 8])
        await queue.configure({ history: { maxBytes: 3.5 * UNIT } })
        assert.deepEqual(await numbersIn(queue), [10, 9])
      },
    ),

    scenario('a history that is turned off and on counts from nothing', async (bench) => {
      const history = { maxBytes: 3.5 * UNIT }
      const queue = bench.queue({ history })
      await finish(queue, 3)
      await queue.configure({ history: null })
      await queue.configure({ history })
      await finish(queue, 1, 1, 1)
      assert.deepEqual(await numbersIn(queue), [3, 2, 1])
    }),
  ],
}
