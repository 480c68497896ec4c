/** What `runWorker` may cost on a calm day, beside `run`. All times are virtual. */
import { batch, flatMapPayload, mapParts, mapPayload, mergeMap, pipe, run, runWorker } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../support/pipelines.ts'

const call = (row: number) => wait(50).then(() => row)
const save = () => wait(100)

/** The payload of a file is its number of rows. */
const OF_FILES = {
  'an import': (source, concurrency: number) =>
    pipe(
      source,
      flatMapPayload(upTo, { resumable: true }),
      mapPayload(call, { concurrency }),
      batch({ size: 100, withinMs: 100 }),
      mergeMap(save, 2),
    ),
  mapParts: (source, concurrency: number) =>
    pipe(source, mapParts(upTo, mapPayload(call, { concurrency })), mergeMap(save, 2)),
}
const OF_MESSAGES = {
  'one step': (source, concurrency: number) => pipe(source, mergeMap(save, concurrency)),
  'two steps': (source, concurrency: number) =>
    pipe(source, mapPayload(call, { concurrency }), mergeMap(save, concurrency)),
}

/** The time until the last ack under `runWorker`, as a multiple of that time under `run`. */
async function slowdownOf(flowOf, lanes: number, payloads: number[], key?: string): Promise<number> {
  const times: number[] = []
  for (const sink of [run, runWorker])
    await marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('', undefined, { perKey: {} })
      await queue.enqueueAll(payloads.map((payload) => ({ payload, key })))
      queue.acks.pipe(rx.elementAt(payloads.length - 1)).subscribe(() => times.push(rx.asyncScheduler.now()))
      await sink(flowOf(queue.source({ until: 'idle' }), lanes))
    })
  return times[1] / times[0]
}

describe.each([2, 3, 4, 8, 16])('with %i lanes', (lanes) => {
  const loads = [
    ...Object.entries(OF_FILES).map(([name, flowOf]) => ({ name, flowOf, payloads: [30 * lanes] })),
    ...Object.entries(OF_MESSAGES).map(([name, flowOf]) => ({ name, flowOf, payloads: upTo(30 * lanes) })),
  ]

  it.each(loads)('a lone tenant keeps 0.7 of the rate of run, in $name', async ({ flowOf, payloads }) => {
    expect(1 / (await slowdownOf(flowOf, lanes, payloads, 'acme'))).toBeGreaterThanOrEqual(0.7)
  })

  it.each(loads)('messages without keys keep 0.9 of the rate of run, in $name', async ({ flowOf, payloads }) => {
    expect(1 / (await slowdownOf(flowOf, lanes, payloads))).toBeGreaterThanOrEqual(0.9)
  })

  it.each(Object.entries(OF_FILES))('a file of 20 rows takes at most 1.5 times as long, in %s', async (_, flowOf) => {
    expect(await slowdownOf(flowOf, lanes, [20], 'acme')).toBeLessThanOrEqual(1.5)
  })
})
