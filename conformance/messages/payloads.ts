import assert from 'node:assert/strict'
import { bytes, type Codec, json } from '../../src/contract/codecs/codec.ts'
import type { Queue } from '../../src/queue.ts'
import { withoutPolls } from '../hinted.ts'
import { type Bench, type Concern, scenario, steadyScenario } from '../kit.ts'
import { assertDepth, drainDeliveries, drainPayloads, nextNow, receive, recorded } from '../steps.ts'
import { all, callsOf, range, until } from '../wait.ts'

/** Payloads come back unchanged, and one that does not decode stops nothing. */
export const payloads: Concern = {
  name: 'payloads',
  scenarios: [
    scenario(
      'a payload that does not decode becomes a dead letter with its bytes, and the stream goes on',
      async (bench) => {
        const { queue, poison } = await poisoned(bench)
        await queue.enqueue('good')
        const source = queue.source()
        const events = recorded(source)
        for await (const delivery of source) {
          assert.equal(delivery.payload, 'good')
          await delivery.ack()
          break
        }
        const [letter] = await all(queue.deadLetters)
        assert.equal(letter?.payload, undefined)
        assert.deepEqual([...(letter?.bytes ?? [])], [...poison])
        assert.match(letter?.reason ?? '', /decode/i)
        assert.equal(events.filter(({ type }) => type === 'decode-failed').length, 1)
        await assertDepth(queue, { ready: 0, claimed: 0, dead: 1, ackedTotal: 1 })
      },
    ),

    steadyScenario(
      'receive() finds a queue of undecodable messages empty, and neither spins nor hangs',
      async (bench) => {
        const { queue } = await poisoned(bench, 5)
        const abort = new AbortController()
        const waiting = assert.rejects(queue.receive({ signal: abort.signal }), { name: 'AbortError' })
        await until('all are dead letters', async () => (await queue.stats()).dead === 5)
        abort.abort()
        await waiting
        assert.equal(await bench.within(100, 'the wait ends', queue.receive({ timeoutMs: 100 })), undefined)
        const claims = callsOf(bench.backend, 'claim')
        assert.ok(claims <= 12, `${claims} claims for 5 messages`)
        assert.equal(await queue.tryReceive(), undefined)
        await assertDepth(queue, { ready: 0, claimed: 0, dead: 5 })
      },
    ),

    scenario('receive() skips messages that do not decode', async (bench) => {
      const { queue } = await poisoned(bench, 3)
      await queue.enqueue('good')
      const delivery = await receive(queue)
      assert.equal(delivery?.payload, 'good')
    }),

    scenario('a message that does not decode is dead once, also after a requeue', async (bench) => {
      const { queue } = await poisoned(bench)
      assert.equal(await queue.tryReceive(), undefined)
      await until('it is dead', async () => (await queue.stats()).dead === 1)
      assert.equal(await queue.deadLetters.requeueAll(), 1)
      assert.equal(await queue.tryReceive(), undefined)
      await until('it is dead again', async () => (await queue.stats()).dead === 1)
      await assertDepth(queue, { ready: 0, claimed: 0, dead: 1 })
    }),

    scenario('every JSON value comes back equal', async (bench) => {
      const queue = bench.queue<unknown>()
      const values = [
        '',
        ' ',
        'null',
        null,
        0,
        -0,
        { nested: [-0, 0] },
        -0.5,
        1e21,
        true,
        false,
        [],
        {},
        [[], [{}]],
        { '': '', a: { 'b.c': [1, 'two', null] } },
        'zwölf Boxkämpfer 🐟 \u0000 \u2028 \uFFFF e\u0301',
        'x'.repeat(100_000),
      ]
      for (const value of values) await queue.enqueue(value)
      assert.deepEqual(await drainPayloads(queue), values)
    }),

    scenario('a negative zero in an array keeps its sign', async (bench) => {
      const queue = bench.queue<number[]>()
      await queue.enqueue([-0])
      assert.deepEqual(await drainPayloads(queue), [[-0]])
    }),

    scenario('every byte string comes back byte for byte', async (bench) => {
      const queue = bench.queue<Uint8Array>({ codec: bytes() })
      const values = byteStrings()
      for (const value of values) await queue.enqueue(value)
      const received = (await drainDeliveries(queue)).map(({ payload }) => [...payload])
      assert.deepEqual(
        received,
        values.map((value) => [...value]),
      )
    }),

    scenario('listings and dead letters show the same bytes', async (bench) => {
      const queue = bench.queue<Uint8Array>({ codec: bytes() })
      const values = byteStrings()
      await queue.enqueueAll(values.map((payload) => ({ payload })))
      const shown = await all(queue.peek())
      for (const _ of values) await (await nextNow(queue)).deadLetter('look')
      const dead = await all(queue.deadLetters)
      for (const [index, value] of values.entries()) {
        for (const item of [shown[index], dead[index]]) {
          assert.deepEqual([...(item?.bytes ?? [])], [...value])
          assert.deepEqual([...(item?.payload ?? [])], [...value])
        }
      }
    }),

    scenario('a caller that reuses its buffer does not change what is stored', async (bench) => {
      const queue = bench.queue<Uint8Array>({ codec: bytes() })
      const buffer = Uint8Array.from([1, 2, 3])
      const stored = queue.enqueue(buffer)
      buffer.fill(9)
      await stored
      buffer.fill(8)
      const delivery = await nextNow(queue)
      assert.deepEqual([...delivery.payload], [1, 2, 3])
    }),

    scenario('a handler that writes into its payload does not change what is stored', async (bench) => {
      const queue = bench.queue<Uint8Array>({ codec: bytes() })
      await queue.enqueue(Uint8Array.from([1, 2, 3]))
      const first = await nextNow(queue)
      first.payload.fill(0)
      await first.requeue()
      assert.deepEqual([...(await nextNow(queue)).payload], [1, 2, 3])
    }),

    scenario('unusual ids come back unchanged', async (bench) => {
      const queue = bench.queue()
      const ids = ['0', ' ', 'a:b', '{a}', '*', 'ünï/🐟', '__proto__', 'a\u0000b', 'x'.repeat(500), '"', '\n', '%']
      await queue.enqueueAll(ids.map((id) => ({ id, payload: id })))
      const deliveries = await drainDeliveries(queue)
      assert.deepEqual(
        deliveries.map(({ id }) => id),
        ids,
      )
      for (const id of ids) assert.equal((await queue.outcome(id)).state, 'done', JSON.stringify(id))
    }),

    scenario('keys and headers come back unchanged, wherever they are shown', async (bench) => {
      const queue = bench.queue()
      const key = 'customer/ü🐟 7'
      const headers = oddHeaders()
      await queue.enqueue('a', { id: 'a', key, headers })
      const [shown] = await all(queue.peek())
      const first = await nextNow(queue)
      await first.requeue()
      const second = await nextNow(queue)
      await second.deadLetter('look')
      const [dead] = await all(queue.deadLetters)
      await queue.deadLetters.requeue('a')
      const third = await nextNow(queue)
      for (const each of [shown, first, second, dead, third]) {
        assert.equal(each?.key, key)
        assert.deepEqual(Object.entries(each?.headers ?? {}).sort(), Object.entries(headers).sort())
      }
    }),

    scenario('a message without key and headers has none', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a')
      const delivery = await nextNow(queue)
      assert.equal(delivery.key, undefined)
      assert.deepEqual({ ...delivery.headers }, {})
    }),

    scenario('a caller that changes its headers afterwards does not change what is stored', async (bench) => {
      const queue = bench.queue()
      const headers = { trace: '1' }
      const stored = queue.enqueue('a', { headers })
      headers.trace = '2'
      await stored
      assert.deepEqual({ ...(await nextNow(queue)).headers }, { trace: '1' })
    }),
  ],
}

