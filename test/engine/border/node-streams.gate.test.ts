/** A stream reads ahead. What happens to the messages in its buffers when it ends. */
import { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { ReadableStream, TransformStream, WritableStream } from 'node:stream/web'
import { type Delivery, type Flow, type MillraceWarning, merge, mergeMap, pipe, toReadable } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { take } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'
import { stopAt } from '../../support/pipelines.ts'

type Rows = Flow<Delivery<number>>
type Write = (delivery: Delivery<number>) => Promise<unknown>
type Pipe = (rows: Rows, write: Write, signal?: AbortSignal) => Promise<void>

/** A message that loses an attempt is dead. */
async function queueOf({ testQueue }: MarbleHelpers, count: number, latencies = {}) {
  const warnings: MillraceWarning[] = []
  const onWarning = (warning: MillraceWarning) => warnings.push(warning)
  const queue = testQueue<number>('', undefined, { maxDeliveries: 1, latencies, onWarning })
  await queue.enqueueAll(Array.from({ length: count }, (_, payload) => ({ payload, id: String(payload) })))
  const dead = async (): Promise<string[]> => {
    const ids: string[] = []
    for await (const { id } of queue.deadLetters) ids.push(id)
    return ids
  }
  return { queue, dead, warnings, stats: () => queue.inspect().stats }
}

function writableOf(write: Write): Writable {
  return new Writable({ objectMode: true, write: (row, _, done) => void write(row).then(() => done(), done) })
}

function webWritableOf(write: Write, highWaterMark: number): WritableStream {
  return new WritableStream({ write: async (row) => void (await write(row)) }, { highWaterMark })
}

async function save(delivery: Delivery<number>): Promise<void> {
  await frames(5)
  await delivery.ack()
}

async function refuseThird(delivery: Delivery<number>): Promise<void> {
  if (delivery.payload !== 2) return save(delivery)
  await frames(5)
  throw new Error('no')
}

async function* passOn<T>(values: AsyncIterable<T>): AsyncGenerator<T> {
  for await (const value of values) yield value
}

function writing(write: Write) {
  return async function* (rows: AsyncIterable<Delivery<number>>) {
    for await (const row of rows) yield await write(row).then(() => row)
  }
}

const PIPES: [string, Pipe][] = [
  ['toReadable', (rows, write, signal) => pipeline(toReadable(rows), writableOf(write), { signal })],
  [
    'toReadable before a generator',
    (rows, write, signal) => pipeline(toReadable(rows), passOn, writableOf(write), { signal }),
  ],
  ['toReadable with the signal', (rows, write, signal) => pipeline(toReadable(rows, { signal }), writableOf(write))],
  [
    'toReadable and map',
    (rows, write, signal) =>
      pipeline(
        toReadable(rows).map((row) => row),
        writableOf(write),
        { signal },
      ),
  ],
  ['Readable.from', (rows, write, signal) => pipeline(Readable.from(rows), writableOf(write), { signal })],
  [
    'Readable.from before a generator',
    (rows, write, signal) =>
      pipeline(
        Readable.from(rows),
        async function* (deliveries) {
          yield* deliveries
        },
        writableOf(write),
        { signal },
      ),
  ],
  [
    'ReadableStream.from',
    (rows, write, signal) => ReadableStream.from(rows).pipeTo(webWritableOf(write, 16), { signal }),
  ],
  [
    'ReadableStream.from before a TransformStream',
    (rows, write, signal) =>
      ReadableStream.from(rows).pipeThrough(new TransformStream()).pipeTo(webWritableOf(write, 1), { signal }),
  ],
]

it('the signal of its source ends a pipeTo without a claim, also if write rejects at the abort', () =>
  marbles(async (helpers) => {
    const { queue, stats } = await queueOf(helpers, 30)
    const stop = new AbortController()
    const source = queue.source({ signal: stop.signal, graceMs: 10 })
    const write = (row) => frames(5).then(() => row.signal.throwIfAborted() ?? row.ack())
    const piping = ReadableStream.from(source).pipeTo(webWritableOf(write, 16))
    await frames(7)
    stop.abort()
    await expect(piping).rejects.toMatchObject({ name: 'AbortError' })
    await frames(11)
    expect(stats()).toMatchObject({ ackedTotal: 1, ready: 29, claimed: 0 })
  }))

describe.each(PIPES)('a stream of %s', (_name, play) => {
  it.each([8, 30])('fails only the message at which its writer has failed, of %i', (count) =>
    marbles(async (helpers) => {
      const { queue, dead, stats } = await queueOf(helpers, count)
      await expect(play(queue.source(), refuseThird)).rejects.toThrow('no')
      await frames(1)
      expect(await dead()).toEqual(['2'])
      expect(stats()).toMatchObject({ ackedTotal: 2, ready: count - 3, claimed: 0 })
    }),
  )

  it('stops its source without waiting until the store has recorded the failure of its writer', () =>
    marbles(async (helpers) => {
      const { queue, dead } = await queueOf(helpers, 2, { settle: { request: 20, reply: 20 } })
      const refuse = () => frames(5).then(() => Promise.reject(new Error('no')))
      await expect(play(queue.source(), refuse)).rejects.toThrow('no')
      await frames(100)
      expect(await dead()).toEqual(['0'])
      expect(queue.claimsOf('1')).toMatchObject([{ unsubscribedFrame: 25 }])
    }))

  it.each([undefined, 'SIGTERM'])('counts no attempt at an abort with the reason %s', async (reason) => {
    for (const frame of [0, 1, 5, 7, 12])
      await marbles(async (helpers) => {
        const { queue, stats } = await queueOf(helpers, 30)
        const stop = new AbortController()
        const playing = play(queue.source(), save, stop.signal).catch(() => 'aborted')
        await frames(frame)
        stop.abort(reason)
        expect(await playing).toBe('aborted')
        await frames(1)
        expect(stats()).toMatchObject({ dead: 0, claimed: 0 })
      })
  })

  it('ends at an abort while its queues are idle', () =>
    marbles(async (helpers) => {
      const [one, other] = [await queueOf(helpers, 1), await queueOf(helpers, 0)]
      const stop = new AbortController()
      const playing = play(merge([one.queue.source(), other.queue.source()]), save, stop.signal)
      await frames(50)
      stop.abort()
      await expect(playing).rejects.toMatchObject({ name: 'AbortError' })
      await other.queue.enqueue(1)
      await frames(1)
      expect(other.stats()).toMatchObject({ ready: 1, claimed: 0 })
    }))

  it.each<[string, (rows: Rows) => Rows]>([
    ['until the queue is empty', (rows) => rows],
    ['behind take', (rows) => pipe(rows, take(8))],
  ])('lets its writer finish %s', (_how, limit) =>
    marbles(async (helpers) => {
      const { queue, stats, warnings } = await queueOf(helpers, 8)
      await play(limit(queue.source({ until: 'empty' })), save)
      expect(stats()).toMatchObject({ ackedTotal: 8, claimed: 0 })
      expect(warnings).toEqual([])
    }),
  )

  it('acks all that it writes while a stop drains', () =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 30)
      const source = queue.source({ drainMs: 1_000 })
      let written = 0
      const playing = play(source, (row) => save(row).then(() => written++))
      await frames(7)
      await Promise.all([source.stop(), playing])
      expect(stats()).toMatchObject({ ackedTotal: written, ready: 30 - written })
    }))
})

