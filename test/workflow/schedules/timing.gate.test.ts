import { Cron } from 'croner'
import { describe, expect, it, vi } from 'vitest'
import { Timetable } from '../../../src/workflow/schedules/timetable.ts'
import { DAY, HOUR, inVirtualTime, MINUTE, wait } from './world.ts'

const iso = (instant: number) => new Date(instant).toISOString().replace(/(:00)?\.000Z$/, '')

describe('a pattern', () => {
  it.each([
    ['@daily', '2027-01-02T00:00'],
    [' @Hourly\n', '2027-01-01T01:00'],
    ['@weekly', '2027-01-03T00:00'],
    ['0 0 * * 7', '2027-01-03T00:00'],
    ['0 0 * * SAT-SUN', '2027-01-02T00:00'],
    ['  0  9\t* * tue-thu ', '2027-01-05T09:00'],
    ['0 9 * September Monday,wednesday', '2027-09-01T09:00'],
    ['0 0 12 ? * MON', '2027-01-04T12:00'],
    ['0 0 15 * ?', '2027-01-15T00:00'],
    ['0/20 * * * *', '2027-01-01T00:20'],
    ['*/10 * * * * *', '2027-01-01T00:00:10'],
    ['0 0 15 * 1', '2027-01-04T00:00'],
    ['0 0 1-31/2 * MON', '2027-01-03T00:00'],
    ['0 0 15 * +MON', '2027-02-15T00:00'],
    ['0 0 L * *', '2027-01-31T00:00'],
    ['0 0 29 2 *', '2028-02-29T00:00'],
  ])('%j has its first slot of 2027 at %s', (cron, first) =>
    inVirtualTime(async ({ schedules, queue, warnings }) => {
      await schedules.set('report', queue, null, { cron })
      expect((await schedules.list()).map(({ nextAt }) => iso(nextAt))).toEqual([first])
      expect(warnings).toEqual([])
    }),
  )

  it('of another dialect is refused with a pattern that has that meaning', () =>
    inVirtualTime(async ({ schedules, queue }) => {
      for (const [cron, advised] of [
        ['0 12 * * ? *', '0 12 * * *'],
        ['0 12 ? * 2-6 *', '0 12 * * MON-FRI'],
        ['0 0 12 ? * 6#3', '0 0 12 * * FRI#3'],
        ['0 0 */2 * MON', '0 0 */2 * +MON'],
        ['0 0 9 1-7 * MON', '0 0 9 1-7 * +MON'],
      ] as const) {
        await expect(schedules.set('report', queue, null, { cron })).rejects.toThrow(`write "${advised}"`)
        await schedules.set('report', queue, null, { cron: advised })
      }
    }))

  it.each([
    ['0 12 * * ? *', '0 12 * * * *'],
    ['0 0 9 ? * 2', '0 0 9 * * 2'],
  ])('%j is refused with the pattern that keeps its times', (cron, kept) =>
    inVirtualTime(async ({ schedules, queue }) => {
      await expect(schedules.set('report', queue, null, { cron })).rejects.toThrow(
        `Millrace's meaning, write "${kept}"`,
      )
      await schedules.set('report', queue, null, { cron: kept })
    }),
  )
})

