import { CancelledError } from 'millrace'
import { marbles } from 'millrace/testing'
import {
  catchError,
  defer,
  EMPTY,
  EmptyError,
  first,
  materialize,
  NEVER,
  Notification,
  of,
  Subject,
  TimeoutError,
  throwError,
  timeout,
} from 'rxjs'
import { describe, expect, it } from 'vitest'

const fails = (actual: unknown, expected: unknown) =>
  marbles(({ expectObservable }) => expectObservable(throwError(() => actual)).toBe('#', undefined, expected))

const emits = (actual: unknown, expected: unknown) =>
  marbles(({ expectObservable }) => expectObservable(of(actual)).toBe('(x|)', { x: expected }))

const withCode = (code: unknown) => Object.assign(new Error('lost'), { code })

function inCycle(error: Error): object {
  const cycle = { error, self: {} }
  cycle.self = cycle
  return cycle
}

describe('an expected error', () => {
  it('matches an error of RxJS', () =>
    marbles(({ cold, expectObservable }) => {
      expectObservable(cold('-a').pipe(timeout(3))).toBe('-a--#', undefined, new TimeoutError())
      expectObservable(EMPTY.pipe(first())).toBe('#', undefined, new EmptyError())
    }))

  it('matches an abort without its cause', () =>
    marbles(({ testQueue, expectObservable }) => {
      const taking = defer(() => testQueue('').take({ signal: AbortSignal.abort() }))
      expectObservable(taking).toBe('#', undefined, new CancelledError('idle'))
    }))

  it('matches inside a value, a notification and an inner Observable', async () => {
    await marbles(({ cold, expectObservable }) => {
      const [late, error] = [NEVER.pipe(timeout(1)), new TimeoutError()]
      expectObservable(late.pipe(catchError((error) => of([{ error }])))).toBe('-(x|)', { x: [{ error }] })
      expectObservable(late.pipe(materialize())).toBe('-(x|)', { x: Notification.createError(error) })
      expectObservable(of(late)).toBe('(x|)', { x: cold('-#', undefined, error) })
    })
    await emits(new Map([['a', new EmptyError()]]), new Map([['a', new EmptyError()]]))
    await emits(inCycle(new EmptyError()), inCycle(new EmptyError()))
  })

  it.each([
    ['class', new RangeError('no'), new TypeError('no'), 'RangeError'],
    ['message', new Error('no'), new Error('yes'), "message: 'no'"],
    ['code', withCode('EPIPE'), withCode('EIO'), "code: 'EPIPE'"],
    ['a code that it lacks', withCode('EPIPE'), new Error('lost'), "code: 'EPIPE'"],
    ['a code of null', withCode('EPIPE'), withCode(null), "code: 'EPIPE'"],
    ['a cause that it has', new Error('no', { cause: 1 }), new Error('no', { cause: 2 }), 'cause: 1'],
    ['an info that it has', new TimeoutError({ seen: 1 } as never), new TimeoutError({ seen: 2 } as never), 'seen: 1'],
    ['the errors inside', new AggregateError([1]), new AggregateError([2]), 'errors: [1]'],
    ['phase', new CancelledError('idle'), new CancelledError('handling'), "phase: 'idle'"],
  ])('differs by %s, which the message shows', async (_, actual, expected, shown) => {
    const { message } = (await fails(actual, expected).catch((error) => error)) as Error
    const [, expectedLine, actualLine, ...more] = message.split('\n')
    expect(actualLine).toContain(shown)
    expect(expectedLine).not.toContain(shown)
    expect(more).toEqual([])
  })
})

describe('the message for a wrong value', () => {
  class Order {}

  it.each([
    [1, '1', '1', "'1'"],
    [0, -0, '0', '-0'],
    [1n, 1, '1n', '1'],
    [{ a: undefined }, {}, '{a: undefined}', '{}'],
    [[Number.NaN], [null], '[NaN]', '[null]'],
    [new Order(), {}, 'Order {}', '{}'],
    [new Set([1]), new Set([2]), 'Set {entries: [1]}', 'Set {entries: [2]}'],
    [new Date(0), new Date(1), '1970-01-01T00:00:00.000Z', '1970-01-01T00:00:00.001Z'],
  ])('tells %o from %o', async (actual, expected, shownActual, shownExpected) => {
    const lines = `expected [0:${shownExpected}  0:|]\n  actual   [0:${shownActual}  0:|]`
    await expect(emits(actual, expected)).rejects.toThrow(lines)
  })

  it('says so if two values look alike', async () => {
    await expect(emits(Symbol('a'), Symbol('a'))).rejects.toThrow('[0:Symbol(a)] prints the same as the actual value')
  })

  it('stays short for a dense graph of objects', async () => {
    const nodes = Array.from({ length: 30 }, () => ({ subject: new Subject(), peers: [] as object[] }))
    for (const { peers } of nodes) peers.push(...nodes)
    const { message } = (await emits(nodes, []).catch((error) => error)) as Error
    expect(message).toMatch(/^marbles differ/)
    expect(message.length).toBeLessThan(50_000)
  })
})

describe('an object with a name stands for an error', () => {
  const abort = new CancelledError('idle', { cause: 'SIGTERM' })

  it('that has all its fields', async () => {
    await fails(abort, { name: 'AbortError' })
    await fails(abort, { name: 'AbortError', cause: 'SIGTERM' })
  })

  it.each([{ name: 'TypeError' }, { name: 'AbortError', cause: 'SIGINT' }, {}])('but %j does not', (expected) =>
    expect(fails(abort, expected)).rejects.toMatchObject({ name: 'AssertionError' }),
  )
})