it('an abort costs no attempt if a generator makes a second stream of toReadable', () =>
  marbles(async (helpers) => {
    const { queue, stats } = await queueOf(helpers, 30)
    const stop = new AbortController()
    const rows = Readable.from(passOn(toReadable(queue.source())))
    const playing = pipeline(rows, writableOf(save), { signal: stop.signal })
    await frames(7)
    stop.abort()
    await expect(playing).rejects.toMatchObject({ name: 'AbortError' })
    await frames(1)
    expect(stats()).toMatchObject({ ackedTotal: 1, ready: 29, dead: 0 })
  }))

describe.each<[string, (stream: Readable, write: Write) => Promise<unknown>]>([
  [
    'a loop',
    async (stream, write) => {
      for await (const row of stream) await write(row)
    },
  ],
  [
    'a loop over filter',
    async (stream, write) => {
      for await (const row of stream.filter(Boolean)) await write(row)
    },
  ],
  [
    'a generator',
    (stream, write) =>
      pipeline(
        stream,
        writing(write),
        writableOf(async () => {}),
      ),
  ],
  ['a wrapped generator', (stream, write) => Readable.from(writing(write)(stream)).toArray()],
  ['compose', (stream, write) => stream.compose(writing(write)).toArray()],
  ['forEach', (stream, write) => stream.forEach(write)],
  ['a concurrent forEach', (stream, write) => stream.forEach(write, { concurrency: 4 })],
  ['map', (stream, write) => stream.map((row) => write(row).then(() => 1)).toArray()],
  [
    'forEach after map',
    (stream, write) =>
      stream
        .map((row) => ({ row }))
        .forEach(async ({ row }) => {
          await write(row)
        }),
  ],
  ['a concurrent forEach after filter', (stream, write) => stream.filter(Boolean).forEach(write, { concurrency: 4 })],
  ['reduce', (stream, write) => stream.reduce((_, row) => write(row), 0)],
])('%s downstream of toReadable', (name, read) => {
  const whenLeft = /loop|generator/.test(name) ? 'fail' : undefined

  it.each([3, 30])('fails only the message at which it throws, of %i', (count) =>
    marbles(async (helpers) => {
      const { queue, dead, stats } = await queueOf(helpers, count)
      await expect(read(toReadable(queue.source(), { whenLeft }), refuseThird)).rejects.toThrow()
      await queue.enqueue(99)
      await frames(1)
      expect([await dead(), stats().claimed]).toEqual([['2'], 0])
    }),
  )

  it.each([1, 30])('counts no attempt at the signal of toReadable, with %i messages', (count) =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, count)
      const reading = read(toReadable(queue.source(), { whenLeft, signal: stopAt(7) }), save)
      await expect(reading).rejects.toMatchObject({ name: 'AbortError' })
      await queue.enqueue(99)
      await frames(1)
      expect(stats()).toMatchObject({ dead: 0, claimed: 0 })
    }),
  )
})

