/**
 * With `ageing`, a key that has had no turn joins the present round if its new message is more urgent than that round.
 * The first less urgent key goes before it, so that the round ends.
 */
import assert from 'node:assert/strict'
import type { Claim } from '../../src/contract/driver/driver.ts'
import { type Concern, having, type Scenario, waitingScenario } from '../kit.ts'
import { range } from '../wait.ts'
import { claimIds, limited, TURNS } from './claim-limits.ts'
import { assertClaims, BOTH, putRanked } from './key-ageing.ts'
import { onStage, type Stage } from './lifecycle-stage.ts'

const HOUR_MS = 3_600_000
const CUSTOMERS = 3_000
const BATCH = 250
const BULK = 5

async function sendNewsletter(stage: Stage, from: number, to: number): Promise<void> {
  for (let first = from; first < to; first += BATCH) {
    const customers = range(BATCH).map((n) => `customer ${first + n}`)
    await stage.put(...customers.map((key) => ({ id: `news for ${key}`, key, priority: BULK })))
  }
}

async function ack(stage: Stage, claim: Claim): Promise<void> {
  assert.deepEqual(await stage.settle(claim, { kind: 'ack' }), { state: 'acked' })
}

/** Acks the next messages, which must have these ids. */
async function work(stage: Stage, ids: string): Promise<void> {
  for (const id of ids.split(' ')) {
    const claim = await stage.one()
    assert.equal(claim.id, id)
    await ack(stage, claim)
  }
}

async function waitsForNextRound(stage: Stage, id: string): Promise<boolean> {
  const explanation = await stage.driver.explain(id)
  return explanation.state === 'ready' && explanation.waitsForNextRound === true
}

const URGENT: readonly Scenario[] = [
  limited(`a code waits for one message at most, while a newsletter goes to ${CUSTOMERS} keys`, BOTH, async (stage) => {
    await sendNewsletter(stage, 0, CUSTOMERS / 2)
    await ack(stage, await stage.one())
    await sendNewsletter(stage, CUSTOMERS / 2, CUSTOMERS)
    const customers = [
      ['is new', 'newcomer', ['news for customer 1']],
      ['has had the newsletter', 'customer 0', ['news for customer 2']],
      ['waits for it in the present round', 'customer 1000', []],
      ['waits for it in the next round', 'customer 2000', ['news for customer 3']],
    ] as const
    for (const [id, key, before] of customers) {
      await stage.put({ id, key })
      assert.deepEqual(await claimIds(stage, before.length + 1), [...before, id])
    }
    assert.deepEqual(await claimIds(stage, 1), ['news for customer 4'])
  }),

  limited(
    'urgent messages of several keys all join the round, in the order of their priorities',
    BOTH,
    async (stage) => {
      await putRanked(stage, 'a5 b5 c5 d5')
      await work(stage, 'a5')
      await putRanked(stage, 'e0')
      await putRanked(stage, 'f2 g1 h5 i0')
      await assertClaims(stage, 'b5 c5 e0 i0 g1 f2 d5 h5')
    },
  ),

  limited(
    'a key that only its rate remembers joins the round',
    { ...BOTH, rate: { limit: 9, perMs: HOUR_MS, perKey: true } },
    async (stage) => {
      await putRanked(stage, 'a5 b5 c5')
      await work(stage, 'a5')
      await putRanked(stage, 'a0')
      await assertClaims(stage, 'b5 a0 c5')
    },
  ),

  limited('a forwarded message joins the round of its new queue', BOTH, (stage) =>
    onStage(stage.bench, {}, async (other) => {
      await putRanked(stage, 'a5 b5 d5')
      await work(stage, 'a5')
      await other.put({ id: 'login' })
      const message = { id: 'c0', key: 'c', bytes: Buffer.from('1'), priority: 0, delayMs: 0 }
      await other.settle(await other.one(), { kind: 'ack', carry: [{ queue: stage.name, message }] })
      await assertClaims(stage, 'b5 c0 d5')
    }),
  ),

  waitingScenario('a delayed message joins the round when its delay ends', (bench) =>
    onStage(bench, BOTH, async (stage) => {
      await putRanked(stage, 'a5 b5 c5 d5 f5')
      await work(stage, 'a5')
      await stage.put({ id: 'e0', key: 'e', delayMs: 20 })
      await bench.pass(100)
      assert.ok([...(await claimIds(stage, 1)), ...(await claimIds(stage, 2))].includes('e0'))
    }),
  ),
]

const FAIR: readonly Scenario[] = [
  ...['acked', 'in flight'].map((state) =>
    limited(
      `a key with further messages waits for the next round, while its first is ${state}`,
      BOTH,
      async (stage) => {
        await putRanked(stage, 'a4 a5 b5 c5')
        const first = await stage.one()
        if (state === 'acked') await ack(stage, first)
        await putRanked(stage, 'a0')
        assert.deepEqual([await waitsForNextRound(stage, 'a0'), await waitsForNextRound(stage, 'c5')], [true, false])
        await work(stage, 'b5 c5')
        assert.equal(await waitsForNextRound(stage, 'a0'), false)
        await assertClaims(stage, 'a0 a5')
      },
    ),
  ),

  limited('a key that floods with urgent messages joins the round once', BOTH, async (stage) => {
    await putRanked(stage, 'a5 b5 c5 e5')
    await work(stage, 'a5')
    await putRanked(stage, 'd1 d1x d1y')
    await work(stage, 'b5 d1')
    await putRanked(stage, 'd0')
    await work(stage, 'c5 e5 d0 d1x')
  }),

  limited('a steady stream of urgent keys starves neither a bulk key nor an urgent backlog', BOTH, async (stage) => {
    await putRanked(stage, 'a0 a0x a0y b5 b5x')
    await work(stage, 'a0')
    const started: string[] = []
    for (const n of range(20)) {
      await stage.put({ id: `code ${n}`, key: `customer ${n}` })
      started.push(...(await claimIds(stage, 1)))
    }
    assert.equal(started.filter((id) => !id.startsWith('code')).join(' '), 'b5 a0x b5x a0y')
  }),

  waitingScenario('a new key joins no round whose messages have aged', (bench) =>
    onStage(bench, { ...TURNS, ageing: { stepMs: 10, cap: 5 } }, async (stage) => {
      await putRanked(stage, 'a5 b5')
      await work(stage, 'a5')
      await bench.pass(150)
      await putRanked(stage, 'c0 d0 e0')
      await assertClaims(stage, 'b5 c0 d0 e0')
    }),
  ),

  ...[0, BULK].map((priority) =>
    limited(
      `messages of priority ${priority} alone have the order that they have without ageing`,
      BOTH,
      async (stage) => {
        const put = (id: string, headStartMs = 0) => stage.put({ id, key: id.charAt(0), priority, headStartMs })
        for (const id of ['a1', 'a2', 'b1', 'c1']) await put(id)
        await work(stage, 'a1')
        await put('d1')
        await put('e1', HOUR_MS)
        await assertClaims(stage, 'b1 c1 e1 a2 d1')
      },
    ),
  ),

  limited('a priority above the cap joins no round', BOTH, async (stage) => {
    await putRanked(stage, 'a5 b5')
    await work(stage, 'a5')
    await putRanked(stage, 'c6')
    await assertClaims(stage, 'b5 c6')
  }),
]

export const urgentKeys: Concern = {
  name: 'urgent messages beside the turns of keys',
  needs: having('keyAgeing'),
  scenarios: [...URGENT, ...FAIR],
}
