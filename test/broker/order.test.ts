/** The order in which a source hands out and releases the messages that it has held. `order.real-time.ts` has the real brokers. */
import { type Delivery, mergeMap, oneAtATime, pipe, route, run } from 'millrace'
import { BehaviorSubject } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { onFakeClock, pass, stopwatch } from '../support/fake-clock.ts'
import { setUp } from './memory-broker.ts'

const inFakeTime = (title: string, body: () => Promise<void>) => it(title, () => onFakeClock(body))
const hang = ({ signal }: Delivery<string>) => new Promise((_, reject) => signal.addEventListener('abort', reject))

describe('a stop, with one message in flight and two prefetched,', () => {
  async function start(options = {}, redeliversInReleaseOrder = true, runsMs = 100) {
    const rig = setUp([{}, {}, {}], 21, options, { redeliversInReleaseOrder })
    rig.broker.extend.mockImplementation((({ id }) => pass(id === '0' ? 300 : 0)) as never)
    const working = run(pipe(rig.source, mergeMap(hang, 1, { prefetch: 2 })))
    await pass(runsMs)
    const elapsedMs = stopwatch()
    const releases: string[] = []
    rig.broker.release.mockImplementation((({ id }) => releases.push(`${id} at ${Math.round(elapsedMs())}`)) as never)
    return { ...rig, releases, stop: (drainMs = 0) => rig.source.stop({ drainMs }).then(() => working) }
  }

  it.each([
    ['releases the oldest first', {}, true, 0, '0 at 0, 1 at 0, 2 at 0'],
    ['keeps no message from other workers during a long drain', {}, true, 8_000, '1 at 1000, 2 at 1000, 0 at 8000'],
    ['awaits a long drain with a key function', { key: () => 'a' }, true, 8_000, '0 at 8000, 1 at 8000, 2 at 8000'],
    ['does not wait on a broker that keeps positions', {}, false, 8_000, '2 at 0, 1 at 0, 0 at 8000'],
  ])('%s', (_, options, redeliversInReleaseOrder, drainMs, expected) =>
    onFakeClock(async () => {
      const { releases, stop } = await start(options, redeliversInReleaseOrder)
      expect(await stop(drainMs)).toMatchObject({ released: 3, abandoned: 0 })
      expect(releases.join(', ')).toBe(expected)
    }),
  )

  inFakeTime('keeps the order while an extension of the oldest is on its way', async () => {
    const { releases, stop } = await start({}, true, 10_100)
    await stop()
    expect(releases).toEqual(['0 at 200', '1 at 200', '2 at 200'])
  })

  inFakeTime('repeats a release that fails', async () => {
    const { broker, releases, stop } = await start()
    broker.release.mockRejectedValueOnce(new Error('down'))
    expect([(await stop()).abandoned, releases.length]).toEqual([0, 3])
  })

  inFakeTime('lets the adapter release its own messages last', async () => {
    const { broker, source, stopAfter } = setUp([{}], 21, {}, { redeliversInReleaseOrder: true })
    const { receive } = broker
    let releasesBefore: Promise<number> | undefined
    broker.receive = (max, terms) => {
      terms.signal.onabort = () => {
        releasesBefore = terms.whenReleased?.().then(() => broker.release.mock.calls.length)
      }
      return receive(max, terms)
    }
    await stopAfter(100, run(pipe(source, mergeMap(hang, 1))))
    expect(await releasesBefore).toBe(1)
  })
})

const inTurn = (source) => pipe(source, oneAtATime({ by: () => 'a' }), mergeMap(hang, 2))

it.each([
  ['oneAtATime', inTurn],
  ['oneAtATime in a branch', route(() => 'all', { all: inTurn })],
])('a stop awaits a long drain with %s', (_, steps) =>
  onFakeClock(async () => {
    const { broker, source } = setUp([{}, {}, {}], 21, {}, { redeliversInReleaseOrder: true })
    const working = run(pipe(source, steps))
    await pass(100)
    await Promise.all([source.stop({ drainMs: 8_000 }), working])
    expect(broker.release.mock.calls.map(([{ id }]) => id)).toEqual(['0', '1', '2'])
  }),
)

inFakeTime('a long pause gives the messages of oneAtATime back, oldest first', async () => {
  const { broker, source } = setUp([{}, {}, {}], 21, {}, { redeliversInReleaseOrder: true })
  const lanes = new BehaviorSubject(2)
  const work = () => pass(200)
  const working = run(pipe(source, oneAtATime({ by: () => 'a' }), mergeMap(work, lanes)))
  await pass(100)
  lanes.next(0)
  await pass(400_000)
  const released = broker.release.mock.calls.map(([{ id }]) => id)
  await Promise.all([source.stop(), working])
  expect(released).toEqual(['1', '2'])
})

it.each([
  ['during a receive', 5],
  ['during an extension', 10_000],
])('a pause that ends %s keeps the order', (_, pauseMs) =>
  onFakeClock(async () => {
    const { broker, source } = setUp(Array(9).fill({}), 21, { until: 'empty' })
    const { receive } = broker
    broker.receive = (...call) => pass(20).then(() => receive(...call))
    broker.extend.mockImplementation((() => pass(1_000)) as never)
    const lanes = new BehaviorSubject(1)
    let ids = ''
    async function work({ id }: Delivery<string>): Promise<void> {
      ids += id
      await pass(id === '2' ? 5 : 50)
      if (id !== '2') return
      lanes.next(0)
      void pass(pauseMs).then(() => lanes.next(1))
    }
    await run(pipe(source, mergeMap(work, lanes, { prefetch: 3 })))
    expect(ids).toBe('012345678')
  }),
)
