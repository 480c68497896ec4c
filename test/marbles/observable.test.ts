/** A flow offers all that an Observable does. */
import { type Flow, mergeMap, pipe, type QueueSource } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { frames, takes } from '../support/marbles/handlers.ts'

describe('a flow', () => {
  it('calls the second and third argument of subscribe', () =>
    marbles(async ({ testQueue }) => {
      const story: string[] = []
      const source = testQueue('a|').source({ autoAck: true })
      const listen = () =>
        source.subscribe(
          ({ id }) => story.push(id),
          ({ name }) => story.push(name),
          () => story.push('complete'),
        )
      listen()
      await frames(5)
      listen()
      expect(story).toEqual(['a', 'complete', 'ClosedError'])
    }))

  it('settles toPromise and forEach, and can be lifted', () =>
    marbles(async ({ testQueue }) => {
      const flowOf = () => pipe(testQueue('ab|').source(), mergeMap(takes(1), 1))
      const ids: string[] = []
      await flowOf().forEach((id) => void ids.push(id))
      expect(ids).toEqual(['a', 'b'])
      expect(await flowOf().toPromise()).toBe('b')
      expect(await flowOf().lift().toPromise()).toBe('b')
    }))

  it('has events that operators and promises can read', () =>
    marbles(async ({ testQueue }) => {
      const source = testQueue('a|').source({ autoAck: true })
      const first = source.events.pipe(rx.take(1)).toPromise()
      const failed = source.events.forEach(() => void JSON.parse('')).catch(({ name }) => name)
      source.subscribe()
      expect(await Promise.all([first, failed])).toEqual([{ type: 'claimed', count: 1 }, 'SyntaxError'])
    }))

  it('stays iterable behind its own pipe', () =>
    marbles(async ({ testQueue }) => {
      const upper = rx.map((id: string) => id.toUpperCase())
      const flow = testQueue('ab|')
        .source()
        .pipe(mergeMap(takes(1), 1), upper)
      const results: string[] = []
      for await (const result of flow) results.push(result)
      expect(results).toEqual(['A', 'B'])
    }))

  it('can be published and connected', () =>
    marbles(({ testQueue, expectObservable }) => {
      const published = testQueue('-a|')
        .source()
        .pipe(mergeMap(takes(1), 1), rx.publish())
      expectObservable(published).toBe('--(a|)')
      ;(published as unknown as rx.ConnectableObservable<string>).connect()
    }))
})

describe('a stopped source', () => {
  /** Ends a loop of subscriptions, so that the test fails and does not freeze. */
  const fuse = <T>(source: rx.Observable<T>) => {
    let count = 0
    return rx.defer(() => (count++ < 150 ? source : rx.NEVER))
  }
  const work = mergeMap(takes(1), 1)

  it.each<[string, (source: QueueSource<string>) => Flow<unknown>]>([
    ['repeat and retry', (source) => pipe(source, fuse, rx.repeat(), rx.retry())],
    ['retry and repeat', (source) => pipe(source, fuse, rx.retry(), rx.repeat())],
    ['both with delays', (source) => pipe(source, fuse, rx.repeat({ delay: 5 }), rx.retry({ delay: 5 }))],
    ['both behind a handler', (source) => pipe(source, work, fuse, rx.repeat(), rx.retry())],
    ['both behind tap and a handler', (source) => pipe(source, rx.tap(rx.noop), work, fuse, rx.repeat(), rx.retry())],
    ['both before a handler', (source) => pipe(source, fuse, rx.repeat(), rx.retry(), work)],
  ])('ends a flow with %s, and no stream beside it', (_, flowOf) =>
    marbles(async ({ testQueue, expectObservable, cold }) => {
      const source = testQueue('').source()
      expectObservable(rx.merge(flowOf(source), cold('99ms x|'))).toBe('99ms x|')
      await frames(1)
      await source.stop()
    }),
  )

  it('leaves the processor alone where share hides repeat and retry', () =>
    marbles(async ({ testQueue }) => {
      let subscriptions = 0
      const source = testQueue('').source()
      const count = rx.tap({ subscribe: () => subscriptions++ })
      const repeating = pipe(source, count, fuse, rx.share(), rx.repeat(), rx.retry()).subscribe()
      await source.stop()
      await frames(5_000)
      expect(subscriptions).toBeLessThan(120)
      repeating.unsubscribe()
    }))
})
