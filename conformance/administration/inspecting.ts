import assert from 'node:assert/strict'
import type { Delivery } from '../../src/contract/api/delivery.ts'
import { onStage, type Stage } from '../driver/lifecycle-stage.ts'
import { type Concern, having, havingVerb, type Need, scenario } from '../kit.ts'
import { nextNow } from '../steps.ts'
import { range } from '../wait.ts'

const HOUR_MS = 3_600_000
const INSPECTS = havingVerb('inspect')
const INSPECTS_KEYS: Need = { ...INSPECTS, ...having('claimLimits'), text: `with claimLimits ${INSPECTS.text}` }
const LISTS_LAST = havingVerb('lastDeadLetters')

/** The driver shows one message by its id, and the newest dead letters. */
export const inspecting: Concern = {
  name: 'inspecting messages',
  scenarios: [
    scenario(
      'inspect shows a message as its listing does, with all its errors, until it has ended',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          const inspect = () => stage.driver.inspect?.('a')
          const shows = async (state: 'ready' | 'delayed' | 'claimed', errors: readonly string[]) =>
            assert.deepEqual(await inspect(), { ...(await stage.listed(state))[0], errors })
          assert.equal(await inspect(), undefined)
          // A store may keep so large a payload apart from its message.
          await stage.put({ key: 'k', bytes: Buffer.alloc(100_000, 'x') })
          await shows('ready', [])
          for (const reason of ['first', 'second'])
            await stage.settle(await stage.one(), { kind: 'requeue', delayMs: 0, countAttempt: true, reason })
          const claim = await stage.one()
          await stage.driver.renew([{ ...claim, progress: Buffer.from('half') }])
          await shows('claimed', ['first', 'second'])
          await stage.settle(claim, { kind: 'dead-letter', reason: 'third' })
          const [letter] = (await stage.driver.deadLetters({ limit: 1 })).items
          assert.deepEqual(await inspect(), { ...letter, state: 'dead' })
          await stage.driver.purgeDead(['a'], stage.token())
          await stage.put({ delayMs: HOUR_MS })
          await shows('delayed', [])
          await stage.driver.cancel('a', stage.token())
          assert.equal(await inspect(), undefined)
        }),
      INSPECTS,
    ),

    scenario(
      'inspect shows the stack of the error that has made a dead letter, and none of an earlier death',
      async (bench) => {
        const queue = bench.queue({ maxDeliveries: 1 })
        const driver = bench.backend.open(queue.name, { close: () => driver.close() })
        const error = Object.assign(new Error('no'), {
          stack: 'Error: no\n    at ship (ü.js:1:2)\n    at run (b.js:3:4)',
        })
        const deaths: readonly ((delivery: Delivery<string>, reason: unknown) => Promise<unknown>)[] = [
          (delivery, reason) => delivery.fail(reason),
          (delivery, reason) => delivery.deadLetter(reason),
          (delivery, reason) => delivery.requeue({ reason }),
        ]
        await queue.enqueue('a', { id: 'a' })
        for (const makeDeadLetter of deaths) {
          for (const [reason, stack] of [[error, 'at ship (ü.js:1:2)\nat run (b.js:3:4)'], ['Error: no']]) {
            await makeDeadLetter(await nextNow(queue), reason)
            const letter = await driver.inspect?.('a')
            assert.ok(letter?.state === 'dead')
            assert.deepEqual([letter.reason, letter.errors, letter.stack], ['Error: no', ['Error: no'], stack])
            await queue.deadLetters.requeue('a')
          }
        }
      },
      INSPECTS,
    ),

    scenario(
      'inspect names the message that blocks a key: its claim, and then its retry',
      (bench) =>
        onStage(bench, { perKey: { concurrency: 1, whenFailed: 'wait' } }, async (stage) => {
          const blockerOf = async (id: string) => {
            const message = await stage.driver.inspect?.(id)
            assert.ok(message && message.state !== 'dead')
            return message.blockedBy
          }
          await stage.put({ id: 'other', key: 'l' }, { id: 'a', key: 'k' }, { id: 'b', key: 'k' }, { id: 'free' })
          await stage.put({ id: 'never tried', key: 'k', delayMs: HOUR_MS })
          assert.equal(await blockerOf('b'), undefined)
          const claims = await stage.claim(2)
          assert.deepEqual(await Promise.all(['a', 'b', 'free'].map(blockerOf)), [undefined, 'a', undefined])
          for (const claim of claims)
            await stage.settle(claim, { kind: 'requeue', delayMs: 2 * HOUR_MS, countAttempt: true })
          assert.equal(await blockerOf('b'), 'a')
        }),
      INSPECTS_KEYS,
    ),

    scenario(
      'inspect and lastDeadLetters create no queue',
      async ({ backend }) => {
        const driver = backend.open('never made', { close: () => driver.close() })
        assert.equal(await driver.inspect?.('a'), undefined)
        assert.deepEqual((await driver.lastDeadLetters?.(5)) ?? [], [])
        await driver.close()
        assert.ok(!(await backend.queues()).includes('never made'))
      },
      INSPECTS,
    ),

    scenario(
      'lastDeadLetters answers the newest first, also behind the gap of a purge',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          const ids = range(300).map(String)
          for (const from of [0, 100, 200]) await bury(stage, ids.slice(from, from + 100))
          const lastIds = async (limit: number) => (await stage.driver.lastDeadLetters?.(limit))?.map(({ id }) => id)
          assert.deepEqual(await lastIds(100), ids.slice(200).reverse())
          for (const purged of [ids.slice(120, 210), ids.slice(210, 299)])
            await stage.driver.purgeDead(purged, stage.token())
          assert.deepEqual(await lastIds(3), ['299', '119', '118'])
          const { items } = await stage.driver.deadLetters({ limit: 1_000 })
          assert.deepEqual(await stage.driver.lastDeadLetters?.(1_000), items.toReversed())
        }),
      LISTS_LAST,
    ),

    scenario(
      'lastDeadLetters answers no more bytes than a page',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          const bytes = Buffer.alloc(1_000_000)
          for (const id of range(9)) await bury(stage, [String(id)], bytes)
          const { items } = await stage.driver.deadLetters({ limit: 9 })
          const sizes = (await stage.driver.lastDeadLetters?.(9))?.map((letter) => letter.bytes.byteLength)
          assert.deepEqual(sizes, Array(items.length).fill(bytes.byteLength))
        }),
      LISTS_LAST,
    ),

    scenario(
      'newestDeadLetters pages back through all letters, across the gap of a purge and past large payloads',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          const large = range(9).map((n) => `large ${n}`)
          const small = range(300).map(String)
          for (const id of large) await bury(stage, [id], Buffer.alloc(1_000_000))
          for (const from of [0, 100, 200]) await bury(stage, small.slice(from, from + 100))
          await stage.driver.purgeDead(small.splice(120, 90), stage.token())
          const listed: string[] = []
          let after: string | undefined
          do {
            const page = await stage.driver.newestDeadLetters?.({ limit: 45, ...(after && { after }) })
            assert.ok(page && page.items.length <= 45)
            listed.push(...page.items.map(({ id }) => id))
            after = page.next
          } while (after)
          assert.deepEqual(listed, [...large, ...small].reverse())
        }),
      havingVerb('newestDeadLetters'),
    ),

    scenario(
      'newestDeadLetters with a key skips no letter of that key',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          const key = 'ä"\\'
          const own = [0, 1, 2, 99, 100, 101, 250].map(String)
          const keyOf = (id: string) => (own.includes(id) ? key : 'other')
          for (const from of [0, 100, 200])
            await bury(
              stage,
              range(100).map((n) => String(from + n)),
              undefined,
              keyOf,
            )
          const listed: string[] = []
          let after: string | undefined
          do {
            const page = await stage.driver.newestDeadLetters?.({ key, limit: 2, ...(after && { after }) })
            assert.ok(page && page.items.length <= 2)
            listed.push(...page.items.filter((letter) => letter.key === key).map(({ id }) => id))
            after = page.next
          } while (after)
          assert.deepEqual(listed, own.toReversed())
        }),
      havingVerb('newestDeadLetters'),
    ),

    scenario(
      'findHeads pages through each state, and leaves out the heads that have a partner',
      (bench) =>
        onStage(bench, {}, async (stage) => {
          for (const state of ['claimed', 'ready', 'delayed'] as const) {
            const delayMs = state === 'delayed' ? HOUR_MS : 0
            await stage.put({ id: `of/${state}1`, delayMs: 2 * HOUR_MS })
            await stage.put(...range(4).map((n) => ({ id: state + n, key: n === 2 ? 'other' : state + n, delayMs })))
            if (state === 'claimed') await stage.claim(4)
            const search = { limit: 3, without: 'of/' }
            const { next: after = '', ...first } = (await stage.driver.findHeads?.(state, search)) ?? {}
            assert.deepEqual(first, { items: [`${state}0`], lastId: `${state}2` })
            const rest = await stage.driver.findHeads?.(state, { ...search, after, limit: 4 })
            assert.deepEqual(rest, { items: [`${state}3`] })
          }
        }),
      havingVerb('findHeads'),
    ),
  ],
}

/** Makes dead letters in the order of the ids. */
async function bury(
  stage: Stage,
  ids: readonly string[],
  bytes = Buffer.from('x'),
  keyOf?: (id: string) => string,
): Promise<void> {
  await stage.put(...ids.map((id) => ({ id, bytes, ...(keyOf && { key: keyOf(id) }) })))
  const claims = await stage.claim(ids.length)
  const commands = claims.map(({ id, token }) => ({ id, token, kind: 'dead-letter', reason: `${id} failed` }) as const)
  await stage.driver.settle(commands, stage.token())
}
