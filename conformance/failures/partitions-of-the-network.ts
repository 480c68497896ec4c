import assert from 'node:assert/strict'
import { LeaseLostError } from '../../src/contract/errors/errors.ts'
import type { FaultyBackend } from '../../src/testing/faulty-backend.ts'
import { whileLeased } from '../doomed.ts'
import { type Concern, waitingScenario } from '../kit.ts'
import { assertDepth, firstOf, receive, recorded } from '../steps.ts'
import { soon, until } from '../wait.ts'

/** A partition that is longer than the lease loses all claims, and their holders notice it. */
export const networkPartitions: Concern = {
  name: 'partitions of the network',
  scenarios: [
    ...(['drop-request', 'drop-reply'] as const).map((kind) =>
      waitingScenario(
        `after a partition that is longer than the lease, the holder knows first that its claim is lost (${kind})`,
        async (bench) => {
          const leaseMs = bench.shortLeaseMs
          const queue = bench.queue({ leaseMs })
          const peer = await bench.peer(queue)
          await queue.enqueue('a')
          const source = queue.source()
          const events = recorded(source)
          const lost = noticed()
          const clock = bench.stopwatch()
          const first = await whileLeased(bench, queue, () => firstOf(source))
          lost.watch(first.signal)
          const heal = cut(bench.backend, kind, kind === 'drop-reply' ? 'settle' : '*')
          const failing = kind === 'drop-reply' ? cut(bench.backend, 'drop-request', 'renew') : () => {}
          const second = await soon('the message goes elsewhere', receive(peer))
          bench.assertTook(clock(), leaseMs)
          assert.deepEqual([second.payload, second.attempt, second.deliveryCount], ['a', 2, 2])
          assert.ok(second.fence > first.fence, 'the fence did not rise')
          assert.ok(first.signal.aborted, 'its first holder does not know')
          assert.ok(first.signal.reason instanceof LeaseLostError)
          assert.equal(first.settled, true)
          await until('the signal aborts', () => lost.isNoticed)
          await until('the source reports the loss', () => events.some(({ type }) => /lease-(expired|lost)/.test(type)))
          heal()
          failing()
          assert.equal(await soon('the late ack is answered', first.ack()), 'stale')
          assert.equal(await second.ack(), 'settled')
          await assertDepth(peer, { ready: 0, claimed: 0, dead: 0, ackedTotal: 1 })
          void source.stop({ graceMs: 0 })
        },
      ),
    ),
  ],
}

/** Drops all requests, or all answers, until the returned function is called. */
export function cut(
  backend: FaultyBackend,
  kind: 'drop-request' | 'drop-reply',
  verb: 'settle' | 'renew' | '*' = '*',
): () => void {
  const fault = backend.inject({ verb, kind, times: Number.POSITIVE_INFINITY })
  return () => fault.remove()
}

/** Returns whether the listeners of a signal were called. Its `aborted` alone does not show that. */
function noticed() {
  let isNoticed = false
  return {
    watch: (signal: AbortSignal) =>
      signal.addEventListener('abort', () => {
        isNoticed = true
      }),
    get isNoticed() {
      return isNoticed
    },
  }
}
