/**
 * Dead letters that change while they are listed, or whose store does not answer.
 */

import assert from 'node:assert/strict'
import { deadLetter } from '../../src/operators/dead-letter.ts'
import { mergeMap } from '../../src/operators/merge-map.ts'
import { pipe } from '../../src/pipe.ts'
import type { Queue } from '../../src/queue.ts'
import { drain } from '../../src/sinks/drain.ts'
import { type Bench, type Concern, scenario } from '../kit.ts'
import { assertDepths, drainPayloads, makeDeadLetters } from '../steps.ts'
import { all, callsOf, range } from '../wait.ts'

async function idsOf(queue: Queue<string>): Promise<string[]> {
  return (await all(queue.deadLetters)).map(({ id }) => id)
}

/** The answer to the first call is lost. The repeat must get that answer. */
async function answerLost(bench: Bench, verb: 'requeue' | 'purge'): Promise<void> {
  const queue = bench.queue()
  await makeDeadLetters(queue, ['x'])
  const driverVerb = verb === 'requeue' ? 'requeueDead' : 'purgeDead'
  bench.backend.inject({ verb: driverVerb, kind: 'fail-reply', times: 2 })
  assert.equal(await queue.deadLetters[verb]('x'), true)
  assert.equal(callsOf(bench.backend, driverVerb), 3)
  assert.equal(await queue.deadLetters[verb]('x'), false)
  await assertDepths(queue, verb === 'requeue' ? { ready: 1 } : { purgedTotal: 1 })
}

async function allOrSome(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const isEven = ({ id }: { readonly id: string }) => Number(id.slice(1)) % 2 === 0
  await makeDeadLetters(
    queue,
    range(250).map((index) => `m${index}`),
  )
  assert.equal(await queue.deadLetters.requeueAll(isEven), 125)
  await assertDepths(queue, { ready: 125, dead: 125 })
  assert.ok((await idsOf(queue)).every((id) => !isEven({ id })))
  assert.equal(await queue.deadLetters.purgeAll(({ id }) => id.length === 2), 5)
  assert.equal(await queue.deadLetters.requeueAll(), 120)
  assert.equal(await queue.deadLetters.requeueAll(), 0)
  assert.equal(await queue.deadLetters.purgeAll(), 0)
  await assertDepths(queue, { ready: 245, purgedTotal: 5 })
}

async function allByTwo(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await makeDeadLetters(
    queue,
    range(120).map((index) => `m${index}`),
  )
  const counts = await Promise.all([queue.deadLetters.requeueAll(), peer.deadLetters.requeueAll()])
  assert.equal(counts[0] + counts[1], 120)
  await assertDepths(queue, { ready: 120, enqueuedTotal: 120 })
}

async function survivesClose(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await makeDeadLetters(queue, ['a', 'b'])
  await queue.close()
  assert.deepEqual(await idsOf(peer), ['a', 'b'])
}

async function goesElsewhere(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const refused = bench.queue()
  await queue.enqueue('x', { id: 'x' })
  const failing = () => {
    throw new Error('refused')
  }
  await drain(pipe(queue.source(), deadLetter({ to: refused, when: () => true }), mergeMap(failing, 1)))
  await assertDepths(queue, { forwardedTotal: 1 })
  assert.deepEqual(await queue.outcome('x', { timeoutMs: 0 }), { state: 'dead', reason: 'Error: refused' })
  assert.deepEqual(await idsOf(queue), [])
  assert.deepEqual(await drainPayloads(refused), ['x'])
}

async function readWhileItChanges(bench: Bench): Promise<void> {
  const queue = bench.queue()
  const peer = await bench.peer(queue)
  await makeDeadLetters(
    queue,
    range(350).map((index) => `m${index}`),
  )
  const seen: string[] = []
  for await (const { id } of queue.deadLetters) {
    seen.push(id)
    assert.equal(await peer.deadLetters.purge(id), true)
  }
  assert.equal(new Set(seen).size, 350)
  await assertDepths(queue, { purgedTotal: 350 })
}

export const deadLetterChanges: Concern = {
  name: 'changes of dead letters',
  scenarios: [
    scenario('a requeue whose answers are lost happens once and returns true', (bench) => answerLost(bench, 'requeue')),
    scenario('requeueAll() and purgeAll() change the dead letters that pass the filter, and count them', allOrSome),
    scenario('two clients that requeue all dead letters at the same time count each once', allByTwo),
    scenario('a purge whose answers are lost happens once and returns true', (bench) => answerLost(bench, 'purge')),
    scenario('dead letters outlast the client that made them', survivesClose),
    scenario('a dead letter that moves to another queue is stored there, and its outcome stays here', goesElsewhere),
    scenario('a listing shows every dead letter once although others are purged meanwhile', readWhileItChanges),
  ],
}
