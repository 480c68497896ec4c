/** The `TestScheduler` of RxJS says which diagram is right. `marbles` must accept that one, and no other. */
import * as fc from 'fast-check'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { TestScheduler } from 'rxjs/testing'
import { expect, it } from 'vitest'
import { scaled } from '../../support/scale.ts'
import { anyTime, changesOf, diagramOf, expectToDiffer, type Mark } from './timelines.ts'

type Helpers = Pick<MarbleHelpers, 'cold' | 'hot' | 'expectObservable'>
type Letters = rx.Observable<string>
type Recorded = { frame: number; notification: { kind: string; value?: string; error?: Error } }

/** Each call makes a new error, as a test does that writes its expectation. */
const ERRORS: Record<string, () => Error> = {
  TimeoutError: () => new rx.TimeoutError(),
  EmptyError: () => new rx.EmptyError(),
  ArgumentOutOfRangeError: () => new rx.ArgumentOutOfRangeError(),
  EPIPE: () => Object.assign(new Error('lost'), { code: 'EPIPE' }),
  ECONNRESET: () => Object.assign(new Error('lost'), { code: 'ECONNRESET' }),
}
const nameOf = (error?: Error & { code?: string }) => error?.code ?? error?.name

const OPERATORS = {
  delay: (ms) => rx.delay(ms),
  debounceTime: (ms) => rx.debounceTime(ms),
  auditTime: (ms) => rx.auditTime(ms),
  throttleTime: (ms) => rx.throttleTime(ms),
  timeout: (ms) => rx.timeout(ms),
  observeOn: () => rx.observeOn(rx.asyncScheduler),
  first: () => rx.first((letter) => letter === 'b'),
  last: () => rx.last(),
  elementAt: () => rx.elementAt(2),
  distinct: () => rx.distinct(),
  retry: (ms) => rx.retry({ count: 2, delay: ms }),
  takeUntil: (ms) => rx.takeUntil(rx.timer(ms)),
  concatMap: (ms) => rx.concatMap((letter) => rx.of(letter).pipe(rx.delay(ms))),
  ticks: (ms) =>
    rx.exhaustMap((letter) =>
      rx.interval(ms).pipe(
        rx.take(2),
        rx.map(() => letter),
      ),
    ),
  switchMap: (_, other) => rx.switchMap(() => other),
  mergeWith: (_, other) => rx.mergeWith(other),
  concatWith: (_, other) => rx.concatWith(other),
  catchError: (_, other) => rx.catchError(() => other),
} satisfies Record<string, (ms: number, other: Letters) => rx.OperatorFunction<string, string>>

const input = fc.record({
  kind: fc.constantFrom('cold', 'hot'),
  /** What a hot input emits before the test subscribes. */
  past: fc.constantFrom('', 'a-^'),
  cells: fc.array(fc.tuple(anyTime, fc.constantFrom('a', 'b', 'c', '(ab)', '(cba)')), { maxLength: 3 }),
  end: fc.tuple(anyTime, fc.constantFrom('', '|', '(c|)', '#')),
})

const scene = fc.record({
  inputs: fc.tuple(input, input),
  operators: fc.array(fc.tuple(fc.constantFrom(...(Object.keys(OPERATORS) as (keyof typeof OPERATORS)[])), anyTime), {
    maxLength: 3,
  }),
  subscription: fc.option(
    fc.tuple(fc.oneof(fc.constant(0), anyTime), anyTime).map(([from, to]) => `${from}ms ^ ${to}ms !`),
    { freq: 2 },
  ),
  extra: fc.record({ frame: anyTime, mark: fc.constantFrom('a', '|') }),
})
type Scene = typeof scene extends fc.Arbitrary<infer S> ? S : never

function write({ inputs, operators, subscription }: Scene, diagram: string, error = 'EPIPE') {
  return ({ cold, hot, expectObservable }: Helpers): void => {
    const [first, other] = inputs.map(({ kind, past, cells, end }) => {
      const marbles = [...cells, end].map(([ms, cell]) => ` ${ms}ms ${cell}`).join('')
      const failure = ERRORS['EPIPE']?.()
      return kind === 'cold' ? cold(marbles, undefined, failure) : hot(past + marbles, undefined, failure)
    }) as unknown as [Letters, Letters]
    const output = operators.reduce((letters, [name, ms]) => letters.pipe(OPERATORS[name](ms, other)), first)
    expectObservable(output, subscription).toBe(diagram, undefined, ERRORS[error]?.())
  }
}

/** Plays a test in RxJS, and returns its actual and its expected timeline. */
function playInRxjs(test: (helpers: Helpers) => void) {
  const timelineOf = (list: Recorded[]) => ({
    marks: list.map(
      ({ frame, notification: { kind, value } }): Mark => ({ frame, mark: value ?? (kind === 'C' ? '|' : '#') }),
    ),
    error: nameOf(list.find(({ notification }) => notification.error)?.notification.error),
  })
  let lists: Recorded[][] = []
  new TestScheduler((actual, expected) => {
    lists = [actual, expected]
  }).run(test)
  const [actual = [], expected = []] = lists
  return { actual: timelineOf(actual), expected: timelineOf(expected) }
}

const otherThan = (mark: string): string => ({ '|': '#', '#': '|', a: 'b' })[mark] ?? 'a'

/** Checks a claim for each scene whose right diagram can be written. */
function forEachScene(
  check: (drawn: Scene, right: { diagram: string; marks: Mark[]; error?: string | undefined }) => Promise<void>,
) {
  const property = fc.property(scene, (drawn) => {
    const { actual } = playInRxjs(write(drawn, ''))
    const diagram = diagramOf(actual.marks)
    fc.pre(diagram !== undefined)
    return check(drawn, { ...actual, diagram })
  })
  return fc.assert(property, { seed: 1, numRuns: scaled(300) })
}

it('marbles accepts the diagram that TestScheduler accepts', () =>
  forEachScene(async (drawn, { diagram, error }) => {
    const test = write(drawn, diagram, error)
    const { actual, expected } = playInRxjs(test)
    expect(actual).toEqual(expected)

    await marbles(test)
  }))

it('marbles rejects that diagram after any one change', () =>
  forEachScene(async (drawn, { diagram, marks, error }) => {
    for (const wrong of changesOf(marks, otherThan, drawn.extra).flatMap((changed) => diagramOf(changed) ?? []))
      await expectToDiffer(marbles(write(drawn, wrong, error)), wrong)

    for (const other of Object.keys(ERRORS).filter((name) => error && name !== error))
      await expectToDiffer(marbles(write(drawn, diagram, other)), other)
  }))
