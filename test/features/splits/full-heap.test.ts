/** The thresholds of a full heap, with made-up readings. The long test fills a real heap. */
import v8 from 'node:v8'
import { type Failure, mapParts, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it, vi } from 'vitest'
import { numbers } from '../../support/pipelines.ts'
import { failuresOf } from '../../support/stages/calls.ts'

const real = v8.getHeapStatistics()

/** Returns the error of a message with two results. */
async function errorAt(usedBytes: number, youngBytes: number, resultBytes: number, liveBytes = usedBytes) {
  const heap = vi.spyOn(v8, 'getHeapStatistics').mockReturnValue({ ...real, used_heap_size: usedBytes })
  vi.stubGlobal('gc', () => heap.mockReturnValue({ ...real, used_heap_size: liveBytes }))
  vi.spyOn(v8, 'getHeapSpaceStatistics').mockReturnValue([
    { space_name: 'new_space', space_used_size: youngBytes },
    { space_name: 'old_space', space_used_size: usedBytes - youngBytes },
  ])
  const embed = mapPayload(() => Object.defineProperty(new Uint8Array(), 'byteLength', { value: resultBytes }))
  const failures: Failure[] = []
  await marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 1)
    failures.push(
      ...(await failuresOf(
        queue.source().pipe(
          mapParts(() => [1, 2], embed),
          mergeMap(() => {}, 1),
        ),
      )),
    )
  })
  return failures[0]?.error
}

it('mapParts fails a message if live old objects fill 90 % of the heap, and its results take a tenth', async () => {
  const { maximum: max } = await errorAt(real.heap_size_limit, 0, real.heap_size_limit)
  const percent = max / 90
  expect((await errorAt(max, 0, 5.1 * percent)).message).toContain(
    'the heap is 90 % full, and mapParts holds 2 results',
  )
  expect(await errorAt(max - 1, 0, 5.1 * percent)).toBeUndefined()
  expect(await errorAt(max, 0, 5.1 * percent, max - 1)).toBeUndefined()
  expect(await errorAt(max, 1, 5.1 * percent)).toBeUndefined()
  expect(await errorAt(max, 0, 4.9 * percent)).toBeUndefined()
})
