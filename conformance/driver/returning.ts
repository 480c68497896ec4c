import assert from 'node:assert/strict'
import type { QueueOptions } from '../../src/contract/api/queue.ts'
import type { RequeueReport } from '../../src/contract/api/send-back.ts'
import type { TakeBackRequest } from '../../src/contract/driver/driver.ts'
import { QueueFullError } from '../../src/contract/errors/errors.ts'
import { deadLetter } from '../../src/operators/dead-letter.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import type { Queue } from '../../src/queue.ts'
import { drain } from '../../src/sinks/drain.ts'
import { type Bench, type Concern, havingVerb, type Scenario, scenario } from '../kit.ts'
import { assertDepth, drainPayloads, makeDeadLetters, nextNow } from '../steps.ts'
import { MESSAGE, onStage, type Stage } from './lifecycle-stage.ts'

const NEED = havingVerb('takeBack')
const OWN = { key: 'acme', priority: 7, headers: { trace: 't' } }

type Play = (home: Queue<string>, from: Queue<string>) => Promise<void>

/** Plays on two queues of one backend, and of two. The messages a, b and c have moved from `home` to `from`. */
function routed(title: string, play: Play, options: Partial<QueueOptions<string>> = {}): Scenario[] {
  return ['one backend', 'two backends'].map((where) => {
    const body = async (bench: Bench): Promise<void> => {
      const home = bench.queue(options)
      const from = bench.queue(where === 'one backend' ? {} : { backend: await bench.client() })
      await home.enqueueAll(['a', 'b', 'c'].map((id) => ({ id, payload: id, ...OWN })))
      await failAll(home, from)
      await play(home, from)
    }
    return scenario(`${title}, on ${where}`, body, NEED)
  })
}

async function failAll(home: Queue<string>, to: Queue<string>): Promise<void> {
  const fail = () => Promise.reject(new Error('no'))
  await drain(pipe(home.source(), deadLetter({ to, when: () => true }), mergeMap(fail, 1)), { onFailure() {} })
}

function countsOf({ requeued, left }: RequeueReport): object {
  return { requeued, ...Object.fromEntries(left.map(({ why, count }) => [why, count])) }
}

const returnsWhole: Play = async (home, from) => {
  const { state, reason, movedTo } = (await home.get('a')) ?? {}
  assert.deepEqual([state, reason, movedTo], ['dead', 'Error: no', from.name])
  assert.deepEqual(await home.outcome('a'), { state, reason })
  assert.deepEqual(await home.deadLetters.requeueAll({ from }), { requeued: 3, left: [] })
  await failAll(home, from)
  assert.deepEqual(await home.deadLetters.requeue('b', { from, payload: 'new' }), { requeued: 1, left: [] })
  const { id, payload, attempt, key, priority, headers } = await nextNow(home)
  assert.deepEqual([id, payload, attempt, { key, priority, headers: { ...headers } }], ['b', 'new', 1, OWN])
  await assertDepth(from, { ready: 2 })
  await assertDepth(home, { ready: 0, claimed: 1 })
}

const yieldsToNewer: Play = async (home, from) => {
  await home.enqueueAll(['a', 'b', 'c'].map((id) => ({ id, payload: 'newer', ifExists: 'again' })))
  await (await nextNow(home)).ack()
  await (await nextNow(home)).deadLetter('no')
  assert.deepEqual(countsOf(await home.deadLetters.requeueAll({ from })), { requeued: 0, 'id-taken': 3 })
  await assertDepth(from, { ready: 3 })
  assert.deepEqual(await drainPayloads(home), ['newer'])
}

const dropsNone: Play = async (home, from) => {
  await home.enqueueAll(['x', 'y'].map((payload) => ({ payload, ...OWN })))
  assert.deepEqual(countsOf(await home.deadLetters.requeueAll({ from })), { requeued: 1, full: 2 })
  assert.deepEqual(await drainPayloads(home), ['x', 'y', 'a'])
  assert.deepEqual(await drainPayloads(from), ['b', 'c'])
}

const skipsClaimed: Play = async (home, from) => {
  await (await nextNow(from)).deadLetter('no')
  await (await nextNow(from)).requeue({ delayMs: 3_600_000 })
  const held = await nextNow(from)
  assert.deepEqual(countsOf(await home.deadLetters.requeueAll({ from })), { requeued: 2, claimed: 1 })
  await assertDepth(from, { delayed: 0, dead: 0, claimed: 1 })
  assert.equal(await held.ack(), 'settled')
}

const forwardsBack: Play = async (home, from) => {
  for (const id of ['a', 'b', 'c']) {
    if (id === 'c') await home.enqueue('newer', { id, ifExists: 'again', ...OWN })
    assert.equal(await (await nextNow(from)).forward(home, id, { id }), 'settled')
  }
  const { payload, key, priority, headers } =
    (await home.peekPage({ state: 'ready' })).items.find(({ id }) => id === 'a') ?? {}
  assert.deepEqual([payload, { key, priority, headers: { ...headers } }], ['a', OWN])
  assert.deepEqual(await drainPayloads(home), ['a', 'b', 'newer'])
}

async function repairsOnce(bench: Bench): Promise<void> {
  const queue = bench.queue({ limits: { maxBytes: 12, whenFull: 'dropOldest' } })
  await makeDeadLetters(queue, ['a'])
  await queue.enqueue('b')
  await assert.rejects(queue.deadLetters.requeue('a', { payload: 'too long' }), QueueFullError)
  const answers = await Promise.all(['x', 'y'].map((payload) => queue.deadLetters.requeue('a', { payload })))
  assert.equal(answers.filter(Boolean).length, 1)
  await assertDepth(queue, { ready: 2, dead: 0 })
  assert.deepEqual(await drainPayloads(queue), ['b', answers[0] ? 'x' : 'y'])
}

async function keepsReceipt(stage: Stage): Promise<void> {
  const { driver } = stage
  const message = { ...MESSAGE, id: 'a', priority: 0, delayMs: 0, isReturn: true } as const
  const request: TakeBackRequest = { letters: [{ id: 'receipt', enqueuedAt: 0, message }] }
  const token = stage.token()
  assert.deepEqual(await driver.takeBack?.(request, token), [{ state: 'returned' }])
  assert.deepEqual(await driver.takeBack?.(request, token), [{ state: 'returned' }])
  await stage.settle(await stage.one(), { kind: 'dead-letter', reason: 'again', movedTo: 'elsewhere' })
  assert.equal((await driver.explain('a')).state, 'dead-elsewhere')
  assert.deepEqual(await driver.takeBack?.(request, stage.token()), [{ state: 'gone' }])
  assert.equal((await driver.stats()).enqueuedTotal, 1)
}

/** A dead letter returns once, and never at the cost of another message. */
export const returning: Concern = {
  name: 'dead letters that return',
  scenarios: [
    ...routed('a routed letter returns as it was, and can fail and return again', returnsWhole),
    ...routed('a routed letter stays if a newer message of its id is done, dead or ready', yieldsToNewer),
    ...routed('a routed letter pushes out no message', dropsNone, { limits: { maxLength: 3, whenFull: 'dropOldest' } }),
    ...routed('a routed letter returns if it is delayed or dead, but not while it is claimed', skipsClaimed),
    ...routed('a routed letter can be forwarded back, while a true duplicate is dropped', forwardsBack),
    scenario('a repaired letter needs room for its new payload, and one of two repairs counts', repairsOnce, NEED),
    scenario('a routed letter with a receipt does not return again', (bench) => onStage(bench, {}, keepsReceipt), NEED),
  ],
}
