/**
 * `delivery.advance()`: a cursor travels with renewals and settlements, and the next claim of its message gets it.
 */
import assert from 'node:assert/strict'
import type { NewCursor } from '../../src/contract/driver/driver.ts'
import { onStage } from '../driver/lifecycle-stage.ts'
import { type Concern, having, scenario, waitingScenario } from '../kit.ts'
import { nextNow } from '../steps.ts'
import { all, until } from '../wait.ts'

function cursorIn(shown: object | undefined): unknown {
  return shown && 'cursor' in shown ? shown.cursor : undefined
}

function cursorOf(value: unknown, written: number): NewCursor {
  return { bytes: Buffer.from(JSON.stringify(value)), written }
}

function decoded(stored: { readonly cursor?: Uint8Array } | undefined): unknown {
  return stored?.cursor && JSON.parse(Buffer.from(stored.cursor).toString())
}

export const cursors: Concern = {
  name: 'cursors',
  needs: having('cursors'),
  scenarios: [
    scenario('a cursor outlasts a release, a failure and a dead letter, and ends with its message', async (bench) => {
      const queue = bench.queue({ retention: { maxOutcomes: 0 } })
      await queue.enqueue('a', { id: 'a' })
      const advance = async (from: unknown, to: unknown) => {
        assert.deepEqual(cursorIn(await queue.explain('a')), from)
        assert.deepEqual(cursorIn((await all(queue.peek()))[0]), from)
        const delivery = await nextNow(queue)
        assert.deepEqual(delivery.cursor, from)
        delivery.advance(to)
        return delivery
      }
      const odd = { after: '"ÿ"\n\0\ud800', pages: [null, 'x'.repeat(65_000)] }
      await (await advance(undefined, 0)).release()
      await (await advance(0, odd)).requeue({ reason: 'ÿcursorÿMQ==ÿ' })
      await (await advance(odd, undefined)).release()
      await (await advance(odd, 3)).deadLetter('no')
      assert.equal(cursorIn(await queue.explain('a')), 3)
      assert.equal(cursorIn((await all(queue.deadLetters))[0]), 3)
      await queue.deadLetters.requeue('a')
      await (await advance(3, 4)).ack()
      await queue.enqueue('new', { id: 'a' })
      await (await advance(undefined, 1)).release()
      await queue.enqueue('replaced', { id: 'a', ifExists: 'replace' })
      await advance(undefined, 1)
    }),

    scenario(
      'a follow-up has no cursor',
      async (bench) => {
        const queue = bench.queue()
        await queue.enqueue('first', { id: 'a' })
        const first = await nextNow(queue)
        first.advance(1)
        await first.extend(60_000)
        await queue.enqueue('second', { id: 'a', ifExists: 'again' })
        await first.release()
        const { payload, cursor } = await nextNow(queue)
        assert.deepEqual([payload, cursor], ['second', undefined])
      },
      having('followUps'),
    ),

    scenario(
      'a finished message and its rerun have no cursor',
      async (bench) => {
        const queue = bench.queue({ history: {} })
        await queue.enqueue('a', { id: 'a' })
        const delivery = await nextNow(queue)
        delivery.advance(1)
        await delivery.extend(60_000)
        await delivery.ack()
        assert.deepEqual((await all(queue.peek({ state: 'finished' }))).map(cursorIn), [undefined])
        await queue.rerun('a')
        assert.equal((await nextNow(queue)).cursor, undefined)
      },
      having('history'),
    ),

    scenario('a late renewal does not set a cursor back, and an ended claim writes none', (bench) =>
      onStage(bench, {}, async (stage) => {
        await stage.put({})
        const { id, token } = await stage.one()
        const renew = (newCursor: NewCursor) => stage.driver.renew([{ id, token, leaseMs: 60_000, newCursor }])
        await renew(cursorOf('second', 2))
        await renew(cursorOf('first', 1))
        await stage.settle({ id, token }, { kind: 'release', delivered: true })
        const next = await stage.one()
        await renew(cursorOf('stale', 3))
        await stage.settle({ id, token }, { kind: 'release', delivered: true, newCursor: cursorOf('stale', 4) })
        assert.equal(decoded((await stage.listed('claimed'))[0]), 'second')
        await stage.settle(next, { kind: 'release', delivered: true, newCursor: cursorOf('third', 1) })
        assert.equal(decoded(await stage.one()), 'third')
      }),
    ),

    scenario('a cursor that quotes the end of a lease counts as no lost lease', (bench) =>
      onStage(bench, {}, async (stage) => {
        await stage.put({})
        const newCursor = cursorOf('the lease ended on attempt 1 of 10', 1)
        await stage.settle(await stage.one(), { kind: 'requeue', delayMs: 0, countAttempt: true, newCursor })
        assert.equal((await stage.one()).lostLeases, undefined)
      }),
    ),

    waitingScenario('a cursor is stored within a second, long before the lease needs a renewal', async (bench) => {
      const queue = bench.queue({ leaseMs: 3_600_000 })
      await queue.enqueue('a', { id: 'a' })
      ;(await nextNow(queue)).advance(1)
      const isStored = async (): Promise<boolean> => cursorIn(await queue.explain('a')) === 1
      await bench.within(1_000, 'the cursor', until('the cursor is stored', isStored))
    }),
  ],
}
