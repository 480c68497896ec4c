/** The conditions and exceptions of the guarantees. The simulator avoids or excuses these cases, so each has a test here. */
import {
  batch,
  checkpoint,
  deadLetter,
  flatMapPayload,
  mergeMap,
  Outage,
  outlastOutages,
  RetryAfter,
  through,
} from 'millrace'
import { bufferCount } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, upTo, wait, worker } from '../support/pipelines.ts'
import {
  FAILURES,
  inHours,
  MINUTE,
  now,
  orders,
  refused,
  runFor,
  SECOND,
  service,
  UNCLEAR,
} from '../support/service-outages/kit.ts'
import { fileOf } from '../support/splits/kit.ts'
import { inVirtualTime } from '../support/workflow/world.ts'

it.each([
  ['an attempt', () => {}, 2],
  ['no attempt after a release', (delivery) => delivery.release(), 1],
])('a break costs the current message %s', (_, beforeBreak, attempt) =>
  inHours(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    for await (const delivery of queue.source()) {
      await beforeBreak(delivery)
      break
    }
    expect(await queue.explain('0')).toMatchObject({ attempt })
  }),
)

it('an unsubscribe discards buffered results without a warning', () =>
  inHours(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 3)
    const subscription = queue
      .source()
      .pipe(
        mergeMap(({ id }) => id, 1),
        bufferCount(10),
      )
      .subscribe()
    await wait(10).then(() => subscription.unsubscribe())
    await wait(MINUTE)
    expect([seen.acks.length, seen.warnings]).toEqual([3, []])
  }))

it('a waiting message gets one more attempt if maxDeliveries falls below its count', () =>
  inHours(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    for (const _ of upTo(2)) await (await queue.receive()).requeue()
    await queue.configure({ maxDeliveries: 1 })
    const last = await queue.receive()
    await last.requeue()
    expect([last.attempt, (await queue.stats()).dead]).toEqual([3, 1])
  }))

it('a message whose retry has a delay arrives anew when that delay ends', () =>
  inHours(async (helpers) => {
    const { queue, send, seen } = await orders(helpers, 2, { maxDeliveries: 2 })
    await (await queue.receive()).requeue({ delayMs: 10 })
    await wait(20).then(() => send(2))
    await runFor(10, queue.source().pipe(mergeMap(() => {}, 1)))
    expect(seen.acks).toEqual(['1', '0', '2'])
  }))

it.each([
  ['only that row an attempt, with timeoutMs', { timeoutMs: 100 }, 1],
  ['all rows an attempt, without timeoutMs', {}, 3],
])('a row that makes its batch hang costs %s', (_, options, dead) =>
  inHours(async (helpers) => {
    const { queue } = await orders(helpers, 3)
    const save = service(
      ({ payload }) => payload === 1,
      () => new Promise(() => {}),
    )
    const source = queue.source({ maxLeaseMs: MINUTE })
    await runFor(3 * MINUTE, source.pipe(batch({ size: 3, withinMs: 5 }), mergeMap(save, 1, options)))
    expect(await queue.stats()).toMatchObject({ dead, ackedTotal: 3 - dead })
  }),
)

it.each([
  [4, 3],
  [10, 8],
])('under isolateKeys, a lone key in a step of %i lanes uses %i', (lanes, used) =>
  inHours(async (helpers) => {
    const [{ queue }, save] = [await orders(helpers, 40, { perKey: {} }, () => 'anna'), worker(100)]
    await runFor(5 * SECOND, queue.source().pipe(mergeMap(save, lanes)), { isolateKeys: true })
    expect([save.done.length, save.most]).toEqual([40, used])
  }),
)

describe('a RetryAfter for the second part', () => {
  const byThrow = (save) => [mergeMap(save, 1)]
  const byFail = (save) => [mergeMap((part) => save(part).catch((error) => part.fail(error)), 1)]
  const inThrough = (save) => [
    through(async function* (parts) {
      for await (const part of parts) yield await save(part).then(() => part)
    }),
    mergeMap(() => {}, 1),
  ]

  it.each([
    ['keeps the first part if a handler throws it', byThrow, 1, [0, 1]],
    ['repeats the first part after delivery.fail', byFail, 1, [0, 0, 1]],
    ['repeats the first part in through', inThrough, 1, [0, 0, 1]],
    ['repeats the first part once the waits add up to maxLeaseMs', byThrow, 3, [0, 0, 1]],
  ])('%s', (_, stepsOf, refusals, expected) =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 1)
      const saved: number[] = []
      let left = refusals
      const save = async ({ payload }) => {
        await wait(1)
        if (payload === 1 && left-- > 0) throw new RetryAfter(25 * SECOND)
        return saved.push(payload)
      }
      await runFor(
        2 * MINUTE,
        queue.source({ maxLeaseMs: MINUTE }).pipe(
          flatMapPayload(() => [0, 1]),
          ...stepsOf(save),
        ),
      )
      expect(saved).toEqual(expected)
    }),
  )
})

