/** Operators of RxJS behind a source. They cannot request messages, and do not know claims. */
import { type Delivery, mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import {
  catchError,
  concatMap,
  EMPTY,
  exhaustMap,
  map,
  merge,
  NEVER,
  of,
  repeat,
  retry,
  mergeMap as rxMergeMap,
  share,
  switchMap,
  take,
  takeUntil,
  takeWhile,
  tap,
  throwError,
  toArray,
} from 'rxjs'
import { describe, expect, it } from 'vitest'
import { takeRest } from '../support/marbles/cancelling.ts'
import { counts, frames, takes } from '../support/marbles/handlers.ts'

const never = mergeMap(() => NEVER, 1)

/** Acks a delivery after so many frames, and returns its id. */
const acksAfter = (count: number) => async (delivery: Delivery<string>) => {
  await frames(count)
  await delivery.ack()
  return delivery.id
}

function fail(): never {
  throw new Error('no')
}

describe('a stream that is left', () => {
  it('by take(1) of a source releases its delivery after the grace, and claims no other', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const results = ' (a|)'
      const claimOfA = '^----!'

      const queue = testQueue('(ab)')
      const first = queue.source({ graceMs: 5 }).pipe(take(1))

      expectObservable(first.pipe(map(({ id }) => id))).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe([])
    }))

  it('by take(1) of a source leaves time to ack the delivery', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const results = ' ---(a|)'
      const claimOfA = '^--!'

      const queue = testQueue('(ab)')

      expectObservable(queue.source().pipe(take(1), concatMap(acksAfter(3)))).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(queue.claimsOf('b')).toBe([])
    }))

  it('by takeUntil while it waits leaves nothing behind', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions, hot }) => {
      const arrivals = '-----a'
      const until = '   ---x'
      const results = ' ---|'

      const queue = testQueue(arrivals)

      expectObservable(queue.source().pipe(takeUntil(hot(until)))).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe([])
    }))

  it('by takeUntil while a handler runs releases its message', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions, hot }) => {
      const arrivals = '-a'
      const until = '   ---x'
      const results = ' ---|'
      const claimOfA = '-^-!'
      const released = '---a'

      const queue = testQueue(arrivals)

      expectObservable(pipe(queue.source(), never, takeUntil(hot(until)))).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
      expectObservable(queue.released).toBe(released)
    }))

  it('by takeWhile acks the message whose result ended it', () =>
    marbles(({ testQueue, expectObservable }) => {
      const results = '-a(b|)'
      const acks = '   -ab'

      const queue = testQueue('(abcd)')
      const whileNotB = takeWhile((id: string) => id !== 'b', true)

      expectObservable(pipe(queue.source(), mergeMap(takes(1), 1), whileNotB)).toBe(results)
      expectObservable(queue.acks).toBe(acks)
    }))

  it('by switchMap releases its message', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions, hot }) => {
      const switches = '   1---2'
      const unsubscribe = '^-------!'
      const results = '    ------x'
      const claimOfA = '   ^---!'
      const claimOfX = '   ----^-!'
      const claimOfY = '   ------^-!'

      const [first, second] = [testQueue('(ab)'), testQueue('(xy)')]
      const flows = { 1: pipe(first.source(), never), 2: pipe(second.source(), mergeMap(takes(2), 1)) }
      const switched = hot(switches, flows).pipe(switchMap((flow) => flow))

      expectObservable(switched, unsubscribe).toBe(results)
      expectSubscriptions(first.claimsOf('a')).toBe(claimOfA)
      expectSubscriptions(first.claimsOf('b')).toBe([])
      expectSubscriptions(second.claimsOf('x')).toBe(claimOfX)
      expectSubscriptions(second.claimsOf('y')).toBe(claimOfY)
    }))

  it('by an unsubscribe within next claims no other message', () =>
    marbles(({ testQueue, expectSubscriptions }) => {
      const queue = testQueue('(ab)')
      const subscription = queue.source({ graceMs: 0 }).subscribe(() => subscription.unsubscribe())
      expectSubscriptions(queue.claimsOf('a')).toBe('(^!)')
      expectSubscriptions(queue.claimsOf('b')).toBe([])
    }))
})