describe('at a change of the clock', () => {
  it.each([
    ['does not exist', 'Europe/Berlin', '30 2 * * *', '03-27T01:30 03-28T01:00 03-29T00:30'],
    ['comes twice', 'Europe/Berlin', '30 2 * * *', '10-30T00:30 10-31T00:30 11-01T01:30'],
    ['does not exist', 'Europe/Berlin', '30 2,14 * * *', '03-27T13:30 03-28T01:00 03-28T12:30'],
    ['comes twice', 'Europe/Berlin', '30 2,14 * * *', '10-30T12:30 10-31T00:30 10-31T13:30'],
    ['does not exist', 'America/New_York', '30 2 * * *', '03-13T07:30 03-14T07:00 03-15T06:30'],
    ['comes twice', 'America/New_York', '30 1 * * *', '11-06T05:30 11-07T05:30 11-08T06:30'],
    ['does not exist', 'Australia/Lord_Howe', '15 2 * * *', '10-01T15:45 10-02T15:30 10-03T15:15'],
    ['comes twice', 'Australia/Lord_Howe', '45 1 * * *', '04-02T14:45 04-03T14:45 04-04T15:15'],
    ['does not exist', 'America/Santiago', '0 0 * * *', '09-04T04:00 09-05T04:00 09-06T03:00'],
    ['comes twice', 'America/Santiago', '30 23 * * *', '04-03T02:30 04-04T02:30 04-05T03:30'],
  ])('a time that %s in %s is one slot: %s', (_, timeZone, cron, slots) => {
    const instants = slots.split(' ').map((slot) => Date.parse(`2027-${slot}Z`))
    const startAt = Math.min(...instants) - MINUTE
    return inVirtualTime(async (world) => {
      await world.schedules.set('report', world.queue, null, { cron, timeZone })
      world.work()
      await wait(Math.max(...instants) + MINUTE - startAt)
      expect((await world.take()).map(({ enqueuedAt }) => iso(enqueuedAt))).toEqual(instants.map(iso))
    }, startAt)
  })

  const CHANGES = [
    ['Europe/Berlin', '2027-03-28T01:00Z'],
    ['Europe/Berlin', '2027-10-31T01:00Z'],
    ['America/Santiago', '2027-09-05T04:00Z'],
    ['America/Santiago', '2027-04-04T03:00Z'],
    ['Australia/Lord_Howe', '2027-10-02T15:30Z'],
    ['Australia/Lord_Howe', '2027-04-03T15:00Z'],
  ] as const

  it.each(CHANGES)('a pattern for each 15 minutes keeps its pace in %s at %s', (timeZone, change) =>
    inVirtualTime(
      async (world) => {
        await world.schedules.set('report', world.queue, null, { cron: '*/15 * * * *', timeZone })
        world.work()
        await wait(4 * HOUR + MINUTE)
        const quarters = (await world.take()).map(({ slotAt }) => (slotAt - Date.parse(change)) / (15 * MINUTE))
        expect(quarters).toEqual(Array.from({ length: 16 }, (_, index) => index - 7))
      },
      Date.parse(change) - 2 * HOUR,
    ),
  )

  const PATTERNS = [
    '30 2 * * *',
    '0 0 * * *',
    '45 1,2,23 * * *',
    '0 1-3 * * *',
    '0 * * * *',
    '*/20 2 * * *',
    '0 0/2 * * *',
  ]
  const cases = CHANGES.flatMap((change) => PATTERNS.map((cron) => [cron, ...change] as const))
  it.each(cases)('%s has the same slots from each instant, in %s at %s', (cron, timeZone, change) => {
    const changeAt = Date.parse(change)
    const timetable = new Timetable([{ timing: { cron, timeZone }, since: changeAt - 2 * DAY }])
    const slots = [timetable.next()]
    while (Math.max(...slots) < changeAt + DAY) slots.push(timetable.next(slots.at(-1)))
    for (let now = changeAt - 2 * HOUR; now < changeAt + 2 * HOUR; now += 10 * MINUTE - 1) {
      expect(timetable.next(now)).toBe(slots.find((slot) => slot > now))
      expect(timetable.last(now)).toBe(slots.findLast((slot) => slot <= now))
    }
  })
})

describe('schedules that share a pattern', () => {
  const timetableOf = (cron: string, timeZone: string) =>
    new Timetable([{ timing: { cron, timeZone }, since: Number.NEGATIVE_INFINITY }])

  it('get the same occurrences in any order of calls, also across a change of the clock', () => {
    // Berlin's clocks go back from 03:00 to 02:00 on 31 October 2027.
    const slots = ['10-29T00:30', '10-30T00:30', '10-31T00:30', '11-01T01:30', '11-02T01:30'].map((time) =>
      Date.parse(`2027-${time}Z`),
    )
    for (const index of [2, 0, 3, 1, 2, 3, 0, 1]) {
      const [slot, next] = slots.slice(index)
      for (const instant of [next - 1, slot + HOUR, slot, slot + 1])
        expect(iso(timetableOf('30 2 * * *', 'Europe/Berlin').next(instant))).toBe(iso(next))
    }
  })

  it('keep their own time zones', () => {
    const newYear = Date.parse('2027-01-01T00:00Z')
    const firstIn = (timeZone: string) => iso(timetableOf('0 12 * * *', timeZone).next(newYear))
    expect(['UTC', 'Asia/Tokyo', 'UTC'].map(firstIn)).toEqual([
      '2027-01-01T12:00',
      '2027-01-01T03:00',
      '2027-01-01T12:00',
    ])
  })

  it('search for their next occurrence once', () =>
    inVirtualTime(async ({ schedules, queue }) => {
      using search = vi.spyOn(Cron.prototype, 'nextRun')
      for (let number = 0; number < 50; number += 1)
        await schedules.set(`${number}`, queue, null, { cron: '17 4 * * *' })
      expect(search).toHaveBeenCalledOnce()
    }))
})
