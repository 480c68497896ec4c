import { type Backend, Queue, QueueFullError, Topic } from 'millrace'
import { faultyBackend } from 'millrace/testing'
import { Schedules } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { DAY, HOUR, ignoreClose, inVirtualTime, MINUTE, range, START, World, wait } from './world.ts'

const HOURLY = { cron: '0 * * * *' }
const hours = (first: number, last = first) => ({ firstAt: START + first * HOUR, lastAt: START + last * HOUR })

describe('a schedule', () => {
  it('sends each slot on time, with its id, its header and its options', () =>
    inVirtualTime(async (world) => {
      const options = { ...HOURLY, priority: 7, key: 'k', headers: { trace: 't' }, ttlMs: 90 * MINUTE }
      await world.schedules.set('report', world.queue, { kind: 'daily' }, options)
      world.work()
      await wait(2.75 * HOUR)
      const slotAt = START + 2 * HOUR
      const id = 'shop/report/2027-01-01T02:00:00.000Z'
      expect(await world.queue.stats()).toMatchObject({ ready: 1, expiredTotal: 1 })
      expect(await world.queue.tryReceive()).toMatchObject({
        ...{ id, payload: { kind: 'daily' }, priority: 7, key: 'k', enqueuedAt: slotAt },
        headers: { trace: 't', 'millrace-slot': String(slotAt), 'millrace-next-slot': expect.any(String) },
      })
      expect(world.events.at(-1)).toEqual({ type: 'sent', name: 'report', queue: 'reports', id, slotAt })
      expect(await world.schedules.list()).toEqual([
        { name: 'report', queue: 'reports', options, lastAt: slotAt, nextAt: slotAt + HOUR },
      ])
    }))

  it('counts everyMs from 1970', () =>
    inVirtualTime(async (world) => {
      await wait(HOUR)
      await world.schedules.set('report', world.queue, null, { everyMs: 8 * HOUR })
      world.work()
      await wait(DAY)
      expect(await world.takeHours()).toEqual([8, 16, 24])
    }))

  it('sends each slot once while many processes set it at each start, changed or not', () =>
    inVirtualTime(async (world) => {
      const slots: number[] = []
      for (const start of range(24)) {
        const processes = range(3).map(() => new World(world.backend))
        for (const each of processes) each.work()
        await Promise.all(processes.map((each, n) => each.schedules.set('report', each.queue, start % 2 && n, HOURLY)))
        await wait(21 * MINUTE)
        slots.push(...(await world.takeHours()))
        await Promise.all(processes.map((each) => each.schedules.close()))
      }
      expect(slots).toEqual(range(8))
    }))

  it('sends no slot again after a set that has read its timer before that slot', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, 'old', HOURLY)
      world.work()
      await wait(HOUR - 1_000)
      const slow = faultyBackend(world.backend)
      const other = new World(slow)
      const write = slow.inject({ verb: 'enqueue', kind: 'hold-request', nth: 2 })
      const setting = other.schedules.set('report', other.queue, 'new', HOURLY)
      await wait(1_500)
      expect(await world.takeHours()).toEqual([1])
      write.release()
      await setting
      await wait(HOUR)
      expect(await world.take()).toMatchObject([{ payload: 'new', slotAt: START + 2 * HOUR }])
    }))

  it('writes nothing when the store has the same', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, 1, { ...HOURLY, missed: 'all' })
      const backend = faultyBackend(world.backend)
      const other = new World(backend)
      await other.schedules.set('report', other.queue, 1, { missed: 'all', ...HOURLY })
      expect(backend.calls).toEqual(['settings', 'read'])
    }))

  it.each([-5 * HOUR, 5 * HOUR])('follows the clock of the store when that of the process is %i ms off', (offMs) =>
    inVirtualTime(async ({ backend }) => {
      const right = backend.scheduler as NonNullable<Backend['scheduler']>
      const scheduler = { now: () => right.now() + offMs, schedule: right.schedule.bind(right) }
      const world = new World({ ...faultyBackend(backend), scheduler })
      await world.schedules.set('report', world.queue, null, { ...HOURLY, missed: 'all' })
      world.work()
      await wait(2.5 * HOUR)
      const onTime = [1, 2].map((hour) => ({ slotAt: START + hour * HOUR, enqueuedAt: START + hour * HOUR }))
      expect(await world.take()).toMatchObject(onTime)
    }),
  )

  it('publishes to each group of a topic', () =>
    inVirtualTime(async (world) => {
      const topic = new Topic('news', { backend: world.backend })
      const groups = [await topic.group('mail'), await topic.group('audit')]
      await world.schedules.set('report', topic, null, HOURLY)
      world.work()
      await wait(2.5 * HOUR)
      for (const group of groups) expect(await world.takeHours(group)).toEqual([1, 2])
    }))

  it('keeps apart names that have slashes, and makes no request of a name', () =>
    inVirtualTime(async (world) => {
      for (const [set, name] of [
        ['a/b', 'c'],
        ['a', 'b/c'],
        ['@request', '5'],
      ] as const) {
        const schedules = new Schedules(set, { backend: world.backend })
        await schedules.set(name, world.queue, null, HOURLY)
        schedules.work().catch(ignoreClose)
        expect(await schedules.list()).toMatchObject([{ name }])
      }
      await wait(1.5 * HOUR)
      const ids = (await world.take()).map(({ id }) => id.split('/2027')[0])
      expect(ids.sort()).toEqual(['%40request/5', 'a%2Fb/c', 'a/b%2Fc'])
      expect(await Schedules.names(world.backend)).toEqual(['@request', 'a', 'a/b'])
    }))
})

