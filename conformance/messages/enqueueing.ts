/**
 * Enqueues, single and in batches.
 */

import assert from 'node:assert/strict'
import type { Enqueued, Entry } from '../../src/contract/api/queue.ts'
import { InvalidOptionError, LimitError, QueueFullError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import type { FaultKind } from '../../src/testing/faulty-backend.ts'
import { alone, type Bench, type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepths, drainPayloads, receive } from '../steps.ts'
import { withWrongClock } from '../time.ts'
import { assertConserved, callsOf, idsIn, range, soon } from '../wait.ts'

const ENQUEUES: Readonly<Record<string, (queue: Queue<string>) => Promise<Enqueued[]>>> = {
  'with an id': async (queue) => [await queue.enqueue('a', { id: 'a' })],
  'without an id': async (queue) => [await queue.enqueue('a')],
  'of a batch': (queue) => queue.enqueueAll([named('a'), named('b'), { payload: 'c' }]),
}

/** An entry whose payload is its id. */
function named(id: string): Entry<string> {
  return { id, payload: id }
}

function statuses(answers: readonly Enqueued[]): string[] {
  return answers.map(({ status }) => status)
}

/** Loses the answer to each kind of enqueue, on a queue of its own. */
export async function repliesLost(bench: Bench, kind: FaultKind): Promise<void> {
  await soon('every enqueue', Promise.all(Object.keys(ENQUEUES).map((name) => storesOnce(bench, kind, name))))
}

async function storesOnce(bench: Bench, kind: FaultKind, name: string): Promise<void> {
  const backend = await bench.client()
  const queue = bench.queue({ backend })
  await queue.stats()
  const fault = backend.inject({ verb: 'enqueue', kind })
  const answers = await (ENQUEUES[name] ?? assert.fail(name))(queue)
  await soon('the fault', fault.reached)
  assert.equal(callsOf(backend, 'enqueue'), 2, `${kind} ${name}: the request is repeated`)
  assert.ok(
    answers.every(({ status }) => status === 'enqueued'),
    `${kind} ${name}: answered as the first time`,
  )
  await assertDepths(queue, { ready: answers.length, enqueuedTotal: answers.length })
}

/** A caller that has aborted, or a process that has restarted, enqueues with the same id again. */
async function storesOnceByHand(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await queue.stats()
  const peer = await bench.peer(queue)
  const fault = bench.backend.inject({ verb: 'enqueue', kind: 'hold-reply', times: Number.POSITIVE_INFINITY })
  const controller = new AbortController()
  const enqueued = queue.enqueue('a', { id: 'a', signal: controller.signal })
  await soon('the message is stored', fault.reached)
  controller.abort()
  await assert.rejects(enqueued, { name: 'AbortError' })
  fault.remove()
  const backend = await bench.client()
  const again = await bench.peer(queue, { backend })
  assert.deepEqual(await again.enqueue('b', { id: 'a' }), { id: 'a', status: 'duplicate' })
  fault.release()
  await assertDepths(peer, { ready: 1, enqueuedTotal: 1 })
  assert.deepEqual(await drainPayloads(peer), ['a'])
}

async function isDuplicate(queue: Queue<string>, state: string): Promise<void> {
  const { enqueuedTotal } = await queue.stats()
  assert.deepEqual(await queue.enqueue('other', { id: 'a' }), { id: 'a', status: 'duplicate' }, `while ${state}`)
  assert.equal((await queue.stats()).enqueuedTotal, enqueuedTotal, `nothing is stored while ${state}`)
}

/** Brings one message into each state, and enqueues its id again. */
async function duplicateInEveryState(bench: Bench): Promise<void> {
  const queue = bench.queue()
  assert.deepEqual(await queue.enqueue('first', { id: 'a', delayMs: 50 }), { id: 'a', status: 'enqueued' })
  await isDuplicate(queue, 'delayed')
  const claimed = await receive(queue)
  await isDuplicate(queue, 'claimed')
  assert.equal(await claimed.release(), 'settled')
  await isDuplicate(queue, 'ready')
  assert.equal(await (await receive(queue)).deadLetter('no'), 'settled')
  await isDuplicate(queue, 'dead')
  assert.equal(await queue.deadLetters.requeue('a'), true)
  const last = await receive(queue)
  assert.equal(last.payload, 'first')
  assert.equal(await last.ack(), 'settled')
  await isDuplicate(queue, 'its outcome is retained')
  await assertDepths(queue, { enqueuedTotal: 1, ackedTotal: 1 })
}

async function freeAgain(bench: Bench, end: (queue: Queue<string>) => Promise<unknown>): Promise<void> {
  const queue = bench.queue({ retention: { maxOutcomes: 0 } })
  await queue.enqueue('first', { id: 'a' })
  await end(queue)
  assert.deepEqual(await queue.enqueue('second', { id: 'a' }), { id: 'a', status: 'enqueued' })
  const delivery = await receive(queue)
  assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['second', 1, 1])
  assertConserved(await queue.stats())
}

