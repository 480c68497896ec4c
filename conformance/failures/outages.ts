import assert from 'node:assert/strict'
import { BackendError, BackendUnavailableError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import type { FaultyBackend } from '../../src/testing/faulty-backend.ts'
import { hinted, withoutPolls } from '../hinted.ts'
import { type Concern, scenario, waitingScenario } from '../kit.ts'
import { nextNow, receive, recorded } from '../steps.ts'
import { callsOf, roundTrips, soon, startWaiting, until } from '../wait.ts'

/** An unreachable backend is not reported as an empty queue, and consumers go on after the outage. */
export const outages: Concern = {
  name: 'outages',
  scenarios: [
    scenario('a source reports that the backend is down and up again, and goes on', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const source = queue.source()
      const events = recorded(source)
      const seen: string[] = []
      const subscription = await startWaiting(bench.backend, () =>
        source.subscribe(({ payload }) => void seen.push(payload)),
      )
      const recover = down(bench.backend)
      await peer.enqueue('a')
      await until('the source reports the outage', () => events.some(({ type }) => type === 'reconnecting'))
      assert.deepEqual(seen, [])
      recover()
      await until('the source goes on', () => seen.length === 1)
      await until('the source reports the return', () => events.some(({ type }) => type === 'reconnected'))
      assert.equal(events.filter(({ type }) => type === 'reconnecting').length, 1)
      subscription.unsubscribe()
    }),

    scenario('after an outage, a waiting consumer gets the messages that arrived meanwhile', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(queue) }))
      const claims = callsOf(bench.backend, 'claim')
      const recover = down(bench.backend)
      await peer.enqueue('a')
      await until('two claims have failed', () => callsOf(bench.backend, 'claim') >= claims + 2)
      recover()
      const delivery = await soon('the wait ends', wait)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
    }),

    scenario('a consumer gets its message although the hint was lost with the connection', async (bench) => {
      const hints = hinted(withoutPolls(bench.backend))
      const queue = bench.queue({ backend: hints.backend })
      const peer = await bench.peer(queue)
      const { wait } = await startWaiting(bench.backend, () => ({ wait: receive(queue) }))
      hints.mute(true)
      await peer.enqueue('a')
      await roundTrips(queue)
      hints.mute(false)
      hints.tell({ kind: 'down', error: new BackendUnavailableError('gone') })
      hints.tell({ kind: 'up' })
      assert.equal((await bench.atOnce('the wait ends', wait)).payload, 'a')
    }),

    waitingScenario(
      'when the stream of hints ends for good, each waiting call goes on or gets the error',
      async (bench) => {
        const hints = hinted(bench.backend)
        const queue = bench.queue({ backend: hints.backend })
        const peer = await bench.peer(queue)
        await queue.enqueue('held', { id: 'held' })
        const held = await nextNow(peer)
        const waits = {
          receive: queue.receive().then((delivery) => delivery?.payload),
          source: firstPayloadOf(queue),
          outcome: queue.outcome('held').then(({ state }) => state),
        }
        const results = Object.entries(waits).map(async ([name, wait]) => [name, await wait.catch((error) => error)])
        await bench.pass(20)
        const given = new BackendError('the watch was given up')
        hints.end(given)
        await bench.pass(20)
        await peer.enqueueAll([{ payload: 'new' }, { payload: 'new' }])
        await held.ack()
        const expected: unknown[] = ['new', 'done', given]
        for (const [name, result] of await soon('all waiting calls', Promise.all(results)))
          assert.ok(expected.includes(result), `${name}: ${result}`)
      },
    ),
  ],
}

/** Returns the first payload of a source, or rejects with its error. */
function firstPayloadOf(queue: Queue<string>): Promise<string> {
  return new Promise((resolve, reject) => {
    queue.source().subscribe({ next: ({ payload }) => resolve(payload), error: reject })
  })
}

/** Makes every call fail as unavailable, until the returned function is called. */
export function down(backend: FaultyBackend): () => void {
  const fault = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
  return () => fault.remove()
}
