import {
  batch,
  broadcast,
  type Delivery,
  filter,
  flatMapPayload,
  handle,
  mapPayload,
  mergeMap,
  pipe,
  route,
  run,
} from 'millrace'
import { type CancelSweep, cancelSweep } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

describe('cancelSweep', () => {
  type Scenario = CancelSweep<string>['scenario']
  const sweep = (scenario: Scenario, more: Partial<CancelSweep<string>> = {}) =>
    cancelSweep({ arrivals: 'abc-d', frames: 14, scenario, ...more })
  const enrich = ({ payload }: Delivery<string>) => wait(1).then(() => payload)
  const EARLY = /no message is acked before its work is done/

  it.each<[string, Scenario, RegExp]>([
    [
      'two handlers',
      (source) =>
        pipe(
          source,
          mergeMap(enrich, 2),
          mergeMap(() => wait(2), 1),
        ),
      /mergeMapSettled/,
    ],
    [
      'a tail of RxJS',
      (source) =>
        pipe(
          source,
          mergeMap(enrich, 2),
          rx.bufferTime(3),
          rx.concatMap(() => wait(2)),
        ),
      EARLY,
    ],
    [
      'work behind the handler that outlasts the grace',
      (source, { signal }) =>
        run(
          pipe(
            source,
            mergeMap(enrich, 2),
            rx.concatMap(() => wait(200)),
          ),
          { signal },
        ),
      EARLY,
    ],
    [
      'share into two handlers',
      (source) =>
        pipe(source, rx.share(), (all) =>
          rx.merge(
            pipe(all, mergeMap(enrich, 2)),
            pipe(
              all,
              mergeMap(() => wait(3), 2),
            ),
          ),
        ),
      /broadcast/,
    ],
    [
      'a poison message, and names mayFail',
      (source) =>
        pipe(
          source,
          mergeMap((delivery) => delivery.deadLetter('bad'), 1),
        ),
      /expects that no message becomes a dead letter.*mayFail/,
    ],
    [
      'the partition of RxJS',
      (source) => rx.partition(source, ({ id }) => id === 'a')[0].pipe(mergeMap(enrich, 2)),
      /message b stays claimed/,
    ],
    [
      'distinct',
      (source) =>
        pipe(
          source,
          rx.distinct(() => 1),
          mergeMap(enrich, 2),
        ),
      /message b stays claimed/,
    ],
    [
      'scan',
      (source) =>
        pipe(
          source,
          rx.scan((count) => count + 1, 0),
        ),
      /message a stays claimed/,
    ],
    [
      'a delay that keeps each message from the handler',
      (source) => pipe(source, rx.delay(1_000), mergeMap(enrich, 2)),
      /has proved nothing/,
    ],
    [
      'a batch that waits for longer than the sweep',
      (source) =>
        pipe(
          source,
          batch({ size: 99, withinMs: 1_000 }),
          mergeMap(() => {}, 1),
        ),
      /has proved nothing/,
    ],
    ['a scenario that ignores its source', () => rx.EMPTY, /has proved nothing/],
    ['exhaustMap', (source) => pipe(source, rx.exhaustMap(handle(enrich))), /message b stays claimed/],
    [
      'an inner catchError',
      (source) =>
        pipe(
          source,
          rx.concatMap((d) => rx.throwError(() => d).pipe(rx.catchError(() => rx.EMPTY))),
        ),
      /has dropped a delivery/,
    ],
    [
      'a save that nobody awaits, with doneWhen',
      (source, { doneWhen }) => {
        const saved = new Set<string>()
        doneWhen((id) => saved.has(id))
        return pipe(
          source,
          mergeMap(({ id }) => void wait(1).then(() => saved.add(id)), 2),
        )
      },
      /a was acked while the doneWhen callback still returned false/,
    ],
    [
      'the filter of RxJS',
      (source) =>
        pipe(
          source,
          rx.filter(({ id }) => id !== 'b'),
          mergeMap(enrich, 2),
        ),
      /message b stays claimed/,
    ],
    [
      'continue in a loop',
      async (source) => {
        for await (const delivery of source) if (delivery.id !== 'b') await delivery.ack()
      },
      /message b stays claimed/,
    ],
  ])('fails %s', (_, scenario, message) => expect(sweep(scenario)).rejects.toThrow(message))

  it.each<[string, Scenario]>([
    [
      'operators behind the handler that take no time',
      (source) => pipe(source, mergeMap(enrich, 2), rx.map(String), rx.toArray(), rx.tap(String)),
    ],
    ['one handler behind bufferTime', (source) => pipe(source, rx.bufferTime(2), rx.concatMap(handle(() => wait(1))))],
    [
      'a message that waits in zip',
      (source) =>
        pipe(
          rx.zip(source, rx.concat(rx.of('ticket'), rx.NEVER), (delivery) => delivery),
          mergeMap(enrich, 2),
        ),
    ],
    [
      'a handler that outlasts the sweep',
      (source) =>
        pipe(
          source,
          mergeMap(() => rx.NEVER, 1),
        ),
    ],
    ['a delay behind the handler', (source) => pipe(source, mergeMap(enrich, 2), rx.delay(100))],
    ['an endless stream behind the handler', (source) => pipe(source, mergeMap(enrich, 2), rx.mergeWith(rx.NEVER))],
    [
      'work behind the handler that a stop awaits',
      (source, { signal }) =>
        run(
          pipe(
            source,
            mergeMap(enrich, 2),
            rx.concatMap(() => wait(2)),
          ),
          { signal },
        ),
    ],
    [
      'work behind the handler that may be lost',
      (source, { doneWhen }) => {
        doneWhen(() => true)
        return pipe(
          source,
          mergeMap(enrich, 2),
          rx.concatMap(() => wait(2)),
        )
      },
    ],
  ])('passes %s', async (_, scenario) => {
    expect((await sweep(scenario, { arrivals: 'ab', frames: 4 })).runs).toBeGreaterThan(0)
  })

  it.each<[string, Scenario]>([
    [
      'a long delay',
      (source) =>
        pipe(
          source,
          rx.mergeMap((each, index) => rx.of(each).pipe(rx.delay(index === 0 ? 0 : 100_000))),
          mergeMap(enrich, 2),
        ),
    ],
    ['bufferCount', (source) => pipe(source, rx.bufferCount(3), rx.concatMap(handle(() => {})))],
  ])('does not take a delivery in %s for dropped', async (_, scenario) => {
    expect((await sweep(scenario, { frames: 4, source: { credit: 3 }, ways: ['stop'] })).runs).toBeGreaterThan(0)
  })

  type Source = rx.Observable<Delivery<string>>
  type Save = (value: Delivery<string> | Delivery<string>[]) => Promise<void>
  const stage = () => mapPayload((_: string, delivery) => enrich(delivery), { concurrency: 2 })
  const split = () => flatMapPayload((id: string) => [`${id}1`, `${id}2`], { concurrency: 2 })
  const batched = (save: Save) => (flow: Source) => pipe(flow, batch({ size: 3, withinMs: 2 }), mergeMap(save, 1))
  const kind = ({ id }: Delivery<string>) => (id === 'b' ? 'single' : 'batched')
  const safe: [string, number, (source: Source, save: Save) => rx.Observable<unknown>][] = [
    ['a stage', 1, (source, save) => pipe(source, stage(), mergeMap(save, 1))],
    ['two stages and a batch', 1, (source, save) => pipe(source, stage(), stage(), batched(save))],
    ['a stage before RxJS', 1, (source, save) => pipe(source, stage(), rx.mergeMap(handle(save), 2))],
    ['a split', 2, (source, save) => pipe(source, split(), batched(save))],
    ['a route', 1, (source, save) => pipe(source, route(kind, { single: mergeMap(save, 1), batched: batched(save) }))],
    ['a broadcast', 2, (source, save) => pipe(source, broadcast([mergeMap(save, 1), batched(save)]))],
    [
      'all together',
      3,
      (source, save) =>
        pipe(
          source,
          stage(),
          split(),
          broadcast([
            batched(save),
            (flow: Source) =>
              pipe(
                flow,
                filter(({ payload }) => payload.endsWith('1'), { otherwise: 'ack' }),
                mergeMap(save, 2),
              ),
          ]),
        ),
    ],
  ]
  const slow = { options: { latencies: { claim: '-s-r', settle: '-s-r' } }, source: { drainMs: 3 }, frames: 20 }
  const prove = (saves: number, flowOf: (typeof safe)[0][2], more: Partial<CancelSweep<string>>) =>
    sweep((source, { doneWhen }) => {
      const saved: string[] = []
      doneWhen((id) => saved.filter((each) => each === id).length >= saves)
      return flowOf(source, (value) => wait(2).then(() => void saved.push(...[value].flat().map(({ id }) => id))))
    }, more)

  it.each(safe)('passes %s', async (_, saves, flowOf) => {
    expect((await prove(saves, flowOf, { arrivals: 'ab', frames: 8 })).runs).toBeGreaterThan(0)
  })

  it('passes all together with latencies and drainMs', async () => {
    expect((await prove(3, safe.at(-1)[2], slow)).runs).toBeGreaterThan(0)
  })
})
