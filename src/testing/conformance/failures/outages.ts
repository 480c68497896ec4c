import assert from 'node:assert/strict'
import { BackendError, BackendUnavailableError } from '../../../contract/errors.js'
import type { Queue } from '../../../queue.js'
import type { FaultyBackend } from '../../faulty-backend.js'
import { hinted } from '../hinted.js'
import { type Concern, scenario } from '../kit.js'
import { assertDepth, nextNow, receive, recorded, throughout } from '../steps.js'
import { pass, SLACK_MS, soon, until, within } from '../wait.js'

/** An unreachable backend is not reported as an empty queue, and consumers go on after the outage. */
export const outages: Concern = {
  name: 'outages',
  scenarios: [
    scenario(
      'a wait that times out rejects if the backend is down, and fulfils if the queue is empty',
      async (bench) => {
        const queue = bench.queue()
        assert.equal(await queue.receive({ timeoutMs: 100 }), undefined)
        const recover = down(bench.backend)
        await assert.rejects(soon('the wait ends', queue.receive({ timeoutMs: 100 })), BackendUnavailableError)
        await assert.rejects(soon('the wait ends', queue.take({ timeoutMs: 100 })), BackendUnavailableError)
        recover()
        assert.equal(await queue.receive({ timeoutMs: 100 }), undefined)
      },
    ),

    scenario('a wait that began before the backend went down rejects too', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const wait = queue.receive({ timeoutMs: SLACK_MS })
      await pass(30)
      const recover = down(bench.backend)
      await peer.enqueue('a')
      await assert.rejects(soon('the wait ends', wait), BackendUnavailableError)
      recover()
      assert.equal((await receive(queue)).payload, 'a')
    }),

    scenario('a claim that is still on its way at the timeout is no outage', async (bench) => {
      const queue = bench.queue()
      await queue.stats()
      const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-request' })
      const wait = queue.receive({ timeoutMs: 10 })
      await soon('the claim is sent', fault.reached)
      await pass(30)
      fault.release()
      assert.equal(await soon('the wait ends', wait), undefined)
    }),

    scenario('a source reports that the backend is down and up again, and goes on', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const source = queue.source()
      const events = recorded(source)
      const seen: string[] = []
      const subscription = source.subscribe(({ payload }) => void seen.push(payload))
      await pass(20)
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

    scenario("a source until 'empty' does not take an outage for an empty queue", async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      const recover = down(bench.backend)
      let ended = false
      const collecting = (async () => {
        for await (const delivery of queue.source({ until: 'empty' })) await delivery.ack()
        ended = true
      })()
      await throughout(150, () => !ended, 'it waits')
      recover()
      await soon('it ends', collecting)
      await assertDepth(queue, { ready: 0, ackedTotal: 1 })
    }),

    scenario('an error of the backend reaches the caller, and the request is not repeated', async (bench) => {
      const queue = bench.queue()
      await queue.stats()
      for (const verb of ['enqueue', 'claim', 'cancel', 'pause'] as const) {
        const error = new BackendError('no space')
        bench.backend.inject({ verb, kind: 'fail-request', error })
        const before = bench.backend.calls.length
        const calls = {
          enqueue: () => queue.enqueue('a'),
          claim: () => queue.tryReceive(),
          cancel: () => queue.cancel('a'),
          pause: () => queue.pause(),
        }
        await assert.rejects(calls[verb](), (rejected) => rejected === error, verb)
        assert.equal(bench.backend.calls.slice(before).filter((call) => call === verb).length, 1, verb)
      }
    }),

    scenario('after an outage, a waiting consumer gets the messages that arrived meanwhile', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      const wait = receive(queue)
      await pass(20)
      const recover = down(bench.backend)
      await peer.enqueue('a')
      await pass(100)
      recover()
      const delivery = await within(4_000, 'the wait ends', wait)
      assert.deepEqual([delivery.payload, delivery.attempt, delivery.deliveryCount], ['a', 1, 1])
    }),

    scenario('a consumer that starts during an outage gets its message afterwards', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await peer.enqueue('a')
      const recover = down(bench.backend)
      const wait = receive(queue)
      await pass(150)
      recover()
      assert.equal((await within(4_000, 'the wait ends', wait)).payload, 'a')
    }),

    scenario('a wait can be cancelled at once during an outage', async (bench) => {
      const queue = bench.queue()
      const recover = down(bench.backend)
      const controller = new AbortController()
      const wait = assert.rejects(queue.receive({ signal: controller.signal }), { name: 'AbortError' })
      await pass(50)
      controller.abort()
      await within(SLACK_MS, 'the wait ends', wait)
      recover()
      await queue.enqueue('a')
      const delivery = await nextNow(queue)
      assert.deepEqual([delivery.attempt, delivery.deliveryCount], [1, 1])
    }),

    scenario('a consumer gets its message although the hint was lost with the connection', async (bench) => {
      const hints = hinted(bench.backend)
      const queue = bench.queue({ backend: hints.backend })
      const peer = await bench.peer(queue)
      const wait = receive(queue)
      await pass(20)
      hints.mute(true)
      await peer.enqueue('a')
      await pass(50)
      hints.mute(false)
      hints.tell({ kind: 'down', error: new BackendUnavailableError('gone') })
      hints.tell({ kind: 'up' })
      assert.equal((await within(4_000, 'the wait ends', wait)).payload, 'a')
    }),

    scenario('when the stream of hints ends for good, each waiting call goes on or gets the error', async (bench) => {
      const hints = hinted(bench.backend)
      const queue = bench.queue({ backend: hints.backend })
      const peer = await bench.peer(queue)
      await queue.enqueue('held', { id: 'held' })
      const held = await nextNow(peer)
      const waits = {
        receive: queue.receive().then((delivery) => delivery?.payload),
        source: firstOf(queue),
        outcome: queue.outcome('held').then(({ state }) => state),
      }
      const results = Object.entries(waits).map(async ([name, wait]) => [name, await wait.catch((error) => error)])
      await pass(20)
      const given = new BackendError('the watch was given up')
      hints.end(given)
      await pass(20)
      await peer.enqueueAll([{ payload: 'new' }, { payload: 'new' }])
      await held.ack()
      const expected: unknown[] = ['new', 'done', given]
      for (const [name, result] of await soon('all waiting calls', Promise.all(results)))
        assert.ok(expected.includes(result), `${name}: ${result}`)
    }),

    scenario('a queue that is made during an outage and never used leaves no unhandled rejection', async (bench) => {
      const rejections: unknown[] = []
      const note = (error: unknown) => rejections.push(error)
      process.on('unhandledRejection', note)
      try {
        const recover = down(bench.backend)
        const queue = bench.queue()
        const subscription = queue.source().subscribe({ error: () => {} })
        await pass(60)
        subscription.unsubscribe()
        await within(6_000, 'the queue closes', queue.close({ graceMs: 0 }))
        await pass(20)
        recover()
      } finally {
        process.off('unhandledRejection', note)
      }
      assert.deepEqual(rejections, [])
    }),
  ],
}

/** Returns the first payload of a source, or rejects with its error. */
function firstOf(queue: Queue<string>): Promise<string> {
  return new Promise((resolve, reject) => {
    queue.source().subscribe({ next: ({ payload }) => resolve(payload), error: reject })
  })
}

/** Makes every call fail as unavailable, until the returned function is called. */
function down(backend: FaultyBackend): () => void {
  const fault = backend.inject({ verb: '*', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
  return () => fault.remove()
}
