/** A split reads the arrays and streams that it gets, and cleans up after them. */
import { EventEmitter, on } from 'node:events'
import { PassThrough } from 'node:stream'
import { drain, flatMapPayload, mergeMap, pipe, RetryAfter, retryInPlace, run } from 'millrace'
import { cancelSweep, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt, failsFirst, never } from '../../support/stages/calls.ts'

/** Drains one message with one attempt, and returns the messages of its failures. */
async function failuresOf(helpers, ...operators): Promise<string[]> {
  const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
  const failures: string[] = []
  await drain(queue.source().pipe(...operators), { onFailure: ({ error }) => failures.push(String(error)) })
  return failures
}

it('an array of promises fails its message if a later one rejects first, and no rejection stays unhandled', () =>
  marbles(async (helpers) => {
    const fetchRow = (row: number) => wait(30 - 10 * row).then(() => (row > 0 ? Promise.reject(`row ${row}`) : row))
    const save = worker(1)
    const split = flatMapPayload(() => upTo(3).map(fetchRow))
    expect([await failuresOf(helpers, split, mergeMap(save, 1)), save.done]).toEqual([['row 1'], [0]])
  }))

it.each([Buffer.from('a,b'), new Uint8Array(3)])('bytes are refused: %o', (bytes) =>
  marbles(async (helpers) => {
    const failures = await failuresOf(
      helpers,
      flatMapPayload(async () => bytes),
      mergeMap(worker(1), 1),
    )
    expect(failures).toEqual([expect.stringMatching(/PipelineError.*has returned bytes/)])
  }),
)

/** Each has one item and then stalls. */
const STALLING = {
  'a Node stream'() {
    const items = new PassThrough({ objectMode: true })
    items.write('row')
    return { items, isClosed: () => items.destroyed }
  },
  'a Web Stream'() {
    let isClosed = false
    const cancel = () => {
      isClosed = true
    }
    return { items: new ReadableStream({ start: (to) => to.enqueue('row'), cancel }), isClosed: () => isClosed }
  },
  'an iterator of events'() {
    const emitter = new EventEmitter()
    const items = on(emitter, 'row')
    emitter.emit('row')
    return { items, isClosed: () => emitter.listenerCount('row') === 0 }
  },
}

describe.each(Object.entries(STALLING))('%s that stalls is closed', (_, make) => {
  it('at a stop, which does not wait for the grace', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const { items, isClosed } = make()
      const working = run(
        pipe(
          queue.source(),
          flatMapPayload(() => items),
          mergeMap(worker(1), 1),
        ),
        { signal: stopAt(50) },
      )
      await Promise.race([working, wait(60)])
      expect([isClosed(), queue.inspect().messages, seen.warnings]).toMatchObject([
        true,
        [{ state: 'ready', attempt: 1 }],
        [],
      ])
    }))

  it('after timeoutMs, and its parts are not made again in place', () =>
    marbles(async (helpers) => {
      const { items, isClosed } = make()
      const save = worker(1)
      const split = flatMapPayload(() => items, { timeoutMs: 100 })
      const failures = await failuresOf(helpers, retryInPlace({ times: 2 }), split, mergeMap(save, 1))
      expect([failures, isClosed(), save.done.length]).toEqual([
        [expect.stringMatching(/HandlerTimeoutError/)],
        true,
        1,
      ])
    }))

  it('when a part fails', () =>
    marbles(async (helpers) => {
      const { items, isClosed } = make()
      const refuse = mergeMap(() => wait(5).then(() => Promise.reject('bad')), 1)
      expect([
        await failuresOf(
          helpers,
          flatMapPayload(() => items),
          refuse,
        ),
        isClosed(),
      ]).toEqual([['bad'], true])
    }))

  it('if it comes only after a stop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const { items, isClosed } = make()
      const split = flatMapPayload(() => wait(100).then(() => items))
      await run(pipe(queue.source(), split, mergeMap(worker(1), 1)), { signal: stopAt(50) })
      expect(isClosed()).toBe(true)
    }))
})