const ENDS: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  'that was acked, and whose outcome is not kept,': async (queue) => (await receive(queue)).ack(),
  'that was purged from the dead letters': async (queue) => {
    await (await receive(queue)).deadLetter('no')
    assert.equal(await queue.deadLetters.purge('a'), true)
  },
}

async function fiftyCallers(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peers = [queue, await bench.peer(queue), await bench.peer(queue)]
  const answers = await soon(
    'every caller',
    Promise.all(range(50).map((n) => peers[n % peers.length]?.enqueue(`from ${n}`, { id: 'a' }))),
  )
  const stored = range(50).filter((n) => answers[n]?.status === 'enqueued')
  assert.equal(stored.length, 1)
  assert.ok(answers.every((answer) => answer?.id === 'a'))
  await assertDepths(queue, { ready: 1, enqueuedTotal: 1 })
  assert.deepEqual(await drainPayloads(queue), [`from ${stored[0]}`])
}

async function duplicatesInBatch(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueue('old', { id: 'b' })
  const answers = await queue.enqueueAll([named('a'), named('b'), { payload: 'other', id: 'a' }, named('c')])
  assert.deepEqual(statuses(answers), ['enqueued', 'duplicate', 'duplicate', 'enqueued'])
  assert.deepEqual(await drainPayloads(queue), ['old', 'a', 'c'])
}

/** Batches whose third entry cannot be stored. */
const UNSTORABLE: Readonly<Record<string, readonly [Partial<Entry<unknown>>, new (...args: never[]) => Error]>> = {
  'is too large': [{ payload: 'x'.repeat(2_000) }, LimitError],
  'has a priority of 1.5': [{ payload: 'c', priority: 1.5 }, InvalidOptionError],
  'has an unknown option': [{ payload: 'c', urgent: true } as Partial<Entry<unknown>>, InvalidOptionError],
  'would be one too many': [{ payload: 'c' }, QueueFullError],
  'cannot be encoded': [{ payload: 10n }, Error],
}

async function allOrNothing(bench: Bench, why: string): Promise<void> {
  const [third, error] = UNSTORABLE[why] ?? assert.fail(why)
  const limits = { maxPayloadBytes: 1_000, ...(error === QueueFullError && { maxLength: 2 }) }
  const queue = bench.queue<unknown>({ limits })
  const entries = [{ payload: 'a', id: 'a' }, { payload: 'b' }, { payload: 'c', ...third }]
  await assert.rejects(queue.enqueueAll(entries), error)
  await assertDepths(queue, { enqueuedTotal: 0 })
  assert.equal(await queue.tryReceive(), undefined)
  assert.equal((await queue.enqueue('a', { id: 'a' })).status, 'enqueued', 'the id of a refused entry is free')
}

/** While batches of three arrive, the number of messages is always a multiple of three. */
async function neverSeenInPart(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  const sizes: number[] = []
  let busy = true
  const watching = (async () => {
    while (busy) sizes.push((await peer.stats()).ready)
  })()
  for (const _ of range(30)) await queue.enqueueAll(range(3).map((n) => ({ payload: `${n}` })))
  busy = false
  await soon('the watcher', watching)
  assert.ok(sizes.length > 0)
  assert.deepEqual(
    sizes.filter((size) => size % 3 !== 0),
    [],
  )
  await assertDepths(queue, { ready: 90, enqueuedTotal: 90 })
}

async function keepsBatchOrder(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  const older = ['older 1', 'older 2', 'older 3']
  for (const payload of older) await queue.enqueue(payload)
  const batch = range(40).map((n) => `batch ${n}`)
  const answers = await queue.enqueueAll(batch.map(named))
  assert.deepEqual(
    answers,
    batch.map((id) => ({ id, status: 'enqueued' })),
  )
  await peer.enqueue('newer')
  assert.deepEqual(await idsIn(queue, 'ready').then((ids) => ids.slice(3, 43)), batch)
  assert.deepEqual(await drainPayloads(peer), [...older, ...batch, 'newer'])
}

async function overTheCount(bench: Bench): Promise<void> {
  const { maxBatch } = bench.features
  const queue = bench.queue<number>()
  await assert.rejects(
    queue.enqueueAll(range(maxBatch + 1).map((payload) => ({ payload }))),
    (error) => error instanceof LimitError && error.limit === 'maxBatch' && error.maximum === maxBatch,
  )
  await assertDepths(queue, { enqueuedTotal: 0 })
}

async function atTheCount(bench: Bench): Promise<void> {
  const { maxBatch } = bench.features
  const queue = bench.queue<number>()
  const answers = await queue.enqueueAll(range(maxBatch).map((payload) => ({ payload })))
  assert.equal(answers.length, maxBatch)
  await assertDepths(queue, { ready: maxBatch, enqueuedTotal: maxBatch })
}

