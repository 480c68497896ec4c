/** Schedules that no worker sends. These tests play on a fake clock, because in a marble test no worker shows its presence. */
import { Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { onDriver } from '../../../src/diagnosis/open.ts'
import { metricsOf } from '../../../src/http/dashboard/monitor/metrics.ts'
import { Monitor } from '../../../src/http/dashboard/monitor/monitor.ts'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { counted, range, viewOf } from '../../support/workflow/world.ts'
import { DAY, MINUTE } from './world.ts'

aroundEach(onFakeClock)

const YEARLY = { everyMs: 365 * DAY }

/** One process of a service. After `kill`, none of its calls reaches the store. */
function processOn(store, warnings: string[] = []) {
  let isDead = false
  const backend = viewOf(store, (_, call) => (isDead ? new Promise(() => {}) : call()))
  const options = { backend, onWarning: ({ code }) => void warnings.push(code) }
  const [schedules, reports] = [new Schedules('shop', options), new Queue('reports', options)]
  const stopping = new AbortController()
  const service = { signal: stopping.signal, handleSignals: false }
  const workers: Promise<unknown>[] = []
  return {
    ...{ options, service, schedules, reports, warnings },
    send: () => void workers.push(schedules.runWorker(service)),
    handle: () => void workers.push(reports.runWorker(() => {}, service)),
    kill() {
      isDead = true
    },
    async stop() {
      stopping.abort()
      await Promise.all(workers)
    },
  }
}

async function lacksWorker(backend) {
  await using schedules = new Schedules('shop', { backend })
  return (await schedules.list()).some(({ hasNoWorker }) => hasNoWorker)
}

describe('a healthy service gets no warning and no finding', () => {
  it.each([
    ['whose new process starts before the old one stops', -5_000],
    ['that is down for ten seconds in each deploy', 10_000],
  ])('%s, with a deploy each minute for an hour', async (_, gapMs) => {
    const [backend, warnings] = [memoryBackend(), []]
    const monitor = new Monitor(backend)
    const deploy = async () => {
      const next = processOn(backend, warnings)
      await next.schedules.set('yearly', next.reports, 1, YEARLY)
      await next.schedules.set('often', next.reports, 1, { everyMs: 20_000 })
      next.send()
      next.handle()
      await pass(MINUTE - gapMs)
      await next.stop()
    }
    const findings: string[] = []
    for (const _ of range(60)) {
      void deploy()
      for (const _ of range(12))
        await pass(5_000).then(async () => (await lacksWorker(backend)) && findings.push('list'))
      findings.push(...((await metricsOf(monitor)).text.match(/^millrace_\w+_findings.*/gm) ?? []))
    }
    expect([...warnings, ...findings]).toEqual([])
  })

  it('while its schedules are sent by another process, also one that never shows its presence', async () => {
    const backend = memoryBackend()
    const [app, old] = [processOn(backend), processOn(backend)]
    await app.schedules.set('yearly', app.reports, 1, YEARLY)
    app.handle()
    old.send()
    await pass(1_000)
    await old.stop()
    // A store that 0.18.0 has left contains no pulse.
    await onDriver(backend, '@schedules/shop', (driver) => driver.cancel('worker/', { session: 's', seq: 1, floor: 1 }))
    await pass(5 * MINUTE)
    expect([app.warnings, await lacksWorker(backend)]).toEqual([[], false])
  })

  it('in a script that only sets its schedules', async () => {
    const script = processOn(memoryBackend())
    await script.schedules.set('yearly', script.reports, 1, YEARLY)
    await pass(5 * MINUTE)
    expect(script.warnings).toEqual([])
  })

  it('while all its schedules are paused, removed or over', async () => {
    const backend = memoryBackend()
    const { schedules, reports, handle, warnings } = processOn(backend)
    for (const name of ['paused', 'removed']) await schedules.set(name, reports, 1, YEARLY)
    await schedules.set('over', reports, 1, { ...YEARLY, endAt: Date.now() + 1 })
    await Promise.all([schedules.pause('paused'), schedules.remove('removed')])
    handle()
    await pass(5 * MINUTE)
    expect([warnings, await lacksWorker(backend)]).toEqual([['MILLRACE_SCHEDULE_ENDED'], false])
  })
})

it('an idle worker makes at most three calls a minute, of which two watched for a loss before', async () => {
  const { backend, calls } = counted(memoryBackend())
  const { schedules, reports, send } = processOn(backend)
  send()
  await pass(1_000)
  await schedules.set('yearly', reports, 1, YEARLY)
  await pass(5 * MINUTE)
  calls.length = 0
  await pass(60 * MINUTE)
  expect(calls.length).toBeLessThanOrEqual(3 * 60)
})

it.each([1_000, 39_000, 41_000])(
  'a worker that is killed after %i ms is missed within a minute, until another starts',
  async (ms) => {
    const backend = memoryBackend()
    const [killed, next] = [processOn(backend), processOn(backend)]
    killed.send()
    await killed.schedules.set('yearly', killed.reports, 1, YEARLY)
    await pass(ms)
    killed.kill()
    await pass(56_000)
    expect(await next.schedules.get('yearly')).toMatchObject({ hasNoWorker: true })
    expect((await metricsOf(new Monitor(backend))).text).toContain(
      'millrace_schedules_findings{schedules="shop",code="no-consumer",severity="warning"} 1',
    )
    next.send()
    await pass(1)
    expect(await lacksWorker(backend)).toBe(false)
  },
)

it.each([
  ['a queue', ({ reports, handle }) => handle() ?? reports],
  [
    'a workflow',
    ({ options, service }) => {
      const workflow = new Workflow('close', options)
      void workflow.runWorker(async () => {}, service)
      return workflow
    },
  ],
  [
    'a topic',
    async ({ options, service }) => {
      const topic = new Topic('ticks', options)
      void (await topic.group('audit')).runWorker(() => {}, service)
      return topic
    },
  ],
])('the worker of %s warns once that its schedules have none, and sends nothing', async (_, serve) => {
  const app = processOn(memoryBackend())
  const target = await serve(app)
  for (const name of ['one', 'two']) await app.schedules.set(name, target, 1, { everyMs: 1_000 })
  await pass(11_000)
  expect(app.warnings).toEqual(['MILLRACE_SCHEDULE_UNSENT'])
  await pass(5 * MINUTE)
  expect(app.warnings).toHaveLength(1)
  expect(await app.schedules.get('one')).toMatchObject({ lastAt: undefined })
})

it('a deploy that drops the worker of the schedules gets that warning too', async () => {
  const backend = memoryBackend()
  const [old, next] = [processOn(backend), processOn(backend)]
  for (const { schedules, reports } of [old, next]) await schedules.set('yearly', reports, 1, YEARLY)
  old.send()
  next.handle()
  await pass(5_000).then(old.stop)
  await pass(2 * MINUTE)
  expect(next.warnings).toEqual(['MILLRACE_SCHEDULE_UNSENT'])
})

it('a worker that shows its presence still warns of a loss', async () => {
  const backend = memoryBackend()
  const { send, warnings } = processOn(backend)
  send()
  await pass(1_000)
  const other = processOn(backend)
  await other.schedules.set('yearly', other.reports, 1, YEARLY)
  await pass(1_000)
  await onDriver(backend, '@schedules/shop', (driver) =>
    driver.purge(['ready', 'delayed'], 100, { session: 'loss', seq: 1, floor: 1 }),
  )
  await pass(5 * MINUTE)
  expect(warnings).toEqual(['MILLRACE_GAP'])
})
