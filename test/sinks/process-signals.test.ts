/** Which second signal comes from the user. `test/package/signals` sends real signals. */
import { EventEmitter } from 'node:events'
import { constants } from 'node:os'
import { beforeEach, expect, it, vi } from 'vitest'
import { ProcessSignals } from '../../src/sinks/shutdown/process-signals.js'
import { onFakeClock, pass } from '../support/fake-clock.js'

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

it('after the last worker, an echo leaves ten seconds for the clean-up, and the next Ctrl-C goes to Node', () =>
  onFakeClock(async () => {
    const signals = new ProcessSignals()
    await interrupt(1)
    signals.release()
    await interrupt(501)
    expect(emitter.eventNames()).toEqual([])
    await pass(9_498)
    expect(process.kill).not.toHaveBeenCalled()
    await pass(2)
    expect(process.kill).toHaveBeenCalledExactlyOnceWith(process.pid, 'SIGINT')
  }))