it('a generator that comes only after a stop still runs its finally', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const log: string[] = []
    async function* rowsOf() {
      try {
        yield 1
      } finally {
        log.push('closed')
      }
    }
    const split = flatMapPayload(() => wait(100).then(rowsOf))
    await run(
      pipe(
        queue.source(),
        split,
        mergeMap(() => log.push('saved'), 1),
      ),
      { signal: stopAt(50) },
    )
    expect(log).toEqual(['closed'])
  }))

describe('timeoutMs of a split', () => {
  it('holds for each item, and not for the wait for room', () =>
    marbles(async (helpers) => {
      async function* slowRows() {
        for (const row of upTo(5)) yield wait(90).then(() => row)
      }
      const split = flatMapPayload(slowRows, { timeoutMs: 100 })
      expect(await failuresOf(helpers, split, mergeMap(worker(500), 1))).toEqual([])
    }))

  it('lets a function that has made no part run again in place', () =>
    marbles(async (helpers) => {
      const waits = [500, 10]
      const save = worker(1)
      const split = flatMapPayload(() => wait(waits.shift()).then(() => [1, 2]), { timeoutMs: 100 })
      const failures = await failuresOf(helpers, retryInPlace({ times: 1 }), split, mergeMap(save, 1))
      expect([failures.length, save.done]).toEqual([1, [1, 2]])
    }))
})

describe('cleanUp', () => {
  it.each([
    ['the parts', {}, ['part 0', 'part 1', 'part 2', 'clean-up of 0', 'acked']],
    ['a failed part', { failsAt: 0 }, ['part 0', 'part 1', 'clean-up of 0', 'dead-lettered']],
    ['a failed split', { count: Number.NaN }, ['clean-up of 0', 'dead-lettered']],
    ['a stop', { stopsAt: 5 }, ['part 0', 'part 1', 'clean-up of 0', 'released']],
  ])('runs after %s, and before the message is settled', (_, { failsAt, count = 3, stopsAt = 1_000 }, expected) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
      const log: string[] = []
      const source = queue.source()
      source.events.subscribe((event) => event.type === 'settled' && log.push(event.as))
      const cleanUp = (file: number) => wait(20).then(() => log.push(`clean-up of ${file}`))
      const save = async ({ payload }) => {
        await wait(10 + payload)
        log.push(`part ${payload}`)
        if (payload === failsAt) throw new Error('bad')
      }
      const split = flatMapPayload(() => [...new Array(count).keys()], { cleanUp })
      await run(pipe(source, split, mergeMap(save, 2)), { signal: stopAt(stopsAt), ...quiet })
      expect(log).toEqual(expected)
    }),
  )

  it('runs once for each split, wherever a stop comes', () =>
    cancelSweep({
      arrivals: 'ab',
      frames: 8,
      scenario: (source, { doneWhen }) => {
        const folders = new Set<string>()
        doneWhen((id) => !folders.has(id))
        const unpack = (_, { id }) => folders.add(id) && [1, 2]
        const cleanUp = (_, { id }) => expect(folders.delete(id)).toBe(true)
        return pipe(source, flatMapPayload(unpack, { cleanUp }), mergeMap(worker(2), 1))
      },
    }))

  it('runs when the lease is lost', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      let cleanUps = 0
      const split = flatMapPayload(() => [1, 2], { cleanUp: () => (cleanUps += 1) })
      const working = run(pipe(queue.source({ leaseMs: 90 }), split, mergeMap(worker(500), 1)), { signal: stopAt(200) })
      await wait(10)
      await queue.pause()
      await queue.retry('0')
      await working
      expect(cleanUps).toBe(1)
    }))

  it('is awaited beyond timeoutMs and the grace, with a warning', () =>
    marbles(async ({ testQueue }) => {
      const events: string[] = []
      const queue = testQueue('a', undefined, { onWarning: ({ code }) => events.push(code) })
      queue.acks.subscribe(() => events.push('acked'))
      const cleanUp = () => wait(50).then(() => events.push('clean'))
      const split = flatMapPayload(() => [1], { cleanUp, timeoutMs: 10 })
      await run(pipe(queue.source({ graceMs: 10 }), split, mergeMap(worker(1), 1)), { signal: stopAt(100) })
      expect(events).toEqual(['MILLRACE_STUCK', 'clean', 'acked'])
    }))

  it.each([
    ['fails', () => Promise.reject(new Error('busy')), 'Error: busy'],
    ['returns promises of which one rejects', () => [wait(1), Promise.reject(new Error('busy'))], 'Error: busy'],
  ])('warns if it %s, and the message is acked', (_, cleanUp, reason) =>
    marbles(async ({ testQueue }) => {
      const warnings: unknown[] = []
      const queue = testQueue('a', undefined, { onWarning: ({ code, message }) => warnings.push([code, message]) })
      const split = flatMapPayload(() => [1], { cleanUp, timeoutMs: 100 })
      const { acked } = await run(pipe(queue.source(), split, mergeMap(worker(1), 1)), { signal: stopAt(20_000) })
      const text = expect.stringContaining(`the cleanUp callback for message "a" has failed: ${reason}`)
      expect([acked, warnings]).toEqual([1, [['MILLRACE_ERROR', text]]])
    }),
  )
})

