import {
  batch,
  circuitBreaker,
  collect,
  concatMap,
  filter,
  InvalidOptionError,
  mapPayload,
  merge,
  PipelineError,
  pipe,
  retryLater,
  run,
  toQueue,
} from 'millrace'
import { lastValueFrom, type Observable, of } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { expectStats, filled, memoryQueue } from '../support/queues.js'

const OPERATORS: Record<string, (source: Observable<never>) => Observable<unknown>> = {
  filter: filter(() => true, { otherwise: 'ack' }),
  mapPayload: mapPayload((payload) => payload),
  batch: batch({ size: 2, withinMs: 1 }),
}

function refusalBy(name: string, found = ''): unknown {
  return expect.objectContaining({
    name: PipelineError.name,
    message: expect.stringMatching(`^${name}\\(\\) takes.*${found}`),
  })
}

describe.each([1, undefined, { payload: 1 }])('%j in place of a delivery', (value) => {
  const source = of(value as never)

  it.each(Object.entries(OPERATORS))('is refused by %s, however the flow is read', async (name, operator) => {
    for (const read of [run, collect, lastValueFrom])
      await expect(read(operator(source))).rejects.toEqual(refusalBy(name))
  })

  it('is refused by toQueue and merge', async () => {
    const { queue } = memoryQueue()
    await expect(toQueue(source, queue)).rejects.toEqual(refusalBy('toQueue'))
    await expect(toQueue(source, [queue])).rejects.toEqual(refusalBy('toQueue'))
    await expect(collect(merge([[source]]))).rejects.toEqual(refusalBy('merge'))
  })
})

it('a batch in place of a delivery is refused, and its messages go back uncounted', async () => {
  const { queue, source } = await filled('a', 'b')
  const batches = pipe(source, batch({ size: 2, withinMs: 1 })) as Observable<never>
  await expect(toQueue(batches, memoryQueue().queue)).rejects.toEqual(refusalBy('toQueue', 'a batch'))
  await expect(run(mapPayload(String)(batches))).rejects.toEqual(refusalBy('mapPayload', 'a batch'))
  await expectStats(queue, { ready: 2 })
})

it.each([undefined, 1, {}])('%j in place of a source is refused', async (source) => {
  const others = [concatMap(String), retryLater(), circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: 1 })]
  for (const operator of [...Object.values(OPERATORS), ...others])
    expect(() => operator(source as never)).toThrow(InvalidOptionError)
  await expect(toQueue(source as never, memoryQueue().queue)).rejects.toMatchObject({ field: 'toQueue.source' })
})
