/** A concurrency of 0, downstream of an async function that has lanes of its own. */
import { flatMapPayload, mapPayload, mergeMap, pipe, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { BehaviorSubject } from 'rxjs'
import { expect, it } from 'vitest'
import { stopAt, upTo, wait, worker } from '../../../support/pipelines.ts'

const slowKey = (payload: number) => wait(payload % 3 ? 10 : 3_000).then(() => payload)
const messages = upTo(45).map((payload) => ({ payload, key: `${payload % 3}` }))

it.each([
  ['quick', 1],
  ['slow', 3_000],
])('a pause of a %s handler releases all messages, and begins no call', (_, saveMs) =>
  marbles(async ({ testQueue }) => {
    const queue = testQueue<number>('', undefined, { onWarning() {} })
    const lanes = new BehaviorSubject(8)
    const save = worker<number>(saveMs)
    await queue.enqueueAll(messages)
    let callsInPause = 0
    function call(payload: number): Promise<number> {
      if (lanes.value === 0) callsInPause += 1
      return slowKey(payload)
    }
    const flow = pipe(queue.source(), mapPayload(call), mergeMap(save, lanes))

    const running = run(flow, { isolateKeys: true, signal: stopAt(60_000) })
    await wait(2_000).then(() => lanes.next(0))
    const { claimed } = await wait(5_000).then(() => queue.stats())
    lanes.next(8)
    await running

    expect({ claimed, callsInPause }).toEqual({ claimed: 0, callsInPause: 0 })
    expect(save.done).toHaveLength(messages.length)
  }),
)

it('a pause repeats no finished part', () =>
  marbles(async ({ testQueue }) => {
    const [queue, lanes, save] = [
      testQueue<number>('', undefined, { onWarning() {} }),
      new BehaviorSubject(4),
      worker<number>(100),
    ]
    await queue.enqueue(12, { key: 'a' })
    const flow = pipe(
      queue.source(),
      flatMapPayload((count) => upTo(count)),
      mapPayload(slowKey),
      mergeMap(save, lanes),
    )
    const running = run(flow, { isolateKeys: true, signal: stopAt(30_000) })
    await wait(2_000).then(() => lanes.next(0))
    await wait(5_000).then(() => lanes.next(4))
    await running
    expect(save.done).toHaveLength(12)
  }))