it.each<[string, (stream: Readable) => Promise<unknown>]>([
  [
    'a break before the ack',
    async (stream) => {
      for await (const row of stream) if (!row.settled) break
    },
  ],
  ['take', (stream) => stream.take(2).toArray()],
  ['find', (stream) => stream.find(Boolean)],
  ['the signal of an idle map', (stream) => stream.map((row) => row, { signal: stopAt(7) }).toArray()],
  [
    'the abort of a pipeline that has only a generator',
    (stream) => pipeline(passOn(stream), writableOf(save), { signal: stopAt(7) }),
  ],
])('%s ends toReadable, and counts no attempt', (_name, read) =>
  marbles(async (helpers) => {
    const { queue, stats } = await queueOf(helpers, 30)
    await read(toReadable(queue.source())).catch((error) => expect(error.name).toBe('AbortError'))
    await frames(1)
    expect(stats()).toMatchObject({ dead: 0, claimed: 0 })
  }),
)

describe.each<[string, (stream: Readable) => Promise<Delivery<number>>]>([
  ['find', (stream) => stream.find(Boolean)],
  ['find after map', async (stream) => (await stream.map((row) => ({ row })).find(Boolean)).row],
  ['take after filter', async (stream) => (await stream.filter(Boolean).take(1).toArray())[0]],
  [
    'a loop over filter',
    async (stream) => {
      for await (const row of stream.filter(Boolean)) return row
    },
  ],
])('the delivery with which %s leaves an idle stream', (_, first) => {
  it('can still be acked, and then the source stops', () =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 1)
      await save(await first(toReadable(queue.source())))
      await frames(1)
      await queue.enqueue(99)
      await frames(1)
      expect(stats()).toMatchObject({ ackedTotal: 1, ready: 1, claimed: 0 })
    }))

  it('is released after the grace if nobody settles it', () =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 1)
      await first(toReadable(queue.source({ graceMs: 20 })))
      await frames(41)
      expect(stats()).toMatchObject({ ready: 1, claimed: 0 })
    }))
})

