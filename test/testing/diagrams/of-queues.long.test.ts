/** Arithmetic says which diagrams of a queue are right. `marbles` must accept those, and no others. */
import * as fc from 'fast-check'
import { type Delivery, mergeMap, pipe, retryLater } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { map, timer } from 'rxjs'
import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'
import { anyTime, changesOf, diagramOf, expectToDiffer, HOUR, type Mark, MINUTE } from './timelines.ts'

const IDS = ['a', 'b', 'c']
const ENDS = ['acks', 'requeues', 'released', 'dead'] as const
type End = (typeof ENDS)[number]

/** Each message keeps to frames with its own last digit, and so does the stop. So no two things happen in one frame. */
const inTens = (ms: number): number => 10 * Math.ceil(ms / 10)

const scene = fc.record({
  messages: fc.array(
    fc.record({
      arrivesAt: anyTime.map(inTens),
      takesMs: fc.constantFrom(10, 1_000, 3 * MINUTE),
      failures: fc.nat(3),
    }),
    { minLength: 1, maxLength: IDS.length },
  ),
  backoffMs: fc.constantFrom(10, 5_000, 2 * MINUTE, HOUR),
  maxDeliveries: fc.integer({ min: 1, max: 3 }),
  /** So long after the first message of the list arrives. */
  stopsAfter: fc.option(fc.constantFrom(5, 505, MINUTE + 5, HOUR + 15), { freq: 2 }),
  extraAt: anyTime,
})
type Scene = typeof scene extends fc.Arbitrary<infer S> ? S : never

function stopOf({ messages, stopsAfter }: Scene): number {
  return (messages[0]?.arrivesAt ?? 0) + (stopsAfter ?? Number.POSITIVE_INFINITY)
}

/** Returns each claim, and how it ends. Each message has its own lane. */
function claimsIn(drawn: Scene): { id: string; from: number; to: number; end: End }[] {
  const { messages, backoffMs, maxDeliveries } = drawn
  const stopsAt = stopOf(drawn)
  return messages.flatMap(({ arrivesAt, takesMs, failures }, index) =>
    Array.from({ length: Math.min(failures + 1, maxDeliveries) }, (_, failed) => {
      const from = arrivesAt + index + failed * (takesMs + backoffMs)
      const afterFailure = failed + 1 === maxDeliveries ? 'dead' : 'requeues'
      const end: End = from + takesMs > stopsAt ? 'released' : failed === failures ? 'acks' : afterFailure
      return { id: IDS[index] as string, from, to: Math.min(from + takesMs, stopsAt), end }
    }).filter(({ from }) => from < stopsAt),
  )
}

/** Starts the worker. No diagram names its stop, so only the one expectation of a test can tell the clock how far to run. */
function start(drawn: Scene, { testQueue, scheduler }: MarbleHelpers) {
  const { messages, backoffMs, maxDeliveries } = drawn
  const entries = messages.map(({ arrivesAt }, index) => [IDS[index], { payload: index, delayMs: arrivesAt + index }])
  const arrivals = `(${IDS.slice(0, messages.length).join('')})`
  const queue = testQueue<number>(arrivals, Object.fromEntries(entries), { maxDeliveries, onWarning() {} })

  const work = ({ payload, attempt }: Delivery<number>) => {
    const { takesMs = 0, failures = 0 } = messages[payload] ?? {}
    return timer(takesMs).pipe(
      map(() => {
        if (attempt <= failures) throw new Error('busy')
      }),
    )
  }
  const worker = pipe(
    queue.source(),
    retryLater(() => backoffMs),
    mergeMap(work, IDS.length),
  ).subscribe()
  scheduler.schedule(() => worker.unsubscribe(), stopOf(drawn))
  return queue
}

const forEachScene = (check: (drawn: Scene) => Promise<void>) =>
  fc.assert(fc.property(scene, check), { seed: 1, numRuns: scaled(25) })

it.each(ENDS)('marbles accepts the right diagram of %s, and shows any one change', (end) =>
  forEachScene(async (drawn) => {
    const claims = claimsIn(drawn).filter((claim) => claim.end === end)
    // A stop releases in the order of the claims.
    const marks = claims
      .sort((one, other) => one.from - other.from)
      .map(({ to, id }): Mark => ({ frame: to, mark: id }))
    const play = (diagram: string) =>
      marbles((helpers) => helpers.expectObservable(start(drawn, helpers)[end]).toBe(diagram))
    const right = diagramOf(marks)
    fc.pre(right !== undefined)

    await play(right)

    for (const changed of changesOf(marks, () => 'z', { frame: drawn.extraAt, mark: 'z' })) {
      const wrong = diagramOf(changed)
      if (wrong === undefined) continue
      const [, expected, actual] = (await expectToDiffer(play(wrong), wrong)).split('\n')
      for (const { frame, mark } of changed) expect(expected).toContain(`${frame}:${mark}`)
      for (const { frame, mark } of marks) expect(actual).toContain(`${frame}:${mark}`)
    }
  }),
)

it('marbles accepts the right diagrams of claims, and shows any one change', () =>
  forEachScene(async (drawn) => {
    const claims = claimsIn(drawn).filter(({ id }) => id === 'a')
    const right = claims.map(({ from, to }) => `${from}ms ^ ${to - from - 1}ms !`)
    const play = (diagrams: string[]) =>
      marbles((helpers) => helpers.expectSubscriptions(start(drawn, helpers).claimsOf('a')).toBe(diagrams))

    await play(right)

    const changes = claims.flatMap(({ from, to }, index) => [
      right.with(index, `${from + 1}ms ^ ${to - from - 2}ms !`),
      right.with(index, `${from}ms ^ ${to - from}ms !`),
      right.with(index, `${from}ms ^`),
      right.toSpliced(index, 1),
    ])
    for (const wrong of [...changes, [...right, `${drawn.extraAt}ms ^!`]]) {
      const message = await expectToDiffer(play(wrong), wrong)
      expect(message).toContain(`actual   [${claims.map(({ from, to }) => `${from}..${to}`).join('  ')}]`)
    }
  }))
