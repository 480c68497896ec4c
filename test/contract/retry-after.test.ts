import { RetryAfter } from 'millrace'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

describe('RetryAfter', () => {
  it.each([
    [1_500, 1_500],
    ['120', 120_000],
    [' 0.5 ', 500],
    ['Tue, 01 Jan 2030 00:00:30 GMT', 30_000],
    ['Tuesday, 01-Jan-30 00:00:30 GMT', 30_000],
    ['Tue Jan  1 00:00:30 2030', 30_000],
    ['Mon, 31 Dec 2029 23:00:00 GMT', 0],
    [new Date('2030-01-01T00:01:00Z'), 60_000],
    [new Date(Number.NaN), 1_000],
    [null, 1_000],
    [undefined, 1_000],
    ['', 1_000],
    ['-1', 1_000],
    ['soon', 1_000],
    ['3 months', 1_000],
    ['1893456030', 30_000],
    ['1893456030000', 30_000],
    ['1893455000', 0],
    [1_893_456_030_000, 30_000],
    [1_893_456_030, 1_893_456_030],
    [Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER],
    ['90s', 90_000],
    ['1m30.5s', 90_500],
    ['250ms', 250],
    ['1 hour 2 Minutes', 3_720_000],
    ['30, 40, 20', 40_000],
    ['5, Tue, 01 Jan 2030 00:00:30 GMT, Tue, 01 Jan 2030 00:00:20 GMT', 30_000],
    ['Jan 1, 2030, 00:00:30 GMT', 30_000],
    [['30'], 30_000],
    [['30', '1m'], 60_000],
    [[], 1_000],
    [Temporal.Duration.from('PT1M30S'), 90_000],
    [Temporal.Duration.from('P1W'), 604_800_000],
    [Temporal.Duration.from('-PT1S'), 0],
    [Temporal.Instant.from('2030-01-01T00:00:30Z'), 30_000],
    [Temporal.ZonedDateTime.from('2030-01-01T01:00:30[Europe/Paris]'), 30_000],
    [Temporal.PlainDate.from('2030-01-02'), 1_000],
  ])('makes %j a wait of %d ms', (given, ms) => {
    vi.setSystemTime('2030-01-01T00:00:00Z')
    vi.stubEnv('TZ', 'Asia/Tokyo')
    onTestFinished(() => void vi.useRealTimers().unstubAllEnvs())
    expect(new RetryAfter(given).ms).toBe(ms)
  })

  it.each(['inPlace', 'inplace', 'in_place'])('reads the option %s', (name) => {
    const given = [true, false, undefined]
    expect(given.map((value) => new RetryAfter(1, { [name]: value }).inPlace)).toEqual(given)
  })
})
