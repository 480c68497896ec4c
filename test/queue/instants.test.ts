/** `runAt`, `sleepUntil`, `startAt`, `endAt`, HTTP and the CLI take and refuse the same times. */
import * as fc from 'fast-check'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { instant, milliseconds } from '../../src/cli/values.ts'
import { readInstant } from '../../src/contract/validation/instants.ts'
import { served } from '../support/http/client.ts'
import { memoryQueue } from '../support/queues.ts'

const AT = Date.UTC(2100, 2, 1, 9)

/** Memory moves a date by the difference between two clocks. */
const dueAtOf = async (queue) => Math.round((await queue.explain('a')).dueAt / 60_000) * 60_000

async function scheduled(option: string, value: unknown): Promise<number> {
  await using backend = memoryBackend()
  const schedules = new Schedules('shop', { backend })
  await schedules.set('a', new Queue('q', { backend }), 1, { everyMs: 1, [option]: value })
  return (await schedules.get('a')).options[option]
}

/** Each resolves to the time that it has understood. */
const READERS: Record<string, (value: unknown) => Promise<number>> = {
  async runAt(runAt) {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'a', runAt })
    return dueAtOf(queue)
  },
  async sleepUntil(value) {
    const workflow = new Workflow('w', { backend: memoryBackend() })
    const stop = new AbortController()
    const working = workflow.work((run) => run.sleepUntil('nap', value), { signal: stop.signal, onFailure() {} })
    onTestFinished(() => Promise.all([stop.abort(), working]).then(() => workflow.close()))
    await workflow.start(null, { id: 'a' })
    return vi
      .waitFor(
        async () => {
          const { end, steps } = await workflow.status('a')
          return end?.reason ?? steps[0].until
        },
        { interval: 1 },
      )
      .then((end) => (typeof end === 'string' ? Promise.reject(new Error(end)) : end))
  },
  startAt: (value) => scheduled('startAt', value),
  endAt: (value) => scheduled('endAt', value),
  async HTTP(runAt) {
    const { queue } = memoryQueue()
    const { status, body } = await (await served(queue)).call('push', { payload: 1, id: 'a', runAt })
    if (status === 400) throw new Error(JSON.stringify(body))
    return dueAtOf(queue)
  },
  CLI: async (value) => instant(String(value)).getTime(),
}

describe.each(Object.entries(READERS))('%s', (name, read) => {
  const objects = ['HTTP', 'CLI'].includes(name)
    ? []
    : [
        new Date(AT),
        Temporal.Instant.fromEpochMilliseconds(AT),
        Temporal.ZonedDateTime.from('2100-03-01T10:00[Europe/Berlin]'),
      ]

  it('takes each spelling of a time', async () => {
    const strings = [
      '2100-03-01T09:00Z',
      '2100-03-01T09:00:00.000Z',
      '2100-03-01t09:00z',
      '2100-03-01T10:00+01:00',
      '2100-03-01T10:00:00+01:00[Europe/Berlin]',
      '2100-03-01 10:00:00+01',
      '2100-03-01 10:00:00 +0100',
      '2100-03-01 04:00 -05:00',
      '2100-03-01 09:00:00 UTC',
      '2100-03-01 09:00 GMT',
      ' 21000301T090000Z\n',
      `${AT}`,
    ]
    for (const value of [...objects, AT, ...strings]) expect(await read(value), `${value}`).toBe(AT)
  })

  it.each([
    ['2100-03-01T09:00', 'an offset'],
    ['2100-03-01', 'an offset'],
    ['2100-03-01 09:00 EST', 'an offset'],
    ['2100-02-30T09:00Z', 'an offset'],
    ['03/01/2100 09:00 +0100', 'such as 2027-03-01T09:00+01:00'],
    ['210003010900', 'an offset'],
    ['', 'an offset'],
    [AT / 1_000, 'milliseconds'],
    [AT * 1_000, 'milliseconds'],
    [AT * 1_000_000, 'milliseconds'],
  ])('refuses %j', async (value, cure) => {
    await expect(read(value)).rejects.toThrow(cure)
  })

  it.skipIf(name === 'startAt' || name === 'endAt')('refuses a duration', async () => {
    await expect(read(14 * 86_400_000)).rejects.toThrow('milliseconds')
  })

  it.runIf(objects.length > 0).each([
    ['seconds', new Date(AT / 1_000), 'multiply seconds by 1000'],
    ['microseconds', new Date(AT * 1_000), 'divide microseconds by 1000'],
    ['no time', new Date('soon'), 'a valid Date'],
    ['no zone', Temporal.PlainDateTime.from('2100-03-01T09:00'), 'a valid Date'],
  ])('refuses a date with %s', async (_, value, cure) => {
    await expect(read(value)).rejects.toThrow(cure)
  })
})

