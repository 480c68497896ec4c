/**
 * `ClaimRequest.skipKeys`: a claim steps over the keys for which its consumer has no room.
 */
import assert from 'node:assert/strict'
import { MAX_SKIP_KEYS } from '../../src/contract/settings/ceilings.ts'
import { type Concern, having, type Scenario } from '../kit.ts'
import { range } from '../wait.ts'
import { IN_ORDER, limited, put, TURNS } from './claim-limits.ts'
import type { Stage } from './lifecycle-stage.ts'

/** A store may claim in another way under a rate. */
const WITH_RATE = { ...TURNS, rate: { limit: 1_000, perMs: 3_600_000, perKey: true } } as const
const ODD_KEYS = ['a\0', 'a"', "a'", 'a\\', 'a,b', '{a}', 'a\n', '%', '1', 'null', '__proto__', 'é😀']

/** The ids of a claim, and then why it has left ready messages behind. */
async function skipping(stage: Stage, skipKeys: readonly string[], max = 100): Promise<string[]> {
  const reply = await stage.reply(max, { skipKeys })
  return [...reply.claims.map(({ id }) => id), ...(['skipped', 'limited'] as const).filter((flag) => reply[flag])]
}

function withAndWithoutRate(title: string, play: (stage: Stage) => Promise<void>): Scenario[] {
  return [limited(title, TURNS, play), limited(`${title}, under a rate`, WITH_RATE, play)]
}

export const skippedKeys: Concern = {
  name: 'skipped keys',
  needs: having('skipsKeys'),
  scenarios: [
    ...withAndWithoutRate('a skipped key keeps its turn', async (stage) => {
      await put(stage, ['b1', 'a1', 'a2', 'b2', 'b3', '-1', '-2'])
      assert.deepEqual(await skipping(stage, ['a', 'unknown'], 3), ['b1', '-1', 'b2'])
      assert.deepEqual(await skipping(stage, []), ['a1', '-2', 'a2', 'b3'])
    }),

    ...withAndWithoutRate('a claim skips the urgent messages of a key too', async (stage) => {
      await put(stage, ['a1'])
      await put(stage, ['a2', 'b1', 'c1'], { priority: 5 })
      assert.deepEqual(await skipping(stage, ['a', 'b']), ['c1', 'skipped'])
      assert.deepEqual(await skipping(stage, ['c']), ['a1', 'b1', 'a2'])
    }),

    ...withAndWithoutRate('a claim finds a key behind the longest list of skipped keys', async (stage) => {
      const keys = range(MAX_SKIP_KEYS).map((n) => `key ${n}`)
      await stage.put(...keys.map((key) => ({ id: key, key })))
      await put(stage, ['z1', 'z2'])
      assert.deepEqual(await skipping(stage, keys, 3), ['z1', 'z2', 'skipped'])
    }),

    limited('a reply says `skipped` only if another claim could get more', IN_ORDER, async (stage) => {
      assert.deepEqual(await skipping(stage, ['a']), [])
      await put(stage, ['a1', 'a2', 'b1', 'b2'])
      assert.deepEqual(await skipping(stage, ['a']), ['b1', 'skipped'])
      assert.deepEqual(await skipping(stage, ['b']), ['a1', 'limited'])
    }),

    limited('a repeated claim says `skipped` again', TURNS, async (stage) => {
      await put(stage, ['a1', 'b1'])
      const request = { skipKeys: ['a'], token: stage.token() }
      await stage.reply(2, request)
      const { claims, skipped } = await stage.reply(2, request)
      assert.deepEqual([claims.length, skipped], [1, true])
    }),

    limited('a skipped key is plain text', TURNS, async (stage) => {
      const similar = ['a', 'A"', 'b', '1.0', 'a\\u0000']
      await stage.put(...[...ODD_KEYS, ...similar].map((key) => ({ id: key, key })))
      assert.deepEqual(await skipping(stage, ODD_KEYS), [...similar, 'skipped'])
    }),

    limited('a queue without `perKey` skips no key', {}, async (stage) => {
      await put(stage, ['a1', 'b1'])
      assert.deepEqual(await skipping(stage, ['a']), ['a1', 'b1'])
    }),
  ],
}
