/**
 * Which second signal comes from the user, and when a late worker stops. `test/project/package/signals` sends real signals.
 *
 * This file runs alone, because a process remembers its signal, and would stop the workers of the next file.
 */
import { EventEmitter } from 'node:events'
import { constants } from 'node:os'
import { identity, take, takeUntil, tap, timer } from 'rxjs'
import { beforeEach, expect, it, vi } from 'vitest'
import { mergeMap, Queue, runWorker } from '../../src/index.ts'
import { ProcessSignals } from '../../src/sinks/shutdown/process-signals.ts'
import { memoryBackend } from '../../src/sources/memory/index.ts'
import { onFakeClock, pass, stopwatch } from '../support/fake-clock.ts'

/** Takes the listeners of signals, so that the test runner hears none. */
let emitter: EventEmitter

beforeEach(() => {
  emitter = new EventEmitter()
  const spies = ['on', 'off', 'listeners', 'listenerCount'].map((method) => {
    const real = process[method].bind(process)
    const route = (name, ...rest) => (name in constants.signals ? emitter[method](name, ...rest) : real(name, ...rest))
    return vi.spyOn(process, method).mockImplementation(route)
  })
  spies.push(vi.spyOn(process, 'kill').mockReturnValue(true))
  return () => spies.map((spy) => spy.mockRestore())
})

async function interrupt(thenMs = 1_000): Promise<void> {
  emitter.emit('SIGINT', 'SIGINT', constants.signals.SIGINT)
  await pass(thenMs)
}

it.each(['on', 'once', 'prependOnceListener'])(
  "beside a listener of process.%s, the user's second signal kills all",
  (add) =>
    onFakeClock(async () => {
      const all = [new ProcessSignals(), new ProcessSignals()]
      emitter[add]('SIGINT', () => {})
      await interrupt()
      await interrupt()
      expect(all.map(({ killSignal }) => killSignal.aborted)).toEqual([true, true])
    }),
)

it.each([100, 1_000])('a framework that resends after %i ms kills nothing, and the user still can', (cleanUpMs) =>
  onFakeClock(async () => {
    const { killSignal } = new ProcessSignals()
    const framework = () => {}
    emitter.on('SIGINT', framework)
    await interrupt(cleanUpMs)
    emitter.off('SIGINT', framework)
    await interrupt()
    expect(killSignal.aborted).toBe(false)
    await interrupt()
    expect(killSignal.aborted).toBe(true)
  }),
)

it('a worker that starts after the signal gets a short time if its program may end it, and otherwise none', () =>
  onFakeClock(async () => {
    const backend = memoryBackend()
    const work = async (name: string, operator, options = {}) => {
      const queue = new Queue(name, { backend, onWarning: () => {} })
      await queue.enqueue('job')
      const elapsed = stopwatch()
      const flow = queue.source().pipe(mergeMap(() => pass(100), 1))
      const { acked } = await runWorker(flow.pipe(operator), options)
      return `${name}: ${acked} in ${Math.round(elapsed())} ms`
    }
    await Promise.all([work('first', identity), pass(200).then(() => interrupt(1_500))])
    const kill = new AbortController()
    void pass(300).then(() => kill.abort())
    const ends = await Promise.all([
      work('endless', identity),
      work('take', take(1)),
      work('takeUntil', takeUntil(timer(200))),
      work('killSignal', identity, { killSignal: kill.signal }),
      work('tap', tap(vi.fn())),
    ])
    expect(ends).toEqual([
      'endless: 0 in 0 ms',
      'take: 1 in 100 ms',
      'takeUntil: 1 in 200 ms',
      'killSignal: 1 in 300 ms',
      'tap: 1 in 2000 ms',
    ])
  }))

/** Its own signal keeps the worker from counting as late after an earlier test. */
function idleWorker(): Promise<unknown> {
  const queue = new Queue('idle', { backend: memoryBackend(), onWarning: () => {} })
  return queue.runWorker(() => {}, { signal: new AbortController().signal })
}

it.each([
  ['a Ctrl-C', ['SIGINT', constants.signals.SIGINT], 500],
  ['SIGTERM', ['SIGTERM', constants.signals.SIGTERM], 0],
  ["a test's process.emit", ['SIGINT'], 0],
])('after %s, each worker returns when no echo can come, and process.kill stays as it is', (_, signal, ms) =>
  onFakeClock(async () => {
    const { kill } = process
    const workers = [idleWorker(), idleWorker()]
    await pass(10)
    const elapsed = stopwatch()
    emitter.emit(signal[0], ...signal)
    await Promise.race(workers)
    expect(process.kill).toBe(kill)
    expect(Math.round(elapsed())).toBe(ms)
    if (ms === 0) await Promise.all(workers)
    expect(emitter.eventNames()).toEqual([])
  }),
)

it('an echo does not end a long clean-up', () =>
  onFakeClock(async () => {
    const worker = idleWorker()
    await interrupt(100)
    expect(emitter.eventNames()).toEqual(['SIGINT'])
    await Promise.all([worker, interrupt(60_000)])
    expect(process.kill).not.toHaveBeenCalled()
  }))

it.each([
  ['on', 'before', 500],
  ['once', 'before', 10_500],
  ['once', 'after', 10_500],
])('a listener of process.%s, added %s the worker, can exit by a signal without waiting for it', (add, when, ms) =>
  onFakeClock(async () => {
    const listener = () => {}
    if (when === 'before') emitter[add]('SIGINT', listener)
    const worker = idleWorker()
    if (when === 'after') emitter[add]('SIGINT', listener)
    await interrupt(100)
    emitter.off('SIGINT', listener)
    await Promise.all([worker, interrupt(ms - 101)])
    expect(process.kill).not.toHaveBeenCalled()
    await pass(3)
    expect(process.kill).toHaveBeenCalledExactlyOnceWith(process.pid, 'SIGINT')
  }),
)
