import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import type { SettleCommand } from '../../src/contract/driver/driver.ts'
import type { Queue } from '../../src/queue.ts'
import { type Bench, type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, nextNow, receive } from '../steps.ts'
import { range } from '../wait.ts'

/** A message that goes back without a failure loses no attempt. Only the live claim can settle. */
export const handOvers: Concern = {
  name: 'hand-overs and tokens',
  scenarios: [
    ...Object.entries(waysBack()).map(([name, back]) =>
      waitingScenario(`a message that goes back ${name} again and again keeps its only attempt`, async (bench) => {
        const queue = bench.queue({ maxDeliveries: 1 })
        await queue.enqueue('a')
        for (const n of range(15, 1)) {
          const delivery = await receive(queue)
          assert.deepEqual([delivery.attempt, delivery.deliveryCount], [1, n])
          assert.equal(await back(delivery), 'settled')
        }
        assert.equal(await (await receive(queue)).ack(), 'settled')
        await assertDepth(queue, { dead: 0, ackedTotal: 1 })
      }),
    ),

    ...Object.entries(waysBack()).map(([name, back]) =>
      waitingScenario(`a consumer that returns a message ${name} without end does not spin`, async (bench) => {
        const queue = bench.queue()
        await queue.enqueue('a')
        const clock = bench.stopwatch()
        let returns = 0
        for (; returns <= 10; returns += 1) {
          // The first returns cause no pause, except for the millisecond that the consumer may ask for.
          await bench.pass(5)
          await back(await nextNow(queue))
        }
        for (; clock() < 500; returns += 1) await back(await receive(queue))
        assert.ok(returns <= 17, `it came back ${returns} times in ${clock()} ms`)
      }),
    ),

    scenario('a claim that user code never saw does not count as a delivery', async (bench) => {
      const queue = bench.queue({ maxDeliveries: 1 })
      await queue.enqueue('a')
      for (const _ of range(8)) {
        const fault = bench.backend.inject({ verb: 'claim', kind: 'hold-reply' })
        const controller = new AbortController()
        const wait = assert.rejects(queue.receive({ signal: controller.signal }), { name: 'AbortError' })
        await fault.reached
        controller.abort()
        fault.release()
        await wait
      }
      const delivery = await nextNow(queue)
      assert.deepEqual([delivery.attempt, delivery.deliveryCount], [1, 1])
    }),

    scenario('the fence rises with every claim of the queue', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueueAll(range(4).map((n) => ({ payload: String(n) })))
      const fences: number[] = []
      for (const n of range(12)) {
        const delivery = await nextNow(n % 2 ? queue : peer)
        fences.push(delivery.fence)
        if (n % 3) await delivery.release()
        else await delivery.requeue({ countAttempt: false })
      }
      fences.reduce((last, fence) => {
        assert.ok(fence > last, `${fence} after ${last}`)
        return fence
      })
    }),

    ...settlements().map(([name, settle]) =>
      scenario(`${name} answers settled, and then already-settled`, async (bench) => {
        const { queue, delivery } = await claimed(bench)
        const target = bench.queue()
        assert.equal(await settle(delivery, target), 'settled')
        for (const [, again] of settlements()) assert.equal(await again(delivery, target), 'already-settled')
        const { ready, claimed: held, dead, ackedTotal, forwardedTotal } = await queue.stats()
        assert.deepEqual([ready + dead + ackedTotal + forwardedTotal, held], [1, 0])
      }),
    ),

    ...settlements().map(([name, settle]) =>
      scenario(`${name} under a lost claim answers stale, and leaves the new claim alone`, async (bench) => {
        const { queue, delivery } = await claimed(bench)
        const target = bench.queue()
        await queue.purge({ state: 'claimed' })
        await queue.enqueue('new', { id: 'a' })
        const fresh = await nextNow(queue)
        assert.equal(await settle(delivery, target), 'stale')
        assert.equal(await fresh.ack(), 'settled')
        await assertDepth(queue, { ready: 0, dead: 0, claimed: 0, ackedTotal: 1, purgedTotal: 1 })
        await assertDepth(target, { enqueuedTotal: 0 })
      }),
    ),

    scenario('a token that is unknown, or belongs to another message, settles nothing', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id })))
      const [a, b] = [await nextNow(queue), await nextNow(queue)]
      const driver = bench.backend.open(queue.name, { close: () => Promise.resolve() })
      const tokens = ['', ' ', '0', '-1', '1e3', 'NaN', '__proto__', '🐟', '%', '{a}', '\u0000', 'x'.repeat(2_000)]
      const commands = tokens.flatMap((token): SettleCommand[] => [
        { id: 'a', token, kind: 'ack' },
        { id: 'a', token, kind: 'requeue', delayMs: 0, countAttempt: true },
        { id: 'b', token, kind: 'release', delivered: true },
        { id: 'nobody', token, kind: 'dead-letter', reason: 'no' },
      ])
      const results = await driver.settle(commands, { session: `forged ${queue.name}`, seq: 1, floor: 1 })
      assert.deepEqual(new Set(results.map(({ state }) => state)), new Set(['stale']))
      await driver.close()
      assert.equal(await a.ack(), 'settled')
      assert.equal(await b.ack(), 'settled')
    }),
  ],
}

/** The ways back that count no attempt. */
function waysBack(): Record<string, (delivery: Delivery<string>) => Promise<unknown>> {
  return {
    'by release': (delivery) => delivery.release(),
    'by a requeue that counts no attempt': (delivery) => delivery.requeue({ countAttempt: false }),
    'by a delayed requeue that counts no attempt': (delivery) => delivery.requeue({ countAttempt: false, delayMs: 1 }),
  }
}

type Settle = (delivery: Delivery<string>, target: Queue<string>) => Promise<unknown>

function settlements(): [name: string, settle: Settle][] {
  return [
    ['an ack', (delivery) => delivery.ack()],
    ['a requeue', (delivery) => delivery.requeue()],
    ['a dead-letter', (delivery) => delivery.deadLetter('no')],
    ['a release', (delivery) => delivery.release()],
    ['a forward', (delivery, target) => delivery.forward(target, 'moved')],
  ]
}

async function claimed(bench: Bench) {
  const queue = bench.queue()
  await queue.enqueue('old', { id: 'a' })
  return { queue, delivery: await nextNow(queue) }
}