describe('under outlastOutages', () => {
  const withStatus = (status: number) => Object.assign(new Error('Request failed'), { status })
  const callDownService = () => mergeMap(FAILURES['refuses connections'], 1)

  it.each([
    ['a refused connection costs no attempt while its key succeeds', refused(), 'anna', 0],
    ['a 503 costs no attempt while its key succeeds', withStatus(503), 'anna', 0],
    ['an Outage costs no attempt while its key succeeds', new Outage(), 'anna', 0],
    ['a 500 costs no attempt while only another key succeeds', withStatus(500), 'ben', 0],
    ['a 500 costs an attempt while its key succeeds', withStatus(500), 'anna', 1],
  ])('%s', (_, error, keyOfOthers, deadLettered) =>
    inHours(async (helpers) => {
      const { queue, send } = await orders(helpers, 1, {}, (n) => (n === 0 ? 'anna' : keyOfOthers))
      const call = service(
        ({ payload }) => payload === 0,
        () => Promise.reject(error),
      )
      const working = runFor(21 * SECOND, queue.source().pipe(outlastOutages(UNCLEAR), mergeMap(call, 2)))
      for (const n of upTo(20)) await wait(SECOND).then(() => send(n + 1))
      expect(await working).toMatchObject({ acked: 20, deadLettered })
    }),
  )

  it('a request fails at once', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 0)
      const working = runFor(SECOND, queue.source().pipe(outlastOutages(), callDownService()))
      await expect(queue.request(0, { timeoutMs: MINUTE })).rejects.toThrow('fetch failed')
      expect(now()).toBe(0)
      await working
    }))

  it('an expired lease costs an attempt', () =>
    inHours(async (helpers) => {
      const { queue } = await orders(helpers, 1)
      const hangsLater = () => (now() < SECOND ? Promise.reject(refused()) : new Promise(() => {}))
      await runFor(3 * MINUTE, queue.source({ maxLeaseMs: MINUTE }).pipe(outlastOutages(), mergeMap(hangsLater, 1)))
      expect(await queue.explain('0')).toMatchObject({ state: 'dead', reason: expect.stringContaining('lease') })
    }))

  it('deadLetter.when decides first', () =>
    inHours(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const flow = queue.source().pipe(outlastOutages(), deadLetter({ when: () => true }), callDownService())
      expect(await runFor(SECOND, flow)).toMatchObject({ deadLettered: 1 })
    }))

  it('setAside.when decides first', () =>
    inHours(async (helpers) => {
      const { work, badRows, setAside } = await fileOf(helpers, 2)
      const rows = flatMapPayload(upTo, { setAside: { to: badRows, when: () => true } })
      await work([outlastOutages(), rows, callDownService()], SECOND)
      expect(await setAside()).toEqual([0, 1])
    }))
})

it.each([
  ['deletes two rows skips an unfinished row, with a warning', 'cdefghij', 'abcdeghij', true],
  ['replaces a row misses the new row, without a warning', 'Xbcdefghij', 'abcdefghij', false],
])('an edit before the checkpoint that %s', (_, edited, expected, warns) =>
  inHours(async (helpers) => {
    const { work, warnings, state } = await fileOf(helpers, 0)
    const save = worker(10)
    const rowsOf = (text: string) =>
      flatMapPayload(
        function* (_, { cursor = 0 }) {
          for (let offset = cursor; offset < text.length; offset += 2)
            yield* [...text.slice(offset, offset + 2), checkpoint(offset + 2)]
        },
        { resumable: true },
      )
    // The first worker finishes the rows up to `e`. Its last checkpoint is the offset of `e`.
    await work([rowsOf('abcdefghij'), mergeMap(save, 1)], 45)
    await work([rowsOf(edited), mergeMap(save, 1)], SECOND)
    expect([save.done.join(''), warnings.length > 0, await state()]).toEqual([expected, warns, 'done'])
  }),
)

it.each(['cdefghij', 'aXcdefghij', 'abXYcdefghij'])(
  'with a version in the checkpoint, the edit %s loses no row',
  (edited) =>
    inHours(async (helpers) => {
      const { work, state } = await fileOf(helpers, 0)
      const save = worker(10)
      const rowsOf = (text: string, version: number) =>
        flatMapPayload(
          function* (_, { cursor }) {
            for (let offset = cursor?.version === version ? cursor.offset : 0; offset < text.length; offset += 2)
              yield* [...text.slice(offset, offset + 2), checkpoint({ version, offset: offset + 2 })]
          },
          { resumable: true },
        )
      await work([rowsOf('abcdefghij', 1), mergeMap(save, 1)], 45)
      await work([rowsOf(edited, 2), mergeMap(save, 1)], SECOND)
      expect([save.done, await state()]).toEqual([expect.arrayContaining([...edited]), 'done'])
    }),
)

it.each([
  ['once if the split repeats that part', () => 1, [1]],
  ['again if the split returns another item for that part', (attempt: number) => attempt, [1, 2]],
])('setAside stores a bad part %s', (_, badRowIn, expected) =>
  inHours(async (helpers) => {
    const { work, badRows, setAside } = await fileOf(helpers, 0, { maxDeliveries: 2 })
    const rows = flatMapPayload((_, { attempt }) => [badRowIn(attempt), 0], {
      setAside: { to: badRows, when: (error) => error instanceof RangeError },
    })
    await work([
      rows,
      mergeMap(({ payload }) => Promise.reject(payload > 0 ? new RangeError('bad') : new Error('down')), 1),
    ])
    expect(await setAside()).toEqual(expected)
  }),
)

it.each([
  ['before', ['charge', 'refund']],
  ['after', ['charge']],
])('a step takes effect and then fails: with an undo %s that step, the calls are %j', (place, expected) =>
  inVirtualTime(async ({ flow, note, log }) => {
    const order = flow(async (run) => {
      if (place === 'before') run.undo('refund', note('refund'))
      await run.do('charge', () => log.push('charge') && Promise.reject(new Error('no reply')), { maxDeliveries: 1 })
      if (place === 'after') run.undo('refund', note('refund'))
    })
    await order.start(null, { id: 'r' })
    expect([await order.outcome('r'), log]).toMatchObject([{ state: 'failed' }, expected])
  }),
)