describe('a chain of stream helpers', () => {
  const saved = (stream: Readable) => stream.map((row) => save(row).then(() => ({ id: row.id })))
  const wrapped = (stream: Readable) => stream.map((row) => ({ row }))
  const refuse = () => Promise.reject(new Error('refused'))
  const write = ({ row }) => (row.id === '2' ? refuse() : save(row))
  const closing = () => {
    const writer = writableOf(async () => writer.destroy())
    return writer
  }

  it.each<[string, (stream: Readable) => Promise<unknown>, string[]]>([
    ['only the wrapped message of a callback', (stream) => wrapped(stream).forEach(write, { concurrency: 4 }), ['2']],
    ['only the wrapped message of a writer', (stream) => pipeline(wrapped(stream), writableOf(write)), ['2']],
    ['the message of a writer after take', (stream) => pipeline(stream.take(99), writableOf(refuse)), ['0']],
    ['no message if a callback throws after the ack', (stream) => saved(stream).forEach(refuse), []],
    ['no message if a writer fails after the ack', (stream) => pipeline(saved(stream), writableOf(refuse)), []],
    ['no message if a writer closes', (stream) => pipeline(wrapped(stream), closing()), []],
    [
      'no message if a callback throws the reason of the signal',
      (stream) => {
        const stop = new AbortController()
        void frames(2).then(() => stop.abort('SIGTERM'))
        const work = () => frames(5).then(() => stop.signal.throwIfAborted())
        return stream.forEach(work, { signal: stop.signal })
      },
      [],
    ],
  ])('fails %s', (_, read, failed) =>
    marbles(async (helpers) => {
      const { queue, dead, stats } = await queueOf(helpers, 30)
      await expect(read(toReadable(queue.source()))).rejects.toBeDefined()
      await frames(20)
      expect([await dead(), stats().claimed]).toEqual([failed, 0])
    }),
  )

  it('lets a callback in flight ack at the signal of an earlier helper', () =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 1)
      const rows = toReadable(queue.source()).map((row) => row, { signal: stopAt(2) })
      await expect(rows.forEach(save)).rejects.toMatchObject({ name: 'AbortError' })
      expect(stats()).toMatchObject({ ackedTotal: 1, claimed: 0 })
    }))

  it('passes on all results of take, although their messages are acked long before', () =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 3)
      const ids = saved(toReadable(queue.source())).take(3)
      expect(await ids.map(({ id }) => frames(50).then(() => id)).toArray()).toEqual(['0', '1', '2'])
      await queue.enqueue(99)
      await frames(1)
      expect(stats()).toMatchObject({ ackedTotal: 3, ready: 1 })
    }))
})

it('the signal of a stream helper lets its callback in flight ack', () =>
  marbles(async (helpers) => {
    const { queue, stats } = await queueOf(helpers, 3)
    const ackLater: Write = (row) => frames(10).then(row.ack)
    const reading = toReadable(queue.source()).forEach(ackLater, { signal: stopAt(5) })
    await expect(reading).rejects.toMatchObject({ name: 'AbortError' })
    await frames(1)
    expect(stats()).toMatchObject({ ackedTotal: 1, ready: 2, claimed: 0 })
  }))

it("a break after the ack fails no message that was read ahead, also with whenLeft: 'fail'", () =>
  marbles(async (helpers) => {
    const { queue, stats } = await queueOf(helpers, 30)
    for await (const row of toReadable(queue.source(), { whenLeft: 'fail' })) if (await row.ack()) break
    await frames(1)
    expect(stats().ready).toBe(29)
  }))

it('toReadable refuses a controller in place of its signal', () =>
  marbles(({ testQueue }) => {
    const source = testQueue('').source()
    expect(() => toReadable(source, { signal: new AbortController() as never })).toThrow('toReadable.signal')
  }))

it('toReadable refuses a queue in place of its source', () =>
  marbles(({ testQueue }) => {
    expect(() => toReadable(testQueue('') as never)).toThrow('toReadable.flow')
  }))

it('a Readable that is destroyed without an error fails only its oldest message', () =>
  marbles(async (helpers) => {
    const { queue, dead, stats } = await queueOf(helpers, 30)
    const readable = Readable.from(queue.source(), { highWaterMark: 16 })
    readable.read()
    await frames(1)
    readable.destroy()
    await frames(1)
    expect([await dead(), stats().ready]).toEqual([['0'], 29])
  }))

describe('stream.pipeline without Readable.from', () => {
  it.each([{}, { autoAck: true }])('is refused before its first write, with %j, and names the cure', (options) =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 3)
      await expect(pipeline(queue.source(options), writableOf(save))).rejects.toThrow(/toReadable\(flow\)/)
      expect(stats()).toMatchObject({ ready: 3, claimed: 0 })
    }),
  )

  it('takes a flow of results, which holds no message', () =>
    marbles(async (helpers) => {
      const { queue, stats } = await queueOf(helpers, 3)
      await pipeline(
        queue.source({ until: 'empty' }).pipe(mergeMap(() => 'row', 1)),
        writableOf(async () => {}),
      )
      expect(stats().ackedTotal).toBe(3)
    }))
})
