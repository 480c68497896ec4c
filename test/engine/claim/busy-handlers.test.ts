/** Handlers that block the event loop, or outlast their timeout. */
import { consume, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { REAL_CLOCK } from '../../../src/contract/runtime/clock.ts'
import { wait } from '../../support/pipelines.ts'
import { inVirtualTime } from '../../support/workflow/world.ts'

const never = () => new Promise<never>(() => {})

describe('a loop that computes for three leases', () => {
  /** Each round moves the clock by a second, and timers fire only in a turn of the event loop. */
  async function compute(afterRound) {
    let busyMs = 0
    const start = REAL_CLOCK.now()
    vi.spyOn(REAL_CLOCK, 'now').mockImplementation(() => start + busyMs)
    const timers = new Set<{ at: number; work: () => void }>()
    vi.spyOn(REAL_CLOCK, 'after').mockImplementation((ms, work) => {
      const timer = { at: busyMs + ms, work }
      timers.add(timer)
      return { stop: () => void timers.delete(timer) }
    })
    let turn = setImmediate(function fireTimers() {
      for (const timer of [...timers]) if (timer.at <= busyMs && timers.delete(timer)) timer.work()
      turn = setImmediate(fireTimers)
    })
    onTestFinished(() => clearImmediate(turn))
    const warnings: string[] = []
    const onWarning = ({ message }) => warnings.push(message)
    await using queue = new Queue('q', { backend: memoryBackend(), maxDeliveries: 1, onWarning })
    await queue.enqueue('a')
    const summary = await consume(queue.source({ until: 'empty' }), async (delivery) => {
      for (; busyMs < 90_000; busyMs += 1_000) await afterRound(delivery)
    })
    return { ...summary, warnings }
  }

  it.each([
    ['progress(value)', (delivery) => delivery.progress(1)],
    ['progress()', (delivery) => delivery.progress()],
    ['advance', (delivery) => delivery.advance(1)],
    ['log', (delivery) => delivery.log('row')],
  ])('keeps its lease if it awaits %s', async (_, report) => {
    expect(await compute(report)).toMatchObject({ acked: 1, lost: 0, warnings: [] })
  })

  it('otherwise learns the likely causes at the first lost lease', async () => {
    const warnings = [expect.stringMatching(/event loop.*pool.*await delivery\.progress\(\)/)]
    expect(await compute(() => {})).toMatchObject({ acked: 0, lost: 1, warnings })
  })
})

describe.each([
  ['ignores its signal causes one warning', never, 50, ['MILLRACE_GIVEN_UP']],
  ['ends within the grace causes no warning', () => wait(120), 50, []],
  ['has no grace causes no warning', never, 0, []],
])('a timed-out call that %s', (_, call, graceMs, expected) => {
  it('in a handler', () =>
    marbles(async ({ testQueue }) => {
      const codes: string[] = []
      const queue = testQueue('(ab)', undefined, { onWarning: ({ code }) => codes.push(code) })
      await consume(queue.source({ graceMs, until: 'idle' }), call, { timeoutMs: 100, onFailure() {} })
      expect(codes).toEqual(expected)
    }))

  it('in a step of a workflow', () =>
    inVirtualTime(async (world) => {
      const codes: string[] = []
      const flow = world.flow(undefined, { onWarning: ({ code }) => codes.push(code) })
      void flow.work((run) => run.do('call', call, { timeoutMs: 100 }), { ...world.quiet, graceMs })
      await flow.outcome((await flow.start(null)).id)
      expect(codes).toEqual(expected)
    }))
})
