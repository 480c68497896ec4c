/** Plays each row of the table in `lost-work.ts`, so that the comment cannot differ from the code. */
import { readFileSync } from 'node:fs'
import { concatMap, filter, flatMapPayload, mapParts, mapPayload, pipe, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import * as lostWork from '../../../src/engine/delivery/lost-work.ts'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'

const [[, ...COLUMNS], ...ROWS] = readFileSync(
  new URL('../../../src/engine/delivery/lost-work.ts', import.meta.url),
  'utf8',
)
  .split('\n')
  .filter((line) => line.startsWith(' * | '))
  .map((line) => line.split(/ *\| */).slice(1, -1))
const PREDICATES = { ...lostWork }

const twoRows = () => ['first', 'second']
const split = flatMapPayload(twoRows)
const resumable = flatMapPayload(twoRows, { resumable: true })
const stage = mapPayload((payload) => payload, { concurrency: 1 })
const asyncFilter = filter(async () => true, { otherwise: 'ack' })

/** Each of these makes the end of a pipeline, and passes the delivery of the table's row to `ask`. */
const inHandler = (ask) => [concatMap(ask)]
const inSplit = (ask) => [
  flatMapPayload((_, delivery) => {
    ask(delivery)
    return twoRows()
  }),
  concatMap(() => {}),
]
const whileWaiting = (row) => (ask) => [
  concatMap((delivery) => {
    if (delivery.payload !== row) return
    void wait(10).then(() => ask(delivery))
    throw new RetryAfter(1_000, { inPlace: true })
  }),
]

const PIPELINES = {
  'a new message': [[], inHandler],
  'after a sync filter': [[filter(() => true, { otherwise: 'ack' })], inHandler],
  'after an async filter': [[asyncFilter], inHandler],
  'after a stage': [[stage], inHandler],
  'in its split': [[], inSplit],
  'a first part, waiting': [[split], whileWaiting('first')],
  'a second part, waiting': [[split], whileWaiting('second')],
  'a part': [[split], inHandler],
  'after mapParts': [[mapParts(twoRows, stage)], inHandler],
  'in a split after mapParts': [[mapParts(twoRows, stage)], inSplit],
  'a resumable part': [[resumable], inHandler],
  '… of an async split': [[flatMapPayload(async () => twoRows(), { resumable: true })], inHandler],
  '… after an async filter': [[resumable, asyncFilter], inHandler],
  "… of a stage's result": [[stage, resumable], inHandler],
  '… split again': [[resumable, split], inHandler],
}

function cellOf(column, delivery) {
  if (!(column in PREDICATES)) return String(delivery.held[column])
  return PREDICATES[column](column === 'wouldRepeatParts' ? delivery.held : delivery) ? 'yes' : ''
}

it('the table has a column for each predicate, and a row for each pipeline', () => {
  expect(COLUMNS.toSorted()).toEqual(['stagesPassed', 'callsPassed', ...Object.keys(PREDICATES)].sort())
  expect(ROWS.map(([name]) => name)).toEqual(Object.keys(PIPELINES))
})

it.for(ROWS)('the table says what a release would throw away: %s', ([name, ...cells]) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    const [steps, end] = PIPELINES[name]
    const answers: string[][] = []
    const ask = (delivery) => void answers.push(COLUMNS.map((column) => cellOf(column, delivery)))
    await run(pipe(queue.source(), ...steps, ...end(ask)), { signal: stopAt(100) })

    expect(answers[0]).toEqual(cells)
  }),
)
