/** A subscriber has imported its flattening operator from RxJS, which acks nothing. */
import { batch, type Delivery, handle, mapPayload, pipe, retryLater } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

const ship = () => wait(100)
const ackLater = (delivery: Delivery<string>) => wait(2_000).then(() => delivery.ack())

/** The warnings of the first ten seconds. */
async function warningsOf(operators: readonly unknown[], options = {}) {
  const warnings: { frame: number; message: string }[] = []
  await marbles(async ({ testQueue, scheduler }) => {
    const onWarning = ({ message }) => warnings.push({ frame: scheduler.frame, message })
    const subscription = pipe(testQueue('(abc)', undefined, { onWarning }).source(options), ...operators).subscribe()
    await wait(10_000)
    subscription.unsubscribe()
  })
  return warnings
}

it.each([
  ['mergeMap', [rx.mergeMap(ship, 4)]],
  ['concatMap', [rx.concatMap(ship)]],
  ['switchMap', [rx.switchMap(ship)]],
  ['mergeMap of an Observable', [rx.mergeMap(() => rx.timer(100), 4)]],
  ['mergeMap between other operators', [retryLater(), rx.mergeMap(ship, 4), rx.map(String), rx.takeUntil(rx.NEVER)]],
  ['mergeMap of batches', [batch({ size: 2, withinMs: 5 }), rx.mergeMap(ship, 4)]],
])('%s gets a short warning that names the import, when its first handler ends', async (_, operators) => {
  const warnings = await warningsOf(operators)
  expect(warnings).toEqual([
    { frame: 100, message: expect.stringMatching(/one message at a time.*mergeMap .*from millrace.* rxjs/) },
  ])
  expect(warnings[0].message.split(' ').length).toBeLessThan(45)
})

it.each([
  ['mapPayload', mapPayload(ship)],
  ['mapPayload with lanes', mapPayload(ship, { concurrency: 2 })],
  ['batch', batch({ size: 2, withinMs: 5 })],
])('a pipeline that ends in %s is first told that it lacks a handler', async (_, last) => {
  const [{ message }] = await warningsOf([last], { leaseMs: 3_000 })
  expect(message).toContain('nobody settles it. End the pipeline in a handler')
})

const slowly = [rx.delay(2_000), rx.mergeMap(handle(ship), 4)]

it.each([
  ['acks in its handler, with a credit', [rx.mergeMap(ackLater, 4)], { credit: 4 }],
  ['acks in the background, with a credit', [rx.mergeMap(async (each) => void ackLater(each))], { credit: 4 }],
  ['has autoAck', [rx.mergeMap(ship, 4)], { autoAck: true }],
  ['uses handle after a delay', slowly, {}],
  ['uses handle after a share and a delay', [rx.tap(() => {}), rx.share(), ...slowly], {}],
  ['uses handle beside a heartbeat', [...slowly, rx.mergeWith(rx.interval(50))], {}],
])('a program that %s gets no warning', async (_, operators, options) => {
  expect(await warningsOf(operators, options)).toEqual([])
})

it('a program that acks by itself without a credit gets one warning, at its first ack', async () => {
  const withProgress = rx.mergeMap((each) => rx.from(ackLater(each)).pipe(rx.startWith('begun')), 4)
  expect(await warningsOf([withProgress])).toEqual([{ frame: 2_000, message: expect.stringContaining('credit') }])
})
