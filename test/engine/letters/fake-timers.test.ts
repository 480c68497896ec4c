/** A user's test may freeze the clock, and await a forward without advancing its fake timers. */
import { deadLetter, flatMapPayload, mergeMap, NonRetryableError, pipe, Queue, run, toQueue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { upTo } from '../../support/pipelines.ts'
import { backendOn, freshPath } from '../../support/sources/sqlite/rig.ts'

function open(name: string, backend = memoryBackend(), options = {}) {
  const queue = new Queue(name, { backend, onWarning() {}, ...options })
  onTestFinished(async () => void (await queue.close({ graceMs: 0 })))
  return queue
}

const payloadsOf = async (queue) => (await Array.fromAsync(queue.peek())).map(({ payload }) => payload)
const reject = () => Promise.reject(new NonRetryableError('bad input'))

describe.each([
  ['memory', () => memoryBackend()],
  ['SQLite', () => backendOn(freshPath())],
])('under fake timers that never advance, from %s', (_, backendOf) => {
  beforeEach(() => void vi.useFakeTimers({ toNotFake: ['queueMicrotask', 'nextTick'] }))
  afterEach(() => void vi.useRealTimers())

  it.each([
    ['after ifExists: again', {}],
    ['in a queue that keeps no outcomes', { retention: { outcomesMs: 0 } }],
  ])('each message that reuses an id is forwarded to another backend, %s', async (_, options) => {
    const [from, to] = [open('from', backendOf(), options), open('to')]
    for (const number of upTo(5)) {
      await from.enqueue(number, { id: 'x', ifExists: 'again' })
      await (await from.receive()).forward(to, number)
    }
    expect(await payloadsOf(to)).toEqual(upTo(5))
  })

  it('a repeated forward of a message with a reused id is stored once', async () => {
    const backend = faultyBackend(backendOf())
    const [from, to] = [open('from', backend), open('to')]
    for (const number of upTo(3)) {
      await from.enqueue(number, { id: 'x', ifExists: 'again' })
      const first = await from.receive()
      backend.inject({ verb: 'settle', kind: 'fail-request', error: new Error('no') })
      await expect(first.forward(to, number)).rejects.toThrow('no')
      await first.release()
      await (await from.receive()).forward(to, number)
    }
    expect(await payloadsOf(to)).toEqual(upTo(3))
  })

  it('a split stores its rows in a queue, for each message that reuses an id', async () => {
    const backend = backendOf()
    const [files, rows] = [open('files', backend), open('rows', backend)]
    for (const _ of upTo(2)) {
      await files.enqueue(3, { id: 'x', ifExists: 'again' })
      await toQueue(pipe(files.source({ until: 'empty' }), flatMapPayload(upTo)), rows)
    }
    expect(await payloadsOf(rows)).toEqual([0, 1, 2, 0, 1, 2])
  })

  it('a split sets a bad row aside', async () => {
    const backend = backendOf()
    const [files, rejects] = [open('files', backend), open('rejects', backend)]
    await files.enqueue(3)
    const save = ({ payload }) => payload === 1 && reject()
    const split = flatMapPayload(upTo, { resumable: true, setAside: { to: rejects } })
    await run(pipe(files.source({ until: 'empty' }), split, mergeMap(save, 1)))
    expect(await payloadsOf(rejects)).toEqual([1])
  })

  it('a dead letter moves to another backend, returns, and moves again', async () => {
    const [jobs, failed] = [open('jobs', backendOf()), open('failed')]
    const fail = () => run(pipe(jobs.source({ until: 'empty' }), deadLetter({ to: failed }), mergeMap(reject, 1)))
    await jobs.enqueue('a', { id: 'x' })
    await fail()
    await (await failed.receive()).forward(jobs, 'a', { id: 'x' })
    await fail()
    await jobs.deadLetters.requeueAll({ from: failed })
    await fail()
    expect(await payloadsOf(failed)).toEqual(['a'])
  })
})

it('in a marble test, each message that reuses an id within one frame is forwarded, without a wait', () =>
  marbles(async ({ scheduler }) => {
    const [from, to] = [open('from', memoryBackend({ scheduler })), open('to', memoryBackend({ scheduler }))]
    for (const number of upTo(5)) {
      await from.enqueue(number, { id: 'x', ifExists: 'again' })
      await (await from.receive()).forward(to, number)
    }
    expect(await payloadsOf(to)).toEqual(upTo(5))
    expect(scheduler.now()).toBe(0)
    await Promise.all([from.close(), to.close()])
  }))
