/** `runAt`, `sleepUntil`, `startAt`, `endAt`, HTTP and the CLI take and refuse the same times. */
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { instant } from '../../src/cli/values.ts'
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

it('new Date(0) means at once, and the last date means never', async () => {
  const { queue } = memoryQueue()
  await queue.enqueueAll([0, Date.UTC(9999, 11, 31), 8.64e15].map((at) => ({ payload: 'a', runAt: new Date(at) })))
  expect(await queue.stats()).toMatchObject({ ready: 1, delayed: 2 })
  expect(await scheduled('endAt', Number.MAX_SAFE_INTEGER)).toBe(8.64e15)
})

it('a small startAt only anchors an interval', async () => {
  expect(await scheduled('startAt', 900_000)).toBe(900_000)
})
