import assert from 'node:assert/strict'
import type { QueueOptions, SettingChanges } from '../../src/contract/api/queue.ts'
import { bytes, type Codec, json } from '../../src/contract/codecs/codec.ts'
import { LimitError, MillraceError, QueueFullError, SettingsConflictError } from '../../src/contract/errors/errors.ts'
import type { Queue } from '../../src/queue.ts'
import { type Concern, scenario, waitingScenario } from '../kit.ts'
import { assertDepth, drainPayloads, enqueueMany, nextNow } from '../steps.ts'
import { all, range } from '../wait.ts'

type Shared = Pick<QueueOptions<string>, 'codec' | 'maxDeliveries' | 'ageing' | 'limits' | 'retention'>

const STEEP = { stepMs: 20 }
const FLAT = { stepMs: 60_000 }

/** 'high' arrives 150 ms after 'low', whose priority is two steps lower. */
const AGEING_CHANGES = [
  { name: 'ageing that is turned on', from: undefined, to: STEEP, order: ['low', 'high'] },
  { name: 'ageing that is turned off', from: STEEP, to: null, order: ['high', 'low'] },
  { name: 'another step of ageing', from: STEEP, to: FLAT, order: ['high', 'low'] },
]

/** Changes the ageing. Returns false if the backend refuses to reorder waiting messages. */
async function changesAgeing(queue: Queue<string>, ageing: SettingChanges<string>['ageing']): Promise<boolean> {
  const refusal = await queue.configure({ ageing }).then(
    () => undefined,
    (error: unknown) => error,
  )
  if (refusal !== undefined) assert.ok(refusal instanceof MillraceError, `${refusal}`)
  return refusal === undefined
}