describe('after 3.5 hours without a worker', () => {
  const missed = { why: 'missed', ...hours(1, 2) }
  it.each([
    [{}, [3], [missed]],
    [{ missed: 'all' }, [1, 2, 3], []],
    [{ missed: 'skip' }, [], [missed, { why: 'late', ...hours(3) }]],
    [{ missed: 'skip', lateMs: 30 * MINUTE }, [3], [missed]],
    [{ missed: 'all', overlap: 'skip' }, [3], [{ why: 'overlap', ...hours(1, 2) }]],
  ] as const)('%j sends the slots %j, and reports the others', (policy, sent, skipped) =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { ...HOURLY, ...policy })
      await wait(3.5 * HOUR)
      expect(await world.schedules.list()).toMatchObject([{ nextAt: START + HOUR }])
      world.work()
      await wait(MINUTE)
      expect(await world.takeHours()).toEqual(sent)
      await wait(HOUR)
      expect(await world.takeHours()).toEqual([4])
      expect(world.skipped).toEqual(skipped.map((slots) => ({ type: 'skipped', name: 'report', ...slots })))
    }),
  )
})

describe('after a year without a worker, with a slot each second', () => {
  it('finds the last slot without walking through the others', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { cron: '* * * * * *', timeZone: 'Europe/Berlin' })
      await wait(365 * DAY)
      world.work()
      await wait(500)
      expect(await world.takeHours()).toEqual([365 * 24])
      expect(world.skipped).toMatchObject([{ firstAt: START + 1_000, lastAt: START + 365 * DAY - 1_000 }])
    }))

  it("sends a hundred at a time with missed: 'all', and can be removed meanwhile", () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { everyMs: 1_000, missed: 'all' })
      await wait(365 * DAY)
      world.work()
      await wait(25)
      expect(await world.schedules.remove('report')).toBe(true)
      await wait(HOUR)
      expect((await world.take()).map(({ slotAt }) => (slotAt - START) / 1_000)).toEqual(range(300))
    }))
})

