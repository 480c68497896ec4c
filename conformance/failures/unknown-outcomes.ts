/**
 * Settlements whose answers are lost.
 */

import assert from 'node:assert/strict'
import type { Delivery, Settlement } from '../../src/contract/api/delivery.ts'
import type { Queue } from '../../src/queue.ts'
import type { FaultKind } from '../../src/testing/faulty-backend.ts'
import { type Bench, type Concern, scenario } from '../kit.ts'
import { assertDepths, receive } from '../steps.ts'
import { callsOf, soon } from '../wait.ts'

interface Settling {
  readonly settle: (delivery: Delivery<string>, target: Queue<string>) => Promise<Settlement>
  /** The counts of the queue after the settlement. */
  readonly stats: Parameters<typeof assertDepths>[1]
  /** The payloads in the other queue after a forward. */
  readonly forwarded?: number
}

export const SETTLINGS: Readonly<Record<string, Settling>> = {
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
export async function settlesOnce(bench: Bench, name: string, kind: FaultKind, times: number): Promise<void> {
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

export const unknownOutcomes: Concern = {
  name: 'unknown outcomes',
  scenarios: [
    ...Object.keys(SETTLINGS).map((name) =>
      scenario(`a ${name} whose answers fail is repeated, answers settled and happens once`, (bench) =>
        settlesOnce(bench, name, 'fail-reply', 2),
      ),
    ),
  ],
}