/** All processes of a queue share its settings. */
export const settings: Concern = {
  name: 'shared settings',
  scenarios: [
    scenario('a process with another codec gets an error that names both codecs', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      const peer = await bench.peer(queue, { codec: { ...json<string>(), name: 'json-2' } })
      const attempts: Record<string, () => Promise<unknown>> = {
        enqueue: () => peer.enqueue('b'),
        tryReceive: () => peer.tryReceive(),
        receive: () => peer.receive(),
        stats: () => peer.stats(),
        source: () => all(peer.source()),
        purge: () => peer.purge(),
      }
      for (const [name, attempt] of Object.entries(attempts))
        await assert.rejects(
          bench.atOnce(name, attempt()),
          { code: 'ERR_MILLRACE_SETTINGS_CONFLICT', field: 'codec', value: 'json-2', stored: 'json' },
          name,
        )
      await assertDepth(queue, { ready: 1, enqueuedTotal: 1, claimed: 0, purgedTotal: 0 })
      assert.deepEqual(await drainPayloads(queue), ['a'])
    }),

    scenario('a process without the stored codec gets an error, and claims nothing', async (bench) => {
      const shout: Codec<string> = { ...json<string>(), name: 'shout-1', encode: (value) => Buffer.from(`${value}!`) }
      const queue = bench.queue({ codec: shout })
      await queue.enqueue('a')
      const peer = await bench.peer(queue)
      await assert.rejects(peer.enqueue('b'), SettingsConflictError)
      await assert.rejects(bench.atOnce('it is refused', peer.tryReceive()), SettingsConflictError)
      await assertDepth(queue, { ready: 1, claimed: 0, dead: 0, enqueuedTotal: 1 })
    }),

    scenario('codecs with the same name count as the same', async (bench) => {
      const queue = bench.queue({ codec: json<string>() })
      await queue.enqueue('a')
      const peer = await bench.peer(queue, { codec: { ...json<string>() } })
      assert.equal((await nextNow(peer)).payload, 'a')
    }),

    scenario('a process that leaves out the settings uses the stored ones', async (bench) => {
      const queue = bench.queue<Uint8Array>({
        codec: bytes(),
        maxDeliveries: 2,
        limits: { maxLength: 2, maxPayloadBytes: 10 },
      })
      await queue.enqueue(Uint8Array.of(1))
      const peer = await bench.peer(queue)
      await assert.rejects(peer.enqueue(new Uint8Array(11)), LimitError)
      await peer.enqueue(Uint8Array.of(2))
      await assert.rejects(peer.enqueue(Uint8Array.of(3)), QueueFullError)
      const first = await nextNow(peer)
      assert.deepEqual([...first.payload], [1])
      await first.requeue()
      await (await nextNow(peer)).requeue()
      await assertDepth(peer, { dead: 1, ready: 1 })
    }),

    scenario('a process may repeat the stored settings, in whole or in part', async (bench) => {
      const shared: Shared = {
        codec: json<string>(),
        maxDeliveries: 7,
        ageing: { stepMs: 100, cap: 9 },
        limits: { maxLength: 100, maxBytes: 10_000, maxPayloadBytes: 500, whenFull: 'dropOldest' },
        retention: { outcomesMs: 5_000, maxOutcomes: 50 },
      }
      const queue = bench.queue(shared)
      await queue.enqueue('a')
      const others: Partial<Shared>[] = [
        shared,
        { limits: { maxLength: 100 } },
        { limits: { whenFull: 'dropOldest' } },
        { retention: { maxOutcomes: 50 } },
        { maxDeliveries: 7 },
        {},
      ]
      for (const other of others) await assertDepth(await bench.peer(queue, other), { ready: 1 })
    }),

    scenario('a changed setting applies to all processes', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 1 } })
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      await assert.rejects(peer.enqueue('b'), QueueFullError)
      await queue.configure({ limits: { maxLength: 2 } })
      await peer.enqueue('b')
      await assert.rejects(peer.enqueue('c'), QueueFullError)
      const later = await bench.peer(queue, { limits: { maxLength: 2 } })
      await assertDepth(later, { ready: 2 })
    }),

    scenario('a change of one limit does not change the others', async (bench) => {
      const queue = bench.queue({ limits: { maxLength: 5, maxBytes: 1_000, whenFull: 'dropOldest' } })
      const peer = await bench.peer(queue)
      await peer.size()
      await queue.configure({ limits: { maxBytes: 2_000 }, retention: { maxOutcomes: 3 } })
      // A process that has opened the queue before does not know the new codec.
      await peer.configure({ limits: { maxLength: 6 } })
      await queue.configure({ limits: { whenFull: 'reject' } })
      const limits = { maxLength: 6, maxBytes: 2_000, whenFull: 'reject' } as const
      await assertDepth(await bench.peer(queue, { limits, retention: { maxOutcomes: 3 } }), { ready: 0 })
    }),

    scenario('a lower maxDeliveries applies to waiting messages', async (bench) => {
      const queue = bench.queue({ maxDeliveries: 5 })
      await queue.enqueue('a')
      await (await nextNow(queue)).requeue()
      await queue.configure({ maxDeliveries: 2 })
      await (await nextNow(queue)).requeue()
      await assertDepth(queue, { dead: 1, ready: 0 })
    }),

    ...AGEING_CHANGES.map(({ name, from, to, order }) =>
      waitingScenario(`${name} applies to waiting messages, or is refused`, async (bench) => {
        const queue = bench.queue({ ...(from && { ageing: from }) })
        await queue.enqueue('low', { priority: 2 })
        await bench.pass(150)
        await queue.enqueue('high', { priority: 0 })
        const isChanged = await changesAgeing(queue, to)
        assert.deepEqual(await drainPayloads(queue), isChanged ? order : order.toReversed())
        // No message waits any more, so no backend may refuse.
        assert.equal(await changesAgeing(queue, to), true)
      }),
    ),

    scenario('no new message overtakes an old one because of a change of ageing', async (bench) => {
      const [queue, busy] = [bench.queue(), bench.queue()]
      const others = range(5_000).map((n) => ({ payload: String(n) }))
      await queue.enqueue('oldest')
      await enqueueMany(busy, bench.features, others)
      await queue.enqueue('old')
      await changesAgeing(queue, { stepMs: 1_000 })
      await queue.enqueue('new')
      assert.deepEqual(await drainPayloads(queue), ['oldest', 'old', 'new'])
    }),

    scenario('no new message overtakes an old one because ageing has ended', async (bench) => {
      const queue = bench.queue({ ageing: { stepMs: 1_000 } })
      await queue.enqueue('old', { priority: 1 })
      await changesAgeing(queue, null)
      await queue.enqueue('new', { priority: 1 })
      assert.deepEqual(await drainPayloads(queue), ['old', 'new'])
    }),

    scenario('a change of the codec is refused', async (bench) => {
      const queue = bench.queue<unknown>({ codec: json<unknown>() })
      await queue.enqueue('old')
      await assert.rejects(queue.configure({ codec: bytes() as unknown as Codec<unknown> }), {
        field: 'configure.codec',
      })
      assert.deepEqual(await drainPayloads(queue), ['old'])
    }),
  ],
}