describe('an error downstream', () => {
  it('fails the attempt of the unsettled message', () =>
    marbles(async ({ testQueue, expectObservable }) => {
      const results = ' #'

      const queue = testQueue('a', undefined, { onWarning() {} })

      expectObservable(queue.source({ graceMs: 3 }).pipe(map(fail))).toBe(results, undefined, new Error('no'))
      await frames(1_003)
      expect(await takeRest(queue)).toEqual(['a 2 2'])
    }))

  it('behind a handler finds the message acked', () =>
    marbles(({ testQueue, expectObservable }) => {
      const results = '----#'
      const held = '   (01)0'

      const queue = testQueue('(ab)')

      expectObservable(pipe(queue.source(), mergeMap(takes(4), 1), tap(fail))).toBe(results, undefined, new Error('no'))
      expectObservable(queue.held).toBe(held, counts)
    }))

  it('lets retry subscribe again, as another consumer', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = '(abc)|'
      const results = ' ----------b----(c|)' // a was acked before its value broke the stream

      let failures = 1
      const failOnce = tap(() => {
        if (failures-- > 0) fail()
      })

      expectObservable(pipe(testQueue(arrivals).source(), mergeMap(takes(5), 1), failOnce, retry(1))).toBe(results)
    }))

  it('lets catchError go on with another stream', () =>
    marbles(({ testQueue, expectObservable }) => {
      const caught = pipe(
        testQueue('a').source(),
        mergeMap(takes(1), 1),
        rxMergeMap(() => throwError(() => new Error('no'))),
        catchError(() => of('x')),
      )
      expectObservable(caught).toBe('-(x|)')
    }))
})

describe('the credit of a source', () => {
  it.each([
    [1, '----a---b---c', 4],
    [3, '------(abc)-d', 6],
  ])('of %i is how many an RxJS mergeMap works on', (credit, results, duration) =>
    marbles(({ testQueue, expectObservable }) => {
      const source = testQueue('(abcd)').source({ credit })
      expectObservable(source.pipe(rxMergeMap(acksAfter(duration))), '^------------!').toBe(results)
    }),
  )

  it('is not renewed by an operator that swallows deliveries', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const queue = testQueue('(ab)')
      expectObservable(queue.source({ credit: 1 }).pipe(rxMergeMap(() => EMPTY)), '^---!').toBe('')
      expectSubscriptions(queue.claimsOf('b')).toBe([])
    }))

  it('is reported when it is used up', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('(abc)').source({ credit: 2 })
      const events: string[] = []
      source.events.subscribe(({ type }) => events.push(type))
      const subscription = source.subscribe()
      await frames(10)
      subscription.unsubscribe()
      expect(events).toContain('credit-limited')
    }))

  it('is not renewed by an exhaustMap that ignores deliveries', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const unsubscribe = '^----!'
      const results = '    ---a'
      const claimOfB = '   ^--------!'

      const queue = testQueue('(ab)')
      const source = queue.source({ credit: 2, graceMs: 4 })

      expectObservable(source.pipe(exhaustMap(acksAfter(3))), unsubscribe).toBe(results)
      expectSubscriptions(queue.claimsOf('b')).toBe(claimOfB)
    }))
})

describe('several subscriptions', () => {
  it('of one source are consumers that compete', () =>
    marbles(({ testQueue, expectObservable }) => {
      const source = testQueue('abcd|').source()
      const worker = (name: string) => pipe(source, mergeMap(takes(1), 1)).pipe(map((id) => name + id))
      const values = { a: '1a', b: '2b', c: '1c', d: '2d' }
      expectObservable(merge(worker('1'), worker('2'))).toBe('-abc(d|)', values)
    }))

  it('of a shared flow are one consumer', () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const arrivals = 'a|'
      const results = ' --(a|)'
      const claimOfA = '^-!'

      const queue = testQueue(arrivals)
      const shared = pipe(queue.source(), mergeMap(takes(2), 1)).pipe(share())

      expectObservable(shared).toBe(results)
      expectObservable(shared).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimOfA)
    }))

  it("get each other's released messages at once", () =>
    marbles(({ testQueue, expectObservable, expectSubscriptions }) => {
      const first = '     ^---!'
      const second = '    -^-----!'
      const results = '   ------a'
      const claimsOfA = ['^---!', '----^-!']

      const queue = testQueue('a')

      expectObservable(pipe(queue.source(), never), first).toBe('')
      expectObservable(pipe(queue.source(), mergeMap(takes(2), 1)), second).toBe(results)
      expectSubscriptions(queue.claimsOf('a')).toBe(claimsOfA)
    }))
})

describe('a source that ends', () => {
  it('is read again and again by repeat', () =>
    marbles(({ testQueue, expectObservable }) => {
      const arrivals = 'a---b'
      const results = ' -a---b--|'

      const source = testQueue(arrivals).source({ until: 'empty' })

      expectObservable(pipe(source, mergeMap(takes(1), 1), repeat({ count: 3, delay: 3 }))).toBe(results)
    }))

  it('is gathered by toArray', () =>
    marbles(({ testQueue, expectObservable }) => {
      const flow = pipe(testQueue('a-b|').source(), mergeMap(takes(1), 1), toArray())
      expectObservable(flow).toBe('---(x|)', { x: ['a', 'b'] })
    }))
})
