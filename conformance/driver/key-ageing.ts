/**
 * `ageing` in a queue whose keys take turns: a priority up to the cap orders the messages of its key, and each round.
 */
import assert from 'node:assert/strict'
import { type Claim, DEFAULT_SETTINGS } from '../../src/contract/driver/driver.ts'
import { type Concern, having, type Scenario, waitingScenario } from '../kit.ts'
import { range } from '../wait.ts'
import { claimIds, IN_ORDER, limited, put, TURNS, whyOf } from './claim-limits.ts'
import { onStage, type Stage } from './lifecycle-stage.ts'

const HOUR_MS = 3_600_000
const AGEING = { ageing: { stepMs: HOUR_MS, cap: 5 } } as const
export const BOTH = { ...TURNS, ...AGEING } as const
const DROPPING = { ...DEFAULT_SETTINGS.limits, whenFull: 'dropOldest' } as const

/** Stores one batch. Each id is a key and a priority, such as `a5`. More letters may follow. */
export function putRanked(stage: Stage, ids: string): Promise<unknown> {
  return stage.put(...ids.split(' ').map((id) => ({ id, key: id.charAt(0), priority: Number(id.charAt(1)) })))
}

export async function assertClaims(stage: Stage, ids: string, max?: number): Promise<void> {
  assert.equal((await claimIds(stage, max)).join(' '), ids)
}

function withRoomFor(maxLength: number, title: string, play: (stage: Stage) => Promise<void>): Scenario {
  const settings = { ...AGEING, perKey: { ...TURNS.perKey, maxLength }, limits: DROPPING }
  return { ...limited(title, settings, play), needs: having('keyLengths') }
}

const ORDER: readonly Scenario[] = [
  limited('a bulk message starts in the next round, while another key floods with urgent ones', BOTH, async (stage) => {
    const flood = range(50).map((n) => `a${n}`)
    await put(stage, flood)
    await stage.claim(10)
    await putRanked(stage, 'b5')
    await assertClaims(stage, 'a10 b5 a11', 3)
  }),

  ...[1, 100].map((max) =>
    limited(`priorities order each key and each round, in claims of ${max}`, BOTH, async (stage) => {
      await putRanked(stage, 'c7 c6 a4 a0 a3 b5 b2 b1 b6')
      const ids: string[] = []
      for (const _ of range(Math.ceil(9 / max))) ids.push(...(await claimIds(stage, max)))
      assert.equal(ids.join(' '), 'a0 b1 b2 a3 a4 b5 c6 b6 c7')
    }),
  ),

  waitingScenario('an old message overtakes the urgent ones of its key, unless it is above the cap', (bench) =>
    onStage(bench, { ...TURNS, ageing: { stepMs: 10, cap: 5 } }, async (stage) => {
      await putRanked(stage, 'a6 a5')
      await bench.pass(150)
      await putRanked(stage, 'a0')
      await assertClaims(stage, 'a5 a0 a6')
    }),
  ),

  limited('each key keeps its rate', { ...AGEING, rate: { limit: 2, perMs: HOUR_MS, perKey: true } }, async (stage) => {
    await putRanked(stage, 'a2 a1 a0 b5')
    await assertClaims(stage, 'a0 b5 a1')
    assert.deepEqual(await whyOf(stage, 'a2'), ['rate'])
  }),

  limited('a released message returns to its position', { ...IN_ORDER, ...AGEING }, async (stage) => {
    await putRanked(stage, 'a3 a2')
    const [claim] = await stage.claim(2)
    await putRanked(stage, 'a2x')
    await stage.settle(claim as Claim, { kind: 'release', delivered: true })
    await assertClaims(stage, 'a2')
  }),
]

const ROOM: readonly Scenario[] = [
  limited(
    'a full queue drops its oldest ready message',
    { ...BOTH, limits: { ...DROPPING, maxLength: 3 } },
    async (stage) => {
      await putRanked(stage, 'a0 b5 b1')
      await assertClaims(stage, 'a0', 1)
      await putRanked(stage, 'c2')
      await assertClaims(stage, 'b1 c2')
    },
  ),

  withRoomFor(4, 'a full key drops its oldest messages, whatever their priorities', async (stage) => {
    await putRanked(stage, 'b4 a5 a7 a0 a6')
    await putRanked(stage, 'a1')
    await putRanked(stage, 'a2')
    await assertClaims(stage, 'a0 b4 a1 a2 a6')
  }),

  withRoomFor(130, 'a long key drops one message for each new one', async (stage) => {
    const ids = (prefix: string, count: number): string[] => range(count).map((n) => prefix + n)
    await put(stage, ids('a bulk ', 10), { priority: 5 })
    await put(stage, ids('a urgent ', 120))
    await put(stage, ids('a new ', 40))
    const { ready, droppedTotal } = await stage.driver.stats()
    assert.deepEqual([ready, droppedTotal], [130, 40])
  }),
]

const CHANGES: readonly Scenario[] = [
  ...[
    { name: 'ageing joins the turns', from: TURNS, to: AGEING, order: 'a0 b2 a1 b3' },
    { name: 'turns join the ageing', from: AGEING, to: TURNS, order: 'a0 b2 a1 b3' },
    { name: 'both begin', from: {}, to: BOTH, order: 'a0 b2 a1 b3' },
    { name: 'the step changes', from: BOTH, to: { ageing: { stepMs: 60_000, cap: 5 } }, order: 'a0 b2 a1 b3' },
    { name: 'the cap falls', from: BOTH, to: { ageing: { stepMs: HOUR_MS, cap: 1 } }, order: 'a0 a1 b2 b3' },
    { name: 'the ageing ends', from: BOTH, to: { ageing: null }, order: 'a0 a1 b2 b3' },
    { name: 'the turns end', from: BOTH, to: { perKey: null }, order: 'a0 a1 b2 b3' },
    { name: 'both end', from: BOTH, to: { ageing: null, perKey: null }, order: 'a0 a1 b2 b3' },
  ].map(({ name, from, to, order }) =>
    limited(`ready and released messages get their new order when ${name}`, from, async (stage) => {
      await putRanked(stage, 'b3')
      const [claim] = await stage.claim(1)
      await putRanked(stage, 'b2 a1 a0')
      await stage.driver.configure(to)
      await stage.settle(claim as Claim, { kind: 'release', delivered: true })
      await assertClaims(stage, order)
    }),
  ),

  limited('a key keeps its turn and its pause through a change of the ageing', TURNS, async (stage) => {
    await putRanked(stage, 'a0 a1 b2 c4 c3')
    await stage.driver.pause('c')
    await assertClaims(stage, 'a0', 1)
    await stage.driver.configure(AGEING)
    assert.equal((await stage.driver.stats()).limited, 2)
    await assertClaims(stage, 'b2 a1')
    await stage.driver.resume('c')
    await assertClaims(stage, 'c3 c4')
  }),
]

export const keyAgeing: Concern = {
  name: 'ageing beside the turns of keys',
  needs: having('keyAgeing'),
  scenarios: [...ORDER, ...ROOM, ...CHANGES],
}