it.each([
  ['null', null],
  ['an Observable', rx.of(1)],
  ['an instance of Object', {}],
])('the error for a function that returns %s says so', (text, items) =>
  marbles(async (helpers) => {
    const [failure] = await failuresOf(
      helpers,
      flatMapPayload(() => items),
      mergeMap(worker(1), 1),
    )
    expect(failure).toContain(`must return an iterable, but has returned ${text}`)
  }),
)

it('a Set of promises fails its message if a later one rejects first', () =>
  marbles(async (helpers) => {
    const split = flatMapPayload(() => new Set([wait(5), Promise.reject('bad')]))
    expect(await failuresOf(helpers, split, mergeMap(worker(1), 1))).toEqual(['bad'])
  }))

it.each([
  ['the time limit', () => wait(20)],
  ["the split's own ack", (delivery) => void delivery.ack()],
])('no item becomes a part after %s', (_, interrupt) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    async function* items(_, delivery) {
      yield 'early'
      await interrupt(delivery)
      yield 'late'
    }
    const save = worker(50)
    await drain(queue.source().pipe(flatMapPayload(items, { timeoutMs: 10 }), mergeMap(save, 2)), quiet)
    expect(save.done).toEqual(['early'])
  }),
)

it('a resumable split closes a silent stream when a part meets a long RetryAfter', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const stream = new PassThrough({ objectMode: true })
    stream.write('row')
    const claimed = claimedAt(queue, 50)
    await run(
      queue.source().pipe(
        flatMapPayload(() => stream, { resumable: true }),
        mergeMap(failsFirst(new RetryAfter(20_000)), 1),
      ),
      { signal: stopAt(99) },
    )
    expect([await claimed, stream.destroyed]).toEqual([[0], true])
  }))

it('a generator is closed when one of its promises rejects', () =>
  marbles(async (helpers) => {
    const onClosed = vi.fn()
    function* items() {
      try {
        yield Promise.reject('bad')
      } finally {
        onClosed()
      }
    }
    expect(await failuresOf(helpers, flatMapPayload(items), mergeMap(worker(1), 1))).toEqual(['bad'])
    expect(onClosed).toHaveBeenCalledOnce()
  }))

it('the grace ends a split that outlasts its time limit and then hangs in its finally', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    async function* items() {
      try {
        yield await wait(12)
      } finally {
        await never()
      }
    }
    await drain(queue.source({ graceMs: 5 }).pipe(flatMapPayload(items, { timeoutMs: 10 }), mergeMap(never, 1)), quiet)
    expect([helpers.scheduler.now(), queue.inspect().stats.delayed]).toEqual([15, 1])
  }))

it('a split without items keeps its lane until the store has the ack', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 3, { latencies: { settle: { request: 5, reply: 0 } } })
    await drain(
      queue.source().pipe(
        flatMapPayload(() => []),
        mergeMap(never, 1),
      ),
    )
    expect(seen.mostClaims).toBe(1)
  }))