/** Sizes at which stores have limits. A batch is stored whole, or refused whole with an error that names the limit. */
async function wholeOrRefused(bench: Bench): Promise<void> {
  for (const size of [127, 128, 129, 1_000]) {
    const queue = bench.queue<number>()
    const entries = range(size).map((payload) => ({ payload }))
    if (size <= bench.features.maxBatch) {
      await queue.enqueueAll(entries)
      const payloads: number[] = []
      await queue.source({ until: 'empty', credit: 200 }).forEach((delivery) => {
        payloads.push(delivery.payload)
        void delivery.ack()
      })
      assert.deepEqual(payloads, range(size))
      await assertDepths(queue, { ackedTotal: size })
    } else {
      await assert.rejects(queue.enqueueAll(entries), LimitError)
      await assertDepths(queue, { enqueuedTotal: 0 })
    }
  }
}

async function overTheBytes(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const large = 'x'.repeat(2 * 1_048_576)
  const named = (error: unknown) => error instanceof LimitError && /maxPayloadBytes|maxBatchBytes/.test(error.message)
  await assert.rejects(queue.enqueue(large, { id: 'large' }), named)
  await assert.rejects(queue.enqueueAll([{ payload: 'small' }, { payload: large }]), named)
  await assertDepths(queue, { enqueuedTotal: 0 })
  assert.equal((await queue.enqueue('small', { id: 'large' })).status, 'enqueued')
}

const MINUTE_MS = 60_000

async function clockJumpsBack(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await queue.enqueue('1')
  await withWrongClock(10 * MINUTE_MS, () => peer.enqueue('2'))
  await withWrongClock(-60 * MINUTE_MS, () => queue.enqueueAll([{ payload: '3' }, { payload: '4' }]))
  await withWrongClock(-10 * MINUTE_MS, () => peer.enqueue('5'))
  await queue.enqueue('6')
  assert.ok((await queue.stats()).oldestReadyAgeMs >= 0)
  assert.deepEqual(await drainPayloads(peer), ['1', '2', '3', '4', '5', '6'])
}

async function nothingStuck(bench: Bench): Promise<void> {
  const queue = bench.queue()
  await queue.enqueue('delayed', { delayMs: 80 })
  await queue.enqueue('requeued')
  await withWrongClock(-60 * MINUTE_MS, async () => {
    assert.equal(await (await receive(queue)).requeue({ delayMs: 80 }), 'settled')
    const coming = [await receive(queue), await receive(queue)]
    assert.deepEqual(coming.map(({ payload }) => payload).sort(), ['delayed', 'requeued'])
    for (const delivery of coming) assert.equal(await bench.atOnce('an ack', delivery.ack()), 'settled')
  })
  await assertDepths(queue, { ackedTotal: 2 })
}

export const enqueueing: Concern = {
  name: 'enqueueing',
  scenarios: [
    scenario('an enqueue whose answer is lost stores one message, and a repeat gets the same answer', (bench) =>
      repliesLost(bench, 'fail-reply'),
    ),
    scenario('an enqueue that its caller aborts and repeats with the same id stores one message', storesOnceByHand),
    waitingScenario(
      'an id is a duplicate while its message exists, and while its outcome is retained',
      duplicateInEveryState,
    ),
    ...Object.entries(ENDS).map(([name, end]) =>
      scenario(`the id of a message ${name} is free again`, (bench) => freeAgain(bench, end)),
    ),
    scenario('when 50 callers enqueue with one id, one message is stored, and all get its id', fiftyCallers),
    scenario('an id that occurs twice in a batch is stored once, and so are the others', duplicatesInBatch),

    scenario("of two entries of a batch with one id and 'replace', the last wins", async (bench) => {
      const queue = bench.queue()
      const answers = await queue.enqueueAll(
        ['old', 'new'].map((payload) => ({ payload, id: 'a', ifExists: 'replace' })),
      )
      assert.deepEqual(statuses(answers), ['enqueued', 'replaced'])
      assert.deepEqual(await drainPayloads(queue), ['new'])
    }),
    ...Object.keys(UNSTORABLE).map((why) =>
      scenario(`nothing of a batch is stored when its third entry ${why}`, (bench) => allOrNothing(bench, why)),
    ),
    scenario('nobody ever sees a part of a batch', neverSeenInPart),
    scenario('a batch keeps its order, behind older messages and before newer ones', keepsBatchOrder),
    scenario('a batch over the limit is refused with the name of the limit', overTheCount, {
      text: 'with a finite maxBatch',
      isMet: ({ maxBatch }) => Number.isFinite(maxBatch),
    }),
    scenario('a batch at the limit is stored', atTheCount, {
      text: 'with a maxBatch of at most 10 000',
      isMet: ({ maxBatch }) => maxBatch <= 10_000,
    }),
    scenario('batches of 127 to 1000 are stored whole and in order, or refused whole', wholeOrRefused),
    scenario('a payload of 2 MiB is refused with its whole batch, and the error names the limit', overTheBytes),
    scenario('messages of producers with wrong clocks come in the order of their arrival', clockJumpsBack),
    alone(waitingScenario('messages still arrive after a clock has gone back an hour', nothingStuck)),
  ],
}
