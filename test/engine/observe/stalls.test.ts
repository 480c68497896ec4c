/** Flows that settle nothing must not stand still in silence. */

import { type Delivery, flatMapPayload, type MillraceWarning, pipe, type QueueSource, run } from 'millrace'
import { buffer, map, NEVER, type Observable, of, mergeMap as rxMergeMap, withLatestFrom } from 'rxjs'
import { aroundEach, describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { expectStats, memoryQueue } from '../../support/queues.ts'

const payloadOf = async ({ payload }: Delivery<string>) => payload

const FLOWS: Readonly<Record<string, (source: QueueSource<string>) => Observable<unknown>>> = {
  'withLatestFrom() before our mergeMap': (source) =>
    pipe(
      source,
      withLatestFrom(of('x')),
      mergeMap(([delivery]) => payloadOf(delivery), 1),
    ),
  'map() to payloads before our mergeMap': (source) =>
    pipe(
      source,
      map(({ payload }) => payload),
      mergeMap((payload) => payload, 1),
    ),
  'mergeMap of RxJS': (source) => pipe(source, rxMergeMap(payloadOf)),
  'no handler at all': (source) => source,
}

aroundEach(onFakeClock)

describe('a program that listens to nothing', () => {
  it.each(Object.entries(FLOWS))(
    'has all messages acked, or learns within a second what to do: %s',
    async (_, flow) => {
      const problems: Error[] = []
      const { queue } = memoryQueue({ onWarning: (warning) => problems.push(warning) })
      await queue.enqueueAll(['1', '2', '3'].map((payload) => ({ payload })))
      const running = async () => run(flow(queue.source()))
      running().catch((error) => problems.push(error))
      await pass(1_000)
      if (problems[0]) expect(problems[0].message).toMatch(/\back|settle|mergeMap|credit/)
      else await expectStats(queue, { ackedTotal: 3 })
    },
  )
})

describe('the warning of an unsettled message', () => {
  /** The warnings of a program in its first two minutes, on a queue with one message. */
  async function warningsOf(program): Promise<MillraceWarning[]> {
    const warnings: MillraceWarning[] = []
    const { queue } = memoryQueue({ onWarning: (warning) => warnings.push(warning) })
    await queue.enqueue('a')
    program(queue).catch(() => {})
    await pass(120_000)
    return warnings
  }
  const loopOver = async (flow) => {
    for await (const _ of flow);
  }

  it.each([
    ['receive()', (queue) => queue.receive(), ['progress()']],
    ['tryReceive()', (queue) => queue.tryReceive(), ['progress()']],
    ['a loop', (queue) => loopOver(queue.source()), ['loop']],
    ['a loop over parts', (queue) => loopOver(queue.source().pipe(flatMapPayload((text) => [text]))), ['loop']],
    ['an RxJS operator', (queue) => run(queue.source().pipe(buffer(NEVER))), ['mergeMap']],
  ])('names only the cure for %s', async (_, program, cures) => {
    const [{ message, kind }] = await warningsOf(program)
    expect(['progress()', 'loop', 'mergeMap'].filter((cure) => message.includes(cure))).toEqual(cures)
    expect(kind).toBe('MILLRACE_STALLED:unsettled')
  })

  it('does not come for long work after receive() that calls progress()', async () => {
    const work = async (queue) => {
      const delivery = await queue.receive()
      for (let step = 0; step < 5; step += 1) {
        await pass(20_000)
        delivery.progress()
      }
      await delivery.ack()
    }
    expect(await warningsOf(work)).toEqual([])
  })
})