describe('a change', () => {
  it('of the payload lets an overdue slot come, with the new payload', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, 'old', { cron: '0 3 * * *' })
      await wait(4 * HOUR)
      for (const n of range(20)) await world.schedules.set('report', world.queue, n, { cron: '0 3 * * *' })
      world.work()
      await wait(HOUR)
      expect(await world.take()).toMatchObject([{ payload: 20, slotAt: START + 3 * HOUR }])
    }))

  it('from 03:00 to 09:00, at noon, sends nothing more on that day', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { cron: '0 3 * * *' })
      world.work()
      await wait(12 * HOUR)
      await world.schedules.set('report', world.queue, null, { cron: '0 9 * * *' })
      await wait(DAY)
      expect(await world.takeHours()).toEqual([3, 33])
    }))

  it('of the timing without a worker keeps the overdue slots of each timing, and invents none', () =>
    inVirtualTime(async (world) => {
      for (const cron of ['0 3 * * *', '0 */2 * * *', '0 9 * * *']) {
        await world.schedules.set('report', world.queue, null, { cron, missed: 'all' })
        await wait(5 * HOUR)
      }
      world.work()
      await wait(DAY)
      expect(await world.takeHours()).toEqual([3, 6, 8, 10, 33])
    }))

  it('by keepOnly removes the other schedules, and one that is set again begins anew', () =>
    inVirtualTime(async (world) => {
      const set = (name: string) => world.schedules.set(name, world.queue, name, { ...HOURLY, missed: 'all' })
      for (const name of ['c', 'b', 'a']) await set(name)
      expect(await world.schedules.keepOnly(['b', 'unknown'])).toEqual(['a', 'c'])
      expect([await world.schedules.remove('b'), await world.schedules.remove('b')]).toEqual([true, false])
      expect(await world.schedules.list()).toEqual([])
      await wait(3.5 * HOUR)
      await set('a')
      world.work()
      await wait(HOUR)
      expect(await world.takeHours()).toEqual([4])
    }))

  it.each(['set', 'remove'] as const)('by %s waits for the worker that holds the timer, and then holds', (change) =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, 'old', HOURLY)
      await wait(HOUR)
      const backend = faultyBackend(world.backend)
      const ack = backend.inject({ verb: 'settle', kind: 'hold-request' })
      new World(backend).work()
      await ack.reached
      expect(await world.schedules.list()).toMatchObject([{ name: 'report' }])
      const changing = world.schedules[change]('report', world.queue, 'new', HOURLY)
      await wait(100)
      ack.release()
      await changing
      await wait(1.5 * HOUR)
      expect((await world.take()).map(({ payload }) => payload)).toEqual(change === 'set' ? ['old', 'new'] : ['old'])
    }),
  )
})

describe("overlap: 'skip'", () => {
  it('leaves out the slots while the last message waits or is worked on', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { everyMs: MINUTE, overlap: 'skip' })
      world.work()
      await wait(2.5 * MINUTE)
      const delivery = await world.queue.tryReceive()
      await wait(MINUTE)
      await delivery?.deadLetter('failed')
      await wait(MINUTE)
      expect(world.events.map((event) => (event.type === 'sent' ? 'sent' : event.why))).toEqual([
        ...['sent', 'overlap', 'overlap', 'sent'],
      ])
    }))
})

describe('runNow', () => {
  it('sends a message at each call, without a worker or the codec, and moves no slot', () =>
    inVirtualTime(async (world) => {
      const codec = { name: 'text', encode: (text: unknown) => Buffer.from(`${text}`), decode: String }
      const queue = new Queue<unknown>('texts', { backend: world.backend, codec })
      await world.schedules.set('report', queue, 'text', HOURLY)
      await wait(0.5 * HOUR)
      const command = new Schedules('shop', { backend: world.backend })
      const sent = [await command.runNow('report'), await command.runNow('report')]
      expect(await world.take(queue)).toMatchObject(sent.map(({ id }) => ({ id, payload: 'text' })))
      expect(await command.list()).toMatchObject([{ lastAt: undefined, nextAt: START + HOUR }])
      await expect(command.runNow('other')).rejects.toMatchObject({ field: 'schedule name', value: 'other' })
    }))

  it("counts as the last message for overlap: 'skip'", () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { ...HOURLY, overlap: 'skip' })
      await world.schedules.runNow('report')
      world.work()
      await wait(1.5 * HOUR)
      expect(world.events).toMatchObject([{ why: 'overlap', ...hours(1) }])
    }))
})