/** Makes a queue with messages that are not valid JSON. */
async function poisoned(bench: Bench, count = 1) {
  const poison = Uint8Array.from([0x7b, 0x00, 0xff, 0xfe])
  const writer = bench.queue<string>({ codec: { ...json<string>(), encode: () => poison } satisfies Codec<string> })
  await writer.enqueueAll(range(count).map(() => ({ payload: '' })))
  const queue = await twin(bench, writer)
  return { queue, poison }
}

/** Opens the same queue with the right codec. */
export async function twin(bench: Bench, queue: Queue<string>, options: object = {}) {
  const reader = await bench.peer<string>(queue, {
    codec: json<string>(),
    backend: withoutPolls(bench.backend),
    ...options,
  })
  return reader
}

function byteStrings(): Uint8Array[] {
  return [
    Uint8Array.of(),
    Uint8Array.of(0),
    Uint8Array.of(0, 0, 0),
    Uint8Array.of(0xff),
    Uint8Array.of(0xc3, 0x28),
    Uint8Array.from(range(256)),
    Buffer.from('in the middle of a pool').subarray(3, 9),
    new Uint8Array(70_000).map((_, index) => index % 251),
  ]
}

/** Names and values that a store may handle wrongly. */
function oddHeaders(): Record<string, string> {
  return JSON.parse(
    '{ "": "empty name", "empty value": "", "__proto__": "own", "constructor": "c", "ü🐟": "\\u0000\\n", "a:b=c": "1" }',
  ) as Record<string, string>
}
