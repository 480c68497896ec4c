/**
 * Settings and arguments that are large round numbers. A store may write such a number with an exponent, and then refuse
 * it as an integer in the middle of an operation, as Redis 7.2.4 does.
 */
import assert from 'node:assert/strict'
import { LIMIT, TOPIC } from '../../src/contract/reserved/names.ts'
import { type Concern, having, havingVerb, type Scenario, scenario } from '../kit.ts'
import { onStage, Stage } from './lifecycle-stage.ts'

const BYTES = Buffer.from('1')

/** The largest number is not round, but a store may cut it to a round one. */
const NUMBERS = [1e9, 1e12, Number.MAX_SAFE_INTEGER]

function scenariosWith(large: number): readonly Scenario[] {
  const retention = { outcomesMs: large, maxOutcomes: large }
  return [
    scenario(`a dead letter reaches its queue under a retention of ${large}`, (bench) =>
      onStage(bench, { retention }, (home) =>
        onStage(bench, {}, async (letters) => {
          await home.put({ id: 'a' })
          const carry = [{ queue: letters.name, message: { id: 'letter', bytes: BYTES, priority: 0, delayMs: 0 } }]
          const end = { kind: 'dead-letter', reason: 'no', carry, movedTo: letters.name } as const
          assert.deepEqual(await home.settle(await home.one(), end), { state: 'dead' })
          assert.deepEqual(await letters.order(), ['letter'])
          assert.equal((await home.driver.outcome('a', false)).state, 'dead')
        }),
      ),
    ),

    scenario(`a purge with a limit near ${large} deletes all messages`, (bench) =>
      onStage(bench, {}, async (stage) => {
        await stage.put({ id: 'a' }, { id: 'b' })
        assert.equal(
          await stage.driver.purge(['ready'], Math.min(large + 1, Number.MAX_SAFE_INTEGER), stage.token()),
          2,
        )
      }),
    ),

    scenario(
      `the history keeps a message for ${large} ms`,
      (bench) =>
        onStage(bench, { retention, history: { keepMs: large, maxMessages: large } }, async (stage) => {
          await stage.put({ id: 'a' })
          assert.deepEqual(await stage.settle(await stage.one(), { kind: 'ack' }), { state: 'acked' })
          assert.equal((await stage.driver.finished?.({ limit: 1 }))?.items[0]?.id, 'a')
        }),
      having('history'),
    ),

    scenario(
      `a group that may be idle for ${large} ms keeps its messages`,
      (bench) =>
        onStage(
          bench,
          { ephemeral: { idleMs: large } },
          async (group) => {
            await group.put({ id: 'a' })
            assert.deepEqual(await group.order(), ['a'])
          },
          `${TOPIC}round/`,
        ),
      having('ephemeral'),
    ),

    scenario(
      `a shared limit remembers a permit for ${large} ms`,
      async (bench) => {
        const { driver } = new Stage(bench, LIMIT)
        const wish = { kind: 'permit', limit: 1, perMs: large, cost: 1, validMs: 0, withinMs: 0 } as const
        try {
          assert.equal((await driver.book?.('', { wish: { ...wish, id: 'a' } }))?.isGranted, true)
          assert.equal((await driver.book?.('', { wish: { ...wish, id: 'b' } }))?.isGranted, false)
        } finally {
          await driver.close()
        }
      },
      havingVerb('book'),
    ),
  ]
}

export const roundNumbers: Concern = { name: 'large round numbers', scenarios: NUMBERS.flatMap(scenariosWith) }
