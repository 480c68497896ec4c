/** An abort of a source under a subscriber without an error callback. `test/queue/watch-ends.test.ts` has the watchers. */
import { handle, merge, mergeMap, pipe } from 'millrace'
import * as rx from 'rxjs'
import { aroundEach, describe, expect, it, vi } from 'vitest'
import { crashes } from '../../support/crashes.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { memoryQueue } from '../../support/queues.ts'

aroundEach(onFakeClock)

const ship = () => pass(100)
const shipping = mergeMap(ship, 1)

const FLOWS = {
  'a source': (queue, signal) => queue.source({ signal }),
  mergeMap: (queue, signal) => pipe(queue.source({ signal }), shipping),
  'RxJS operators': (queue, signal) =>
    pipe(queue.source({ signal }), rx.concatMap(handle(ship)), rx.share(), rx.count()),
  merge: (queue, signal) => pipe(merge([queue.source()], { signal }), shipping),
  'a script with a killSignal': (queue, signal) =>
    pipe(queue.source({ until: 'idle', signal, killSignal: new AbortController().signal }), shipping),
}

describe.each(Object.entries(FLOWS))('%s', (_, flowOf) => {
  it.each(['during', 'before'])('neither crashes nor completes at an abort %s its subscription', async (when) => {
    const [errors, stop, complete] = [crashes(), new AbortController(), vi.fn()]
    const { queue } = memoryQueue()
    await queue.enqueueAll([{ payload: 'tea' }, { payload: 'rice' }])
    if (when === 'before') stop.abort()
    const subscription = flowOf(queue, stop.signal).subscribe({ complete })
    await pass(50)
    stop.abort()
    await pass(11_000)

    expect(errors).toEqual([])
    expect(complete).not.toHaveBeenCalled()
    expect(subscription.closed).toBe(true)
    expect(await queue.stats()).toMatchObject({ claimed: 0 })
  })

  it('still gives the abort to an error callback', async () => {
    const error = vi.fn()
    flowOf(memoryQueue().queue, AbortSignal.abort()).subscribe({ error })
    await pass(1)
    expect(error).toHaveBeenCalledWith(expect.objectContaining({ name: 'AbortError' }))
  })
})

it("still reports the AbortError of the program's own call, which ends the worker", async () => {
  const [errors, { queue }] = [crashes(), memoryQueue()]
  await queue.enqueue('tea')
  const notify = () => queue.enqueue('shipped', { signal: AbortSignal.abort() })
  pipe(queue.source({ signal: new AbortController().signal }), shipping, rx.concatMap(notify)).subscribe()
  await pass(200)
  expect(errors).toEqual([expect.objectContaining({ name: 'AbortError' })])
})
