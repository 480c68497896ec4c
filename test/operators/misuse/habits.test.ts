/** A habit from RxJS or abort-controller-x works, or its first message names the cure. */
import * as millrace from 'millrace'
import { consume, handle, merge, mergeMap, pipe, Queue, run, runWorker, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { wait } from '../../support/pipelines.ts'

const work = () => wait(10)
const saying = (text: RegExp) => [{ message: expect.stringMatching(text) }]

/** The warnings of a program on the messages a, b and c. */
async function warningsOf(program) {
  const warnings: millrace.MillraceWarning[] = []
  await marbles(async ({ testQueue }) => {
    await program(testQueue('(abc)', undefined, { onWarning: (warning) => warnings.push(warning) }))
    await wait(15_000)
  })
  return warnings
}

function subscribeFor(ms: number, flow) {
  const subscription = flow.subscribe()
  return wait(ms).then(() => subscription.unsubscribe())
}

describe('a subscription that ends', () => {
  it.each([
    ['firstValueFrom', (source) => rx.firstValueFrom(source)],
    ['firstValueFrom of the payload', (source) => rx.firstValueFrom(source.pipe(rx.map(({ payload }) => payload)))],
    ['take(1)', (source) => rx.lastValueFrom(source.pipe(rx.take(1)))],
    ['first', (source) => source.pipe(rx.first()).subscribe()],
  ])('by %s names receive, if the delivery stays unsettled', async (_, read) => {
    expect(await warningsOf((queue) => read(queue.source()))).toMatchObject(saying(/"a".*queue\.receive\(\)/))
  })

  it('by an error names handle, if a program that acks by hand has counted no attempt', async () => {
    const byHand = rx.mergeMap(async (each) => (each.id === 'c' ? Promise.reject(new Error('bad')) : each.ack()))
    const program = (queue) => subscribeFor(35_000, queue.source({ credit: 4 }).pipe(byHand, rx.retry()))
    expect(await warningsOf(program)).toMatchObject(saying(/"c".*handle\(work\)/))
  })

  it.each([
    [
      'an ack within the grace',
      (queue) => rx.firstValueFrom(queue.source()).then(({ ack }) => work().then(() => ack())),
    ],
    ['a release by hand', (queue) => rx.firstValueFrom(queue.source()).then(({ release }) => release())],
    ['autoAck', (queue) => rx.firstValueFrom(queue.source({ autoAck: true }))],
    ['the first result', (queue) => rx.firstValueFrom(queue.source().pipe(rx.concatMap(handle(work))))],
    ['take before a handler', (queue) => run(queue.source().pipe(rx.take(2), mergeMap(work, 1)))],
    [
      'takeWhile',
      (queue) =>
        run(
          queue.source().pipe(
            rx.takeWhile(({ id }) => id < 'a'),
            mergeMap(work, 1),
          ),
        ),
    ],
    ['deliveries in a buffer', (queue) => subscribeFor(5, queue.source({ credit: 3 }).pipe(rx.bufferTime(50)))],
    [
      'acks by hand, and an unsubscribe in the observer',
      (queue) => {
        const subscription = queue
          .source({ credit: 1 })
          .subscribe((each) => (each.id === 'c' ? subscription.unsubscribe() : each.ack()))
      },
    ],
    [
      'an error after a requeue by hand',
      (queue) => {
        const giveUp = rx.concatMap((each) => each.requeue().then(() => Promise.reject(new Error('fatal'))))
        return rx.lastValueFrom(queue.source({ credit: 3 }).pipe(giveUp)).catch(() => {})
      },
    ],
  ])('causes no warning with %s', async (_, program) => {
    expect(await warningsOf(program)).toEqual([])
  })
})

it('an operator that waits for a second delivery gets a warning that names the page on RxJS', async () => {
  const program = (queue) => subscribeFor(45_000, queue.source().pipe(rx.take(2), rx.buffer(rx.NEVER)))
  expect(await warningsOf(program)).toMatchObject(saying(/docs\/manual\/rxjs\.md/))
})

describe('the warning of a typo shows its frames', () => {
  const typo = ({ paylod }) => paylod.id
  const policy = millrace.deadLetter({ when: typo })
  it.each([
    ['in a handler', (source) => consume(source, typo)],
    ['under runWorker', (source) => runWorker(source.pipe(mergeMap(typo, 1)), { handleSignals: false })],
    ['in a policy', (source) => consume(source.pipe(policy), () => Promise.reject(new Error('no')))],
  ])('%s', async (_, start) => {
    const [first] = await warningsOf((queue) => start(queue.source({ until: 'empty' })))
    expect(first.detail).toMatch(/^ {4}at .*typo .*habits\.test\.ts:\d+/)
  })

  it('without control characters and passwords', async () => {
    const error = Object.assign(new TypeError('no'), { stack: 'no\n    at \x1b[2J (https://u:secret@host/a.js:1:1)' })
    const [first] = await warningsOf((queue) => consume(queue.source({ until: 'empty' }), () => Promise.reject(error)))
    expect(first.detail).toBe('    at \\u001b[2J (https://u:PASSWORD@host/a.js:1:1)')
  })
})

describe.each([
  ['pipe', (value) => pipe(value, mergeMap(work, 1))],
  ['an operator', (value) => mergeMap(work, 1)(value)],
  ['merge', (value) => merge([value])],
  ['run', run],
  ['runWorker', runWorker],
  ['drain', millrace.drain],
  ['collect', millrace.collect],
  ['consume', (value) => consume(value, work)],
  ['toReadable', millrace.toReadable],
])('%s names the cure', (_, call) => {
  it.each([
    ['a queue', (queue) => queue, '.source()'],
    ['the pipe of RxJS', (queue) => rx.pipe(queue.source(), mergeMap(work, 1)), 'pipe from millrace'],
  ])('for %s', (_, valueOn, cure) =>
    marbles(({ testQueue }) => expect(async () => call(valueOn(testQueue('')))).rejects.toThrow(cure)),
  )
})

it.each(['run', 'runWorker', 'consume', 'drain', 'collect'])('%s shows where a signal belongs', (sink) =>
  marbles(({ testQueue }) =>
    expect(Reflect.get(millrace, sink)(AbortSignal.abort(), testQueue(''), work)).rejects.toThrow('{ signal })'),
  ),
)

it('the first warning for the filter of RxJS names that of Millrace', async () => {
  const onlyA = rx.filter(({ id }) => id === 'a')
  const ackLater = rx.tap(({ ack }) => work().then(() => ack()))
  const [first] = await warningsOf((queue) => subscribeFor(100, queue.source().pipe(onlyA, ackLater)))
  expect(first.message).toContain('filter from millrace')
})

it('a close under a running worker says to stop the worker first', async () => {
  const backend = memoryBackend()
  const working = new Queue('q', { backend }).runWorker(work, { handleSignals: false })
  await Promise.all([expect(working).rejects.toThrow('stop the worker first'), backend.close()])
})

describe('a signal in the place of the options', () => {
  it.each(['take', 'receive'])('cancels a waiting %s, which consumes nothing', (method) =>
    marbles(async ({ testQueue }) => {
      const [queue, stop] = [testQueue('-----a'), new AbortController()]
      void wait(2).then(() => stop.abort())
      await expect(queue[method](stop.signal)).rejects.toMatchObject({ name: 'AbortError' })
      await wait(10)
      expect(await queue.size()).toBe(1)
    }),
  )

  const signal = AbortSignal.abort()
  const first = (values) => values[Symbol.asyncIterator]().next()
  const CALLS = {
    tryTake: ({ queue }) => queue.tryTake(signal),
    tryReceive: ({ queue }) => queue.tryReceive(signal),
    enqueue: ({ queue }) => queue.enqueue('b', signal),
    enqueueAll: ({ queue }) => queue.enqueueAll([{ payload: 'b' }], signal),
    source: ({ queue }) => first(queue.source(signal)),
    outcome: ({ queue }) => queue.outcome('a', signal),
    request: ({ queue }) => queue.request('b', signal),
    diagnose: ({ queue }) => queue.diagnose(signal),
    merge: ({ queue }) => first(merge([queue.source()], signal)),
    'topic.publish': ({ topic }) => topic.publish('b', signal),
    toReadable: ({ queue }) => first(millrace.toReadable(queue.source(), signal)),
    'workflow.outcome': ({ flow }) => flow.outcome('r', signal),
    'workflow.watch': ({ flow }) => first(flow.watch('r', signal)),
  }
  it.each(Object.entries(CALLS))('cancels %s', (_, call) =>
    marbles(async ({ scheduler }) => {
      const backend = memoryBackend({ scheduler })
      const [queue, topic, flow] = [Queue, Topic, Workflow].map((Class) => new Class('q', { backend }))
      await Promise.all([queue.enqueue('a', { id: 'a' }), flow.start(null, { id: 'r' })])
      await expect(call({ queue, topic, flow })).rejects.toMatchObject({ name: 'AbortError' })
      expect(await queue.size()).toBe(1)
      await backend.close()
    }),
  )

  it.each(['purge', 'pause', 'close'])('is refused by %s, which cannot be cancelled', async (call) => {
    await using queue = new Queue('q', { backend: memoryBackend() })
    await queue.enqueue('a')
    await expect(queue[call](signal)).rejects.toThrow(new RegExp(`^${call} takes no signal.*abortable`))
    expect(await queue.tryTake()).toBe('a')
  })

  it.each([
    ['run', (queue, signal) => run(queue.source().pipe(mergeMap(work, 1)), signal)],
    ['runWorker', (queue, signal) => runWorker(queue.source().pipe(mergeMap(work, 1)), signal)],
    ['collect', (queue, signal) => millrace.collect(queue.source().pipe(mergeMap(work, 1)), signal)],
    ['consume', (queue, signal) => consume(queue.source(), work, signal)],
    ['queue.work', (queue, signal) => queue.work(work, signal)],
    ['queue.runWorker', (queue, signal) => queue.runWorker(work, signal)],
  ])('stops %s', (_, start) =>
    marbles(async ({ testQueue }) => {
      const [queue, stop] = [testQueue('-----a'), new AbortController()]
      void start(queue, stop.signal)
      await wait(2).then(() => stop.abort())
      await wait(50)
      expect(await queue.size()).toBe(1)
    }),
  )
})