describe('a schedule in trouble', () => {
  it('waits for room in a full queue, says so, and holds up no other', () =>
    inVirtualTime(async (world) => {
      const small = new Queue<unknown>('small', { backend: world.backend, limits: { maxLength: 3 } })
      await world.schedules.set('full', small, null, { ...HOURLY, missed: 'all' })
      await world.schedules.set('other', world.queue, null, HOURLY)
      await wait(5.5 * HOUR)
      world.work()
      await wait(3 * HOUR)
      expect(await world.takeHours()).toEqual([5, 6, 7, 8])
      expect(world.failures[0]).toMatchObject({ error: expect.any(QueueFullError), next: 'retry' })
      const waiting = { nextAt: START + 4 * HOUR, lastError: expect.stringContaining('is full') }
      expect(await world.schedules.list()).toMatchObject([waiting, { lastError: undefined }])
      for (const slots of [range(3), range(3, 4), range(2, 7)]) {
        expect(await world.takeHours(small)).toEqual(slots)
        await wait(2 * MINUTE)
      }
    }))

  it('never becomes a dead letter, however long its queue is full', () =>
    inVirtualTime(async ({ backend }) => {
      const world = new World(backend, { limits: { maxLength: 1 } })
      await world.queue.enqueue('other')
      await world.schedules.set('report', world.queue, null, { everyMs: DAY })
      world.work()
      await wait(DAY + 20 * HOUR)
      await world.take()
      await wait(2 * MINUTE)
      expect(await world.take()).toMatchObject([{ slotAt: START + DAY }])
    }))

  const timer = { queue: 'reports', message: {}, options: {} }
  const onMars = JSON.stringify({ ...timer, periods: [{ since: 0, timing: { ...HOURLY, timeZone: 'Mars/Base' } }] })
  it.each(['{"queue', '{}', onMars])('with the broken timer %s stops no other, and a set mends it', (text) =>
    inVirtualTime(async (world) => {
      for (const name of ['broken', 'whole']) await world.schedules.set(name, world.queue, name, { everyMs: MINUTE })
      await world.overwrite('timer/broken', text)
      world.work()
      await wait(1.5 * MINUTE)
      expect(await world.take()).toMatchObject([{ payload: 'whole' }])
      expect(String(world.failures[0]?.error)).toContain('DecodeError: schedule "broken" cannot be read')
      expect(await world.schedules.list()).toMatchObject([{ name: 'whole' }])
      expect(world.warnings).toEqual([expect.stringContaining('schedule "broken" cannot be read')])
      await world.schedules.set('broken', world.queue, 'mended', { everyMs: MINUTE })
      await wait(MINUTE)
      expect((await world.take()).map(({ payload }) => payload).sort()).toEqual(['mended', 'whole'])
    }),
  )

  it('whose timer another program has made a dead letter is mended by a set', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, HOURLY)
      const driver = world.backend.open('@schedules/shop', { close: () => driver.close() })
      const token = (seq: number) => ({ session: 'other', seq, floor: 1 })
      const { claims } = await driver.claim({ token: token(1), max: 1, leaseMs: 1_000, take: false, consumer: 'other' })
      await driver.settle(
        claims.map(({ id, token }) => ({ id, token, kind: 'dead-letter', reason: 'no' })),
        token(2),
      )
      await world.schedules.set('report', world.queue, null, HOURLY)
      world.work()
      await wait(1.5 * HOUR)
      expect(await world.takeHours()).toEqual([1])
    }))

  it('with a broken cursor sends no slot again', () =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { ...HOURLY, missed: 'all' })
      world.work()
      await wait(2.5 * HOUR)
      await world.take()
      await world.overwrite('cursor/report', '{"done')
      await wait(HOUR)
      expect(await world.takeHours()).toEqual([3])
    }))
})
