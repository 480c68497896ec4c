/**
 * `delivery.log()`: lines travel with renewals and settlements, and stay with their message.
 */
import assert from 'node:assert/strict'
import type { LogLine, NewLines } from '../../src/contract/driver/driver.ts'
import { onStage } from '../driver/lifecycle-stage.ts'
import { type Concern, having, scenario, waitingScenario } from '../kit.ts'
import { nextNow } from '../steps.ts'
import { all, range, until } from '../wait.ts'

/** The log of the first message of a listing. */
async function logIn(listing: AsyncIterable<{ readonly log?: readonly LogLine[] }>): Promise<string[] | undefined> {
  return (await all(listing))[0]?.log?.map(({ attempt, text }) => `${attempt} ${text}`)
}

function newLines(written: number, ...texts: string[]): NewLines {
  return { written, lines: texts.map((text) => ({ at: 1, attempt: 1, text })) }
}

export const logs: Concern = {
  name: 'logs',
  needs: having('history'),
  scenarios: [
    scenario('a log stays with its message while that is claimed, waits, is dead and has finished', async (bench) => {
      const queue = bench.queue({ history: {}, retention: { maxOutcomes: 0 } })
      await queue.enqueue('a', { id: 'a' })
      const logged = async (line: string) => {
        const delivery = await nextNow(queue)
        delivery.log(line)
        return delivery
      }
      const first = await logged('renewed')
      await first.extend(60_000)
      assert.deepEqual(await logIn(queue.peek()), ['1 renewed'])
      first.log('"ä"\n\ud800')
      await first.requeue()
      first.log('too late')
      const lines = ['1 renewed', '1 "ä"\n\ud800']
      assert.deepEqual(await logIn(queue.peek()), lines)
      await (await logged('dies')).deadLetter('no')
      assert.deepEqual(await logIn(queue.deadLetters), [...lines, '2 dies'])
      await queue.retry('a')
      await (await logged('done')).ack()
      assert.deepEqual(await logIn(queue.peek({ state: 'finished' })), [...lines, '2 dies', '1 done'])
      await queue.enqueue('new', { id: 'a' })
      assert.equal(await logIn(queue.peek()), undefined)
    }),

    scenario('a message keeps its last 100 lines, and a line its first 1,000 characters', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      const delivery = await nextNow(queue)
      for (const number of range(150)) delivery.log(String(number))
      await delivery.extend(60_000)
      delivery.log('x'.repeat(1_001))
      await delivery.release()
      assert.deepEqual(
        await logIn(queue.peek()),
        [...range(99, 51), `${'x'.repeat(1_000)}…`].map((text) => `1 ${text}`),
      )
    }),

    scenario('a renewal that comes twice or late doubles no line, and an ended claim adds none', (bench) =>
      onStage(bench, {}, async (stage) => {
        await stage.put({})
        const { id, token } = await stage.one()
        const renew = (log: NewLines) => stage.driver.renew([{ id, token, leaseMs: 60_000, log }])
        for (const log of [newLines(2, 'a', 'b'), newLines(2, 'a', 'b'), newLines(1, 'a')]) await renew(log)
        await stage.settle({ id, token }, { kind: 'release', delivered: true, log: newLines(3, 'b', 'c') })
        await stage.one()
        await renew(newLines(4, 'stale'))
        await stage.settle({ id, token }, { kind: 'ack', log: newLines(4, 'stale') })
        assert.deepEqual((await stage.listed('claimed'))[0]?.log, newLines(3, 'a', 'b', 'c').lines)
      }),
    ),

    scenario('a line that quotes the end of a lease counts as no lost lease', (bench) =>
      onStage(bench, {}, async (stage) => {
        await stage.put({})
        const log = newLines(1, 'the lease ended on attempt 1 of 10')
        await stage.settle(await stage.one(), { kind: 'requeue', delayMs: 0, countAttempt: true, log })
        assert.deepEqual((await stage.listed('ready'))[0]?.log, log.lines)
        assert.equal((await stage.one()).lostLeases, undefined)
      }),
    ),

    waitingScenario('a line is stored within a second, long before the lease needs a renewal', async (bench) => {
      const queue = bench.queue({ leaseMs: 3_600_000 })
      await queue.enqueue('a')
      ;(await nextNow(queue)).log('at work')
      const isStored = async () => (await logIn(queue.peek())) !== undefined
      await bench.within(1_000, 'the line', until('the line is stored', isStored))
    }),
  ],
}
