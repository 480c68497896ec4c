/**
 * Settlements whose answers are lost.
 */
import assert from 'node:assert/strict'
import type { Delivery, Settlement } from '../../../contract/delivery.js'
import type { Queue } from '../../../queue.js'
import type { FaultKind } from '../../faulty-backend.js'
import { type Bench, type Concern, waitingScenario } from '../kit.js'
import { assertDepths, receive } from '../steps.js'
import { callsOf, shortLeaseMs, soon } from '../wait.js'

interface Settling {
  readonly settle: (delivery: Delivery<string>, target: Queue<string>) => Promise<Settlement>
  /** The counts of the queue after the settlement. */
  readonly stats: Parameters<typeof assertDepths>[1]
  /** The payloads in the other queue after a forward. */
  readonly forwarded?: number
}

const SETTLINGS: Readonly<Record<string, Settling>> = {
  ack: { settle: (delivery) => delivery.ack(), stats: { ackedTotal: 1 } },
  requeue: { settle: (delivery) => delivery.requeue(), stats: { ready: 1 } },
  'delayed requeue': { settle: (delivery) => delivery.requeue({ delayMs: 60_000 }), stats: { delayed: 1 } },
  release: { settle: (delivery) => delivery.release(), stats: { ready: 1 } },
  'dead letter': { settle: (delivery) => delivery.deadLetter('why'), stats: { dead: 1 } },
  forward: {
    settle: (delivery, target) => delivery.forward(target, 'on'),
    stats: { forwardedTotal: 1 },
    forwarded: 1,
  },
}

/** Settles while the first answers are lost. A repeat must answer `'settled'` and change nothing. */
async function settlesOnce(bench: Bench, name: string, kind: FaultKind, times: number): Promise<void> {
  const { settle, stats, forwarded = 0 } = SETTLINGS[name] as Settling
  const backend = await bench.client()
  const queue = bench.queue({ backend })
  const target = bench.queue({ backend })
  await queue.enqueue('x')
  const delivery = await receive(queue)
  await target.stats()
  backend.inject({ verb: 'settle', kind, times })
  assert.equal(await soon(`the ${name}`, settle(delivery, target)), 'settled', `${name}, ${kind}`)
  assert.equal(callsOf(backend, 'settle'), times + 1)
  assert.equal(delivery.signal.aborted, false, 'a settled delivery has lost nothing')
  await assertDepths(queue, { ...stats, enqueuedTotal: 1 })
  await assertDepths(target, { ready: forwarded, enqueuedTotal: forwarded })
  if (stats.ready === 1) assert.equal((await receive(queue)).attempt, name === 'requeue' ? 2 : 1)
}

/** The lease ends while the answer is on its way. The settlement was in time, so it counts. */
async function confirmedAfterTheLease(bench: Bench): Promise<void> {
  const leaseMs = shortLeaseMs(bench, 100)
  const queue = bench.queue({ leaseMs })
  const peer = await bench.peer(queue)
  await queue.enqueue('x')
  const delivery = await receive(queue)
  // Without an answer the queue repeats the ack and reports an outage. So the fault holds all answers, and a peer waits.
  const fault = bench.backend.inject({ verb: 'settle', kind: 'hold-reply', times: Number.POSITIVE_INFINITY })
  const acked = delivery.ack()
  await soon('the ack is applied', fault.reached)
  assert.equal(await peer.receive({ timeoutMs: leaseMs + 100 }), undefined)
  fault.release()
  assert.equal(await soon('the ack', acked), 'settled')
  await assertDepths(queue, { ackedTotal: 1 })
}

export const unknownOutcomes: Concern = {
  name: 'unknown outcomes',
  scenarios: [
    ...Object.keys(SETTLINGS).map((name) =>
      waitingScenario(`a ${name} whose answers fail is repeated, answers settled and happens once`, (bench) =>
        settlesOnce(bench, name, 'fail-reply', 2),
      ),
    ),
    waitingScenario(
      'a settlement that is never answered is repeated, answers settled and happens once',
      async (bench) => {
        await Promise.all(Object.keys(SETTLINGS).map((name) => settlesOnce(bench, name, 'drop-reply', 1)))
      },
    ),
    waitingScenario(
      'an ack that was stored answers settled, although the lease has ended meanwhile',
      confirmedAfterTheLease,
    ),
  ],
}
