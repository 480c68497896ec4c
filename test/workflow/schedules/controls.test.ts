import { describe, expect, it, vi } from 'vitest'
import { DAY, HOUR, inVirtualTime, range, START, World, wait } from './world.ts'

const HOURLY = { cron: '0 * * * *', missed: 'all' } as const
const at = (hours: number) => START + hours * HOUR

describe('a pause', () => {
  it.each([true, false])('outlasts set, and its slots never come. A worker runs meanwhile: %s', (hasWorker) =>
    inVirtualTime(async (world) => {
      const { schedules, queue } = world
      await schedules.set('report', queue, 'old', HOURLY)
      const stop = world.work()
      await wait(1.5 * HOUR)
      if (!hasWorker) await stop()
      await schedules.pause('report')
      await new World(world.backend).schedules.set('report', queue, 'new', HOURLY)
      await wait(3 * HOUR)
      await schedules.pause('report')
      expect(await schedules.list()).toMatchObject([{ pausedAt: at(1.5), lastAt: at(1) }])
      await schedules.resume('report')
      expect((await schedules.list()).map(({ pausedAt, nextAt }) => [pausedAt, nextAt])).toEqual([[undefined, at(5)]])
      world.work()
      await wait(2 * HOUR)
      expect(await world.takeHours()).toEqual([1, 5, 6])
    }),
  )

  it('allows runNow, and ends with remove', () =>
    inVirtualTime(async (world) => {
      const { schedules, queue } = world
      await schedules.set('report', queue, null, HOURLY)
      await schedules.pause('report')
      await schedules.runNow('report')
      await schedules.remove('report')
      await expect(schedules.pause('report')).rejects.toMatchObject({ field: 'schedule name' })
      await schedules.set('report', queue, null, HOURLY)
      world.work()
      await wait(1.5 * HOUR)
      expect(await world.takeHours()).toEqual([0, 1])
    }))
})

it('runNow behind a button sends for a schedule that was removed and set again', () =>
  inVirtualTime(async ({ schedules, queue }) => {
    const statuses: string[] = []
    for (const _ of ['first life', 'second life']) {
      await schedules.set('report', queue, null, HOURLY)
      const clicks = [0, 0].map((after) => schedules.runNow('report', { after }))
      for (const { status } of await Promise.all(clicks)) statuses.push(status)
      await schedules.remove('report')
      await wait(1_000)
    }
    expect(statuses).toEqual(['enqueued', 'duplicate', 'enqueued', 'duplicate'])
  }))

it('resume keeps the overdue slots of a schedule that is not paused', () =>
  inVirtualTime(async ({ schedules, queue }) => {
    await schedules.set('report', queue, null, HOURLY)
    await wait(3 * HOUR)
    await schedules.resume('report')
    expect(await schedules.list()).toMatchObject([{ nextAt: at(1) }])
  }))

describe('startAt and endAt', () => {
  it.each([
    ['count an interval from the start', { everyMs: 7 * HOUR, startAt: at(9) }, [9, 16, 23]],
    ['invent no slot before set', { everyMs: 10 * HOUR, startAt: at(-27), missed: 'all' as const }, [3, 13, 23]],
    ['are both slots of a pattern', { ...HOURLY, startAt: at(2), endAt: at(4) }, [2, 3, 4]],
    ['are exact', { ...HOURLY, startAt: at(2) + 1, endAt: at(4) - 1 }, [3]],
  ])('%s', (_, options, hours) =>
    inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, options)
      world.work()
      await wait(DAY)
      expect([await world.takeHours(), world.failures, world.warnings]).toEqual([hours, [], []])
    }),
  )

  it('keep an overdue slot after the end, and a later end revives the schedule', () =>
    inVirtualTime(async (world) => {
      const set = (endAt: number) => world.schedules.set('report', world.queue, null, { cron: '@hourly', endAt })
      await set(at(2))
      await wait(4.5 * HOUR)
      world.work()
      await wait(HOUR)
      await set(at(2))
      expect(await world.schedules.list()).toMatchObject([{ lastAt: at(2), nextAt: Infinity }])
      await set(at(7))
      await wait(DAY)
      expect([await world.takeHours(), world.warnings]).toEqual([[2, 6, 7], []])
    }))

  it('warn of a new schedule that has ended', () =>
    inVirtualTime(async ({ schedules, queue, warnings }) => {
      await schedules.set('report', queue, null, { ...HOURLY, endAt: at(-5) })
      expect(warnings).toEqual([
        expect.stringContaining('"report" has no occurrence left before its endAt, 2026-12-31'),
      ])
    }))
})

it('list reads a hundred schedules with one call', () =>
  inVirtualTime(async ({ backend, schedules, queue }) => {
    await Promise.all(range(101).map((n) => schedules.set(`${n}`, queue, null, { everyMs: n })))
    const open = vi.spyOn(backend, 'open')
    const reader = new World(backend).schedules
    const read = vi.spyOn(open.mock.results[0]?.value, 'read')
    const listed = await reader.list()
    expect(listed.filter(({ name, options }) => name === `${options.everyMs}`)).toHaveLength(101)
    expect(read).toHaveBeenCalledTimes(2)
  }))

describe('get', () => {
  it('shows what list shows, and the slots that lie ahead until endAt', () =>
    inVirtualTime(async ({ schedules, queue }) => {
      await schedules.set('report', queue, null, { ...HOURLY, endAt: at(8) })
      await wait(2.5 * HOUR)
      const [listed] = await schedules.list()
      expect(await schedules.get('report')).toEqual({ ...listed, nextTimes: range(5, 3).map(at) })
      expect(await schedules.get('report', { times: 99 })).toMatchObject({ nextTimes: range(6, 3).map(at) })
    }))

  it('shows no times during a pause, and nothing of an unknown name', () =>
    inVirtualTime(async ({ schedules, queue, backend }) => {
      expect([await schedules.get('report'), await backend.queues()]).toEqual([undefined, []])
      await schedules.set('report', queue, null, HOURLY)
      await schedules.pause('report')
      expect(await schedules.get('report')).toMatchObject({ pausedAt: START, nextTimes: [] })
    }))

  it('shows why a slot could not be sent', () =>
    inVirtualTime(async ({ backend }) => {
      const world = new World(backend, { limits: { maxLength: 1 } })
      await world.schedules.set('report', world.queue, null, HOURLY)
      world.work()
      await wait(2 * HOUR + 50)
      expect(await world.schedules.get('report')).toMatchObject({
        lastError: expect.stringContaining('QueueFullError'),
      })
    }))
})
