/** A guess from the README, or from another library, gets a message that names the cure. */
import { deadLetter, handle, merge, mergeMap, Queue, retryInPlace, retryLater, runWorker, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import pg from 'pg'
import * as rx from 'rxjs'
import { TestScheduler } from 'rxjs/testing'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { programOf } from '../../support/examples/recipes/excerpt.ts'

const backend = memoryBackend()
const queue = new Queue('jobs', { backend })
afterAll(() => backend.close())

const CALLS = {
  'new Queue': (options) => new Queue('jobs', { backend, ...options }),
  configure: (options) => queue.configure(options),
  enqueue: (options) => queue.enqueue('a', options),
  source: (options) => queue.source(options),
  runWorker: (options) => queue.runWorker(String, options),
  mergeMap: (options) => mergeMap(String, { concurrency: 1, ...options }),
  'the function runWorker': (options) => runWorker(rx.EMPTY, options),
  merge: (options) => merge([queue.source()], options),
  stats: (options) => queue.stats(options),
  retryLater,
  retryInPlace,
}

it.each([
  ['new Queue', 'maxAttempts', 'Did you mean maxDeliveries?'],
  ['new Queue', 'connection', 'Did you mean backend?'],
  ['new Queue', 'deadLetterQueue', 'Put deadLetter({ to }) before the handler'],
  ['new Queue', 'concurrency', 'Write mergeMap(handler, concurrency)'],
  ['configure', 'aging', 'Did you mean ageing?'],
  ['configure', 'retryLimit', 'Did you mean maxDeliveries?'],
  ['enqueue', 'delay', 'Did you mean delayMs, in milliseconds?'],
  ['enqueue', 'delaySeconds', 'Did you mean delayMs, in milliseconds?'],
  ['enqueue', 'ttl_ms', 'Did you mean ttlMs, in milliseconds?'],
  ['enqueue', 'replace', 'Did you mean ifExists?'],
  ['enqueue', 'transaction', 'To join a transaction, call a method such as enqueueWithin or cancelWithin'],
  ['enqueue', 'startAfter', 'Did you mean delayMs, in milliseconds?'],
  ['enqueue', 'run_at', 'Did you mean runAt?'],
  ['enqueue', 'jobId', 'Did you mean id?'],
  ['enqueue', 'attempts', "Set the queue's maxDeliveries"],
  ['enqueue', 'debounce', "Pass { id, ifExists: 'again', delayMs } to enqueue"],
  ['the function runWorker', 'storeResult', 'Write mergeMap(handler, { concurrency, storeResult })'],
  ['merge', 'strategy', 'To prefer a source, write merge([[source, { priority }], other])'],
  ['stats', 'key', 'Pass a key to enqueue. peekPage({ state, key }) lists and counts its messages'],
  ['stats', 'tenant', 'Pass a key to enqueue'],
  ['enqueue', 'colour', 'The options are id, '],
  ['source', 'visibilityTimeoutMs', 'Did you mean leaseMs, in milliseconds?'],
  ['runWorker', 'backoff', 'Did you mean retry?'],
  ['runWorker', 'maxDeliveries', "Set the queue's maxDeliveries"],
  ['mergeMap', 'timeout', 'Did you mean timeoutMs, in milliseconds?'],
  ['retryLater', 'maxAttempts', 'Did you mean attempts?'],
  ['retryInPlace', 'attempts', 'Did you mean times?'],
])('%s with the option %s says: %s', async (call, option, cure) => {
  await expect(async () => CALLS[call]({ [option]: 3 })).rejects.toThrow(`${option} (3). ${cure}`)
})

it.each([Queue, Topic, Workflow])('a $name without options asks for a backend', (Class) => {
  expect(() => new Class('jobs')).toThrow(/\.backend must be/)
})

it('a backend or a queue in the place of the options shows the object', () => {
  expect(() => new Queue('jobs', backend)).toThrow('{ backend }')
  expect(() => deadLetter(queue)).toThrow('{ to: queue }')
})

it('enqueueMany names enqueueAll', () => {
  expect(() => queue.enqueueMany(['a'])).toThrow('Call enqueueAll(')
})

it.each([
  ['queue.result', () => queue.result('a'), 'outcome(id)'],
  ['topic.subscribe', () => new Topic('news', { backend }).subscribe('mail'), 'group(name)'],
])('%s names its cure', (_, call, cure) => {
  expect(call).toThrow(cure)
})

it('a transaction as the result of an ack names ackWithin, and no codec that would ack outside it', async () => {
  const jobs = new Queue('transaction', { backend })
  await jobs.enqueue('a')
  const job = await jobs.receive()
  await expect(job.ack({ tx: new pg.Client() })).rejects.toThrow(/survive a JSON round trip\. To join .* ackWithin/)
  await job.release()
})

it('delivery.maxDeliveries names isLastAttempt', async () => {
  const jobs = new Queue('last', { backend })
  await jobs.enqueue('a')
  const job = await jobs.receive()
  expect(() => job.maxDeliveries).toThrow('delivery.isLastAttempt')
  expect({ ...job }).not.toHaveProperty('maxDeliveries')
  await job.ack()
})

it('a loop over a queue names its source', async () => {
  await expect(async () => {
    for await (const job of queue) await job.ack()
  }).rejects.toThrow('.source()')
})

it('a release with a delay names requeue, and keeps the claim', async () => {
  const jobs = new Queue('delays', { backend })
  await jobs.enqueue('a')
  const job = await jobs.receive()
  await expect(job.release({ delayMs: 100 })).rejects.toThrow('requeue({ delayMs, countAttempt: false })')
  expect(job.settled).toBe(false)
  await Promise.reject(Object.assign(new Error('later'), { delayMs: 100 })).catch(job.release)
  expect(await jobs.stats()).toMatchObject({ ready: 1 })
})

describe('in the TestScheduler of RxJS', () => {
  function notificationsOf(makeFlow) {
    const seen: unknown[] = []
    new TestScheduler((actual) => void seen.push(...actual.map(({ notification }) => notification))).run(
      ({ cold, expectObservable }) => expectObservable(makeFlow(cold('a|'))).toBe(''),
    )
    return seen
  }

  it.each([
    ['a source', () => queue.source()],
    ['a worker', () => queue.source().pipe(rx.tap(), mergeMap(String, 1))],
    ['an operator', (values) => values.pipe(rx.map(String), mergeMap(String, 2))],
  ])('%s fails, and names marbles', (_, makeFlow) => {
    const error = { name: 'PipelineError', message: expect.stringContaining('marbles() of millrace/testing') }
    expect(notificationsOf(makeFlow)).toMatchObject([{ kind: 'E', error }])
  })

  it('handle alone is not refused', () => {
    const seen = notificationsOf((values) => values.pipe(rx.mergeMap(handle(rx.of))))
    expect(seen.filter(({ kind }) => kind === 'E')).toEqual([])
  })
})

it('no other virtual time counts as that scheduler', async () => {
  await marbles(({ cold, expectObservable }) => expectObservable(cold('a|').pipe(mergeMap(String, 1))).toBe('a|'))
  onTestFinished(() => void vi.useRealTimers())
  await programOf({ page: 'manual/testing', from: 'vi.useFakeTimers' })({ vi, expect, memoryBackend })
})
