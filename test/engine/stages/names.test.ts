/** A failure says in which stage it was, and at which part. */
import {
  batch,
  broadcast,
  consume,
  deadLetter,
  drain,
  flatMapPayload,
  handle,
  mapBatch,
  mapPayload,
  mergeMap,
  pipe,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, upTo, worker } from '../../support/pipelines.ts'

const rows = (options = {}) => flatMapPayload(() => upTo(9), options)
const check = (n: number) => (n === 7 ? Promise.reject(new Error('bad')) : Promise.resolve(n))
const checkDelivery = ({ payload }) => check(payload)
const refuse = () => Promise.reject(new Error('bad'))
const save = () => mergeMap(worker(1), 1, { name: 'save' })

it.each([
  ['a plain handler', () => [mergeMap(refuse, 1)], {}, ''],
  ['a handler with a name', () => [mergeMap(refuse, 1, { name: 'save' })], { stage: 'save' }, 'in "save": '],
  ['handle', () => [rx.mergeMap(handle(refuse, { name: 'save' }))], { stage: 'save' }, 'in "save": '],
  [
    'a stage without a name',
    () => [rows(), mapPayload(check, { concurrency: 4 }), save()],
    { stage: 'mapPayload', part: [7] },
    '',
  ],
  [
    'a stage',
    () => [rows(), mapPayload(check, { concurrency: 4, name: 'check' }), save()],
    { stage: 'check', part: [7] },
    'in "check", part 7: ',
  ],
  ['a split', () => [flatMapPayload(refuse, { name: 'unpack' }), save()], { stage: 'unpack' }, 'in "unpack": '],
  ['a function without lanes', () => [rows({ name: 'unpack' }), mapPayload(check), save()], { part: [7] }, ''],
  [
    'a plain handler behind a stage',
    () => [mapPayload(check, { concurrency: 1, name: 'check' }), mergeMap(refuse, 1)],
    {},
    '',
  ],
  [
    'the search of a batch',
    () => [
      rows(),
      batch({ size: 9, withinMs: 1 }),
      mapBatch((all) => all.map(check), { concurrency: 1, name: 'embed' }),
      save(),
    ],
    { stage: 'embed', part: [7] },
    'in "embed", part 7: ',
  ],
  [
    'a branch behind two splits',
    () => [flatMapPayload(() => [0]), rows(), broadcast([save(), mergeMap(checkDelivery, 1, { name: 'the index' })])],
    { stage: 'the index', part: [0, 7] },
    'in "the index", part 0.7: ',
  ],
])('onFailure and the dead letter name the place of a failure in %s', (_, operatorsOf, place, prefix) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1, { maxDeliveries: 1 })
    const failures: unknown[] = []
    await drain(queue.source().pipe(...operatorsOf()), {
      onFailure: ({ stage, part }) => failures.push({ stage, part }),
    })
    const reasons: string[] = []
    for await (const { reason } of queue.deadLetters) reasons.push(reason)
    expect([failures.at(-1), reasons]).toEqual([place, [`${prefix}Error: bad`]])
  }),
)

it('a warning and a moved dead letter name the place too', () =>
  marbles(async ({ testQueue }) => {
    const warnings: string[] = []
    const queue = testQueue('', undefined, { maxDeliveries: 1, onWarning: ({ message }) => warnings.push(message) })
    const to = testQueue('')
    await queue.enqueue('file')
    await drain(pipe(queue.source(), deadLetter({ to }), rows(), mergeMap(checkDelivery, 1, { name: 'save' })))
    expect(warnings).toEqual([expect.stringContaining('failed on attempt 1 in "save", part 7: Error: bad')])
    expect((await to.receive())?.headers['millrace-reason']).toBe('in "save", part 7: Error: bad')
  }))

it('a worker takes a name, which its middleware sees', () =>
  marbles(async (helpers) => {
    const names: unknown[] = []
    const { queue } = await numbers(helpers, 1, {
      middleware: [{ work: ({ name }, next) => names.push(name) && next() }],
    })
    await consume(queue.source({ until: 'empty' }), () => {}, { name: 'ship' })
    expect(names).toEqual(['ship'])
    expect(() => mergeMap(refuse, 1, { name: '' })).toThrow(/mergeMap.name/)
  }))
