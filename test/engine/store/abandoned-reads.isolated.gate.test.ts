/** In an outage the engine repeats each call. A read whose last caller has gone must not go on, or the process could not exit. */
import { consume, type Delivery, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { type FaultyBackend, faultyBackend } from 'millrace/testing'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import { describe, expect, it, vi } from 'vitest'
import { loadDiagnosis } from '../../../src/diagnose.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'

// The fake clock would not wait for this import.
await loadDiagnosis()

interface Setting {
  readonly backend: FaultyBackend
  readonly queue: Queue<string>
  readonly signal: AbortSignal
  /** From now on, calls of this verb get no answer. */
  readonly breakDown: (verb: Parameters<FaultyBackend['inject']>[0]['verb']) => void
}

const ignore = () => {}

/** Each caller waits for the store until its signal aborts. */
const CALLERS: Record<string, (setting: Setting) => Promise<unknown>> = {
  'a consumer that waits for the settings'({ queue, signal, breakDown }) {
    breakDown('settings')
    return consume(queue.source(), ignore, { signal })
  },
  'a consumer of a new group'({ backend, signal, breakDown }) {
    breakDown('settings')
    return consume(new Topic('news', { backend }).source({ group: 'mail' }), ignore, { signal })
  },
  'a consumer that asks whether the queue is idle'({ queue, signal, breakDown }) {
    breakDown('stats')
    return consume(queue.source({ until: 'idle' }), ignore, { signal })
  },
  'a receive'({ queue, signal, breakDown }) {
    breakDown('settings')
    return queue.receive({ signal })
  },
  'an enqueue that waits for the settings'({ queue, signal, breakDown }) {
    breakDown('settings')
    return queue.enqueue('a', { signal })
  },
  'a wait for an outcome'({ queue, signal, breakDown }) {
    breakDown('outcome')
    return queue.outcome('a', { signal })
  },
  'a look at an outcome'({ queue, signal, breakDown }) {
    breakDown('outcome')
    return queue.outcome('a', { signal, timeoutMs: 0 })
  },
  'a wait for the outcome of a run'({ backend, signal, breakDown }) {
    breakDown('read')
    return new Workflow('order', { backend }).outcome('a', { signal })
  },
  'a diagnosis'({ queue, signal, breakDown }) {
    breakDown('stats')
    return queue.diagnose({ signal })
  },
  'a handler whose failure reads the settings again': (setting) =>
    handle(setting, async () => {
      await pass(5_900)
      setting.breakDown('settings')
      throw new Error('failed')
    }),
  'a handler that forwards to a queue without settings': (setting) =>
    handle(setting, (delivery) => {
      setting.breakDown('settings')
      return delivery.forward(new Queue<string>('next', { backend: setting.backend }), 'b')
    }),
  'a handler that extends its lease': (setting) =>
    handle(setting, (delivery) => {
      setting.breakDown('renew')
      return delivery.extend(60_000)
    }),
  async 'an activation of a run'({ backend, signal, breakDown }) {
    const [workflow, task] = [new Workflow<string>('order', { backend }), new Task<string>('mail', { backend })]
    await workflow.start('a')
    await workflow.status('a')
    const options = { signal, graceMs: 0 }
    const mailing = task.work(() => breakDown('read'), options)
    return Promise.all([mailing, workflow.work((run, input) => run.map('mail', task, [input, input]), options)])
  },
  async 'the sweep behind a run'({ backend, signal, breakDown }) {
    const workflow = new Workflow<string>('order', { backend })
    await workflow.start('a')
    breakDown('cancel')
    return workflow.work((run) => run.sleep('pause', 10), { signal, graceMs: 0 })
  },
  async 'the timer of a schedule'({ backend, queue, signal, breakDown }) {
    const schedules = new Schedules('shop', { backend })
    await schedules.set('report', queue, 'a', { everyMs: 60_000 })
    breakDown('read')
    return schedules.work({ signal, graceMs: 0 })
  },
}

async function handle({ queue, signal }: Setting, handler: (delivery: Delivery<string>) => unknown) {
  await queue.enqueue('a')
  return consume(queue.source({ graceMs: 0 }), handler, { signal })
}

describe.each(['fail-request', 'drop-request'] as const)('while calls meet the fault %s', (kind) => {
  function setUp() {
    const backend = faultyBackend(memoryBackend())
    const faults: ReturnType<FaultyBackend['inject']>[] = []
    const breakDown: Setting['breakDown'] = (verb) => void faults.push(backend.inject({ verb, kind, times: 1_000 }))
    const abort = new AbortController()
    return { backend, queue: new Queue<string>('jobs', { backend }), signal: abort.signal, breakDown, abort, faults }
  }

  it.each(Object.entries(CALLERS))('an abort of %s leaves no timer', (_, call) =>
    onFakeClock(async () => {
      const setting = setUp()
      const calling = call(setting).catch(({ name }) => expect(name).toBe('AbortError'))
      await pass(6_000)
      expect(vi.getTimerCount()).toBeGreaterThan(0)

      setting.abort.abort()
      await calling
      await pass(0)
      expect(vi.getTimerCount()).toBe(0)
    }),
  )

  it.each([
    ['stays', 0],
    ['comes in the turn of the abort', 1_000],
  ])('a caller that %s still gets the settings', (_, afterMs) =>
    onFakeClock(async () => {
      const { queue, signal, breakDown, abort, faults } = setUp()
      breakDown('settings')
      const leaving = queue.receive({ signal }).catch(ignore)
      const early = afterMs === 0 ? queue.enqueue('a') : undefined
      await pass(1_000)
      abort.abort()
      const staying = early ?? queue.enqueue('a')
      faults[0]?.remove()

      expect(await staying).toMatchObject({ status: 'enqueued' })
      await leaving
    }),
  )
})
