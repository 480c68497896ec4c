/** An RxJS operator that loses a delivery ends its flow, but only if nothing else can settle that message. */
import { type Delivery, handle, mergeMap, PipelineError, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../../support/pipelines.ts'

const LEASE_MS = 3_000
const LONG_MS = 3 * LEASE_MS
const isEven = ({ payload }: Delivery<number>) => payload % 2 === 0
const work = () => wait(10)
const ackAfter = (ms: number) => (delivery: Delivery<number>) => wait(ms).then(() => delivery.ack())
const slowly = rx.concatMap((value) => wait(LONG_MS).then(() => value))
const heartbeat = rx.interval(500).pipe(rx.take(20))
const wrap = rx.map((delivery) => ({ delivery }))
const inBackground = (settle) => rx.mergeMap(async (delivery) => void settle(delivery))
const inBranches = (all) => {
  const [even, odd] = rx.partition(all, isEven)
  return rx.merge(even, odd.pipe(slowly))
}

async function play(helpers, operators, options = {}, sink: (flow) => Promise<unknown> = run) {
  const { queue } = await numbers(helpers, 4)
  const flow = pipe(queue.source({ until: 'idle', leaseMs: LEASE_MS, graceMs: 10, ...options }), ...operators)
  const end = await sink(flow).catch((error) => error)
  return { end, endedAt: helpers.scheduler.now(), queue }
}

it.each([
  ['filter', [rx.filter(isEven), mergeMap(work, 8)]],
  ['filter before handle', [rx.filter(isEven), rx.mergeMap(handle(work), 8)]],
  ['filter before a delay', [rx.filter(isEven), rx.delay(10), mergeMap(work, 1)]],
  ['map', [rx.map(({ payload }) => ({ payload })), mergeMap(work, 8)]],
  ['mergeMap', [rx.mergeMap(work, 8)]],
])('the %s of RxJS ends the flow after a lease, and costs no attempt', async (_, operators) => {
  for (const sink of [run, rx.lastValueFrom])
    await marbles(async (helpers) => {
      const { end, endedAt, queue } = await play(helpers, operators, {}, sink)
      expect(end).toBeInstanceOf(PipelineError)
      expect(end.message).toMatch(/from millrace.*mapPayload.*credit/)
      expect(endedAt).toBeGreaterThanOrEqual(LEASE_MS)
      expect(endedAt).toBeLessThan(2 * LEASE_MS)
      await wait(10)
      expect(new Set(queue.inspect().messages.map(({ state, attempt }) => `${state} ${attempt}`))).toEqual(
        new Set(['ready 1']),
      )
    })
})

it('a retry that swallows that error leaves a warning', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const flow = pipe(queue.source({ leaseMs: LEASE_MS }), rx.filter(isEven), rx.retry(), mergeMap(work, 1))
    await run(flow, { signal: stopAt(LONG_MS), graceMs: 10 })
    expect(seen.warnings).toContain('MILLRACE_STALLED')
  }))

it.each([
  ['a slow lookup', [slowly, mergeMap(work, 2)]],
  ['partition after share', [rx.share(), inBranches, mergeMap(work, 2)]],
  ['partition in connect', [rx.connect(inBranches), mergeMap(work, 2)]],
  [
    'a filter in one branch of share',
    [rx.share(), (all) => rx.merge(slowly(all), pipe(all, rx.ignoreElements())), mergeMap(work, 2)],
  ],
  ['sample', [rx.sample(rx.interval(LONG_MS)), mergeMap(work, 1)]],
  ['a slow lookup in groups', [rx.groupBy(isEven), rx.mergeMap(slowly), mergeMap(work, 2)]],
  ['a wrapped delivery in a slow lookup', [wrap, slowly, rx.map(({ delivery }) => delivery), mergeMap(work, 2)]],
  ['a wrapped delivery in a slow handler', [wrap, mergeMap(({ delivery }) => ackAfter(LONG_MS)(delivery), 2)]],
  ['a wrapped delivery that the subscriber acks late', [wrap, rx.tap(({ delivery }) => ackAfter(LONG_MS)(delivery))]],
  ['a late ack beside a heartbeat', [rx.tap(ackAfter(LONG_MS)), rx.mergeWith(heartbeat)]],
  ['a late ack of a wrapped delivery beside a heartbeat', [rx.tap(ackAfter(LONG_MS)), wrap, rx.mergeWith(heartbeat)]],
  ['a late ack in mergeMap', [rx.mergeMap(ackAfter(LONG_MS))]],
  ['an ack in the background, within the lease', [inBackground(ackAfter(LEASE_MS - 500))]],
  [
    'a late ack in the background, after a quick one',
    [inBackground((each) => ackAfter(each.payload && LONG_MS)(each))],
  ],
  ['a late ack in the background, with a credit', [inBackground(ackAfter(LONG_MS))], { credit: 2 }],
])('%s is not refused', (_, operators, options = {}) =>
  marbles(async (helpers) => expect((await play(helpers, operators, options)).end).toMatchObject({ acked: 4 })),
)