it('reads a string as Temporal does, or rejects it as Temporal does, without using Temporal', async () => {
  const { Instant } = Temporal
  const two = (max: number) => fc.nat(max).map((number) => String(number).padStart(2, '0'))
  const joined = (separator: string, ...parts: fc.Arbitrary<string>[]) =>
    fc.tuple(...parts).map((all) => all.join(separator))
  const year = fc.constantFrom('0000', '0099', '1969', '2024', '2100', '9999', '+012345', '-000400')
  const date = fc.constantFrom('-', '').chain((dash) => joined(dash, year, two(13), two(32)))
  const second = joined('', two(61), fc.constantFrom('', '.5', ',25', '.123456789', '.1234567890', '.'))
  const time = fc
    .constantFrom(':', '')
    .chain((colon) => fc.oneof(two(24), joined(colon, two(24), two(60)), joined(colon, two(24), two(60), second)))
  const offset = fc.oneof(
    fc.constantFrom('Z', 'z', ''),
    joined(
      '',
      fc.constantFrom('+', '-'),
      fc.oneof(two(24), joined(':', two(24), two(60)), joined('', two(24), two(60), two(59))),
    ),
  )
  const text = joined(
    '',
    date,
    fc.constantFrom('T', 't', ' '),
    time,
    offset,
    fc.constantFrom('', '[Europe/Berlin]', '[UTC][u-ca=iso8601]', '['),
  )
  const orNaN = (read: () => number) => {
    try {
      return read()
    } catch {
      return Number.NaN
    }
  }
  vi.stubGlobal('Temporal', undefined)
  onTestFinished(() => void vi.unstubAllGlobals())
  let valid = 0
  for (const each of await fc.sample(text, { seed: 1, numRuns: 3_000 })) {
    const expected = orNaN(() => Instant.from(each).epochMilliseconds)
    expect(
      orNaN(() => readInstant(each, 'at')),
      each,
    ).toBe(expected)
    if (!Number.isNaN(expected)) valid += 1
  }
  expect(valid).toBeGreaterThan(500)
})

describe('a duration in the CLI', () => {
  it.each([
    ['0', 0],
    ['250ms', 250],
    ['5m', 300_000],
    ['5 min', 300_000],
    ['1.1h', 3_960_000],
    ['1h30m', 5_400_000],
    ['1d 2h 3min 4s 5ms', 93_784_005],
  ])('may be %j', (text, ms) => {
    expect(milliseconds(text)).toBe(ms)
  })

  it.each(['', '30', '1h30', '5M', '5mo', '-5m', 'm', 'in 5m', '1h,30m'])('may not be %j', (text) => {
    expect(() => milliseconds(text)).toThrow('such as 30s')
  })
})

it('new Date(0) means at once, and the last date means never', async () => {
  const { queue } = memoryQueue()
  await queue.enqueueAll([0, Date.UTC(9999, 11, 31), 8.64e15].map((at) => ({ payload: 'a', runAt: new Date(at) })))
  expect(await queue.stats()).toMatchObject({ ready: 1, delayed: 2 })
  expect(await scheduled('endAt', Number.MAX_SAFE_INTEGER)).toBe(8.64e15)
})

it('a small startAt only anchors an interval', async () => {
  expect(await scheduled('startAt', 900_000)).toBe(900_000)
})
