import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.js'
import { startStores } from '../releases/stores/stores.js'
import { sampleOf } from '../support/whole.js'
import { shop } from './shop.js'

const { empty } = await startStores()

async function startAll(order: Workflow<string>, kind: string, count: number): Promise<void> {
  const ids = Array.from({ length: count }, (_, at) => `${kind}-${at}`)
  for (const id of ids) await order.start(kind, { id })
  for (const id of ids) await expect.poll(async () => (await order.status(id))?.startedAt).toBeDefined()
}

/** Counts the messages that listings and reads answer. */
function counting(backend: Backend) {
  const count = { messages: 0 }
  const open: Backend['open'] = (name, owner) => {
    const driver = backend.open(name, owner)
    const list = driver.list.bind(driver)
    driver.list = async (...args) => {
      const page = await list(...args)
      count.messages += page.items.length
      return page
    }
    return driver
  }
  return { count, counted: { open } as Backend }
}

it('finds no trouble in runs that sleep, work or are done', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  for (const kind of ['sleep', 'ship', 'done']) await startAll(order, kind, 2)
  expect(await diagnoseWorkflow(backend, 'order')).toEqual([])
})

it('names a blocked run, the latest failure and the oldest run that waits for a value', async () => {
  const backend = memoryBackend()
  const { order, stop } = shop(backend)
  await startAll(order, 'wait', 2)
  for (const kind of ['block', 'fail']) await startAll(order, kind, 1)
  await stop()
  const run = { workflow: 'order', verb: 'why-run' }
  expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([
    { code: 'stuck', severity: 'alarm', remedy: { action: { ...run, id: 'block-0' } } },
    { code: 'failing', sentence: expect.stringMatching(/^Run "fail-0" failed .* ago: Error: no stock$/) },
    {
      code: 'waiting',
      severity: 'note',
      sentence: expect.stringMatching(
        /^2 runs wait for a value\. Run "wait-0" has waited for \d+ s for the value "approval"/,
      ),
      remedy: { action: { verb: 'send', workflow: 'order', id: 'wait-0', name: 'approval' } },
    },
  ])
  await order.send('wait-0', 'approval')
  await order.cancel('wait-1')
  expect((await diagnoseWorkflow(backend, 'order')).map(({ code }) => code)).toEqual(['stuck', 'failing'])
})

describe('as time passes', () => {
  function passing() {
    vi.useFakeTimers({ toFake: ['Date', 'performance'], shouldAdvanceTime: true })
    onTestFinished(() => void vi.useRealTimers())
    return memoryBackend()
  }

  it('finds that no worker begins a run, or ends a sleep', async () => {
    const backend = passing()
    const { order, stop } = shop(backend)
    await startAll(order, 'sleep', 1)
    await stop()
    await new Workflow('lonely', { backend }).start(null, { id: 'a' })
    expect(await diagnoseWorkflow(backend, 'lonely')).toEqual([])
    vi.advanceTimersByTime(86_400_000 + 600_000)
    expect(await diagnoseWorkflow(backend, 'lonely')).toMatchObject([{ code: 'no-consumer', severity: 'alarm' }])
    expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([
      { code: 'no-consumer', sentence: expect.stringContaining('Run "sleep-0" waits') },
    ])
  })

  it('still names a blocked run whose next try is due', async () => {
    const backend = passing()
    const { order, stop } = shop(backend)
    await startAll(order, 'block', 1)
    await stop()
    vi.advanceTimersByTime(600_000)
    expect((await diagnoseWorkflow(backend, 'order')).map(({ code }) => code)).toEqual(['no-consumer', 'stuck'])
  })

  it('forgets a failure, and misses no worker for the clean-up of ended runs', async () => {
    const backend = passing()
    const { order, stop } = shop(backend)
    await startAll(order, 'fail', 1)
    await stop()
    for (const days of [1, 8]) {
      vi.advanceTimersByTime(days * 86_400_000)
      expect(await diagnoseWorkflow(backend, 'order')).toEqual([])
    }
  })
})

it.each(sampleOf(['redis', 'sqlite'] as const, 2))('finds troubles behind many other runs on %s', async (kind) => {
  const backend = empty(kind).backend()
  const { order, stop } = shop(backend, { keepMs: 30 * 86_400_000 })
  await startAll(order, 'wait a while', 1)
  await startAll(order, 'sleep', 300)
  for (const other of ['done', 'fail', 'wait']) await startAll(order, other, 2)
  await stop()
  const { count, counted } = counting(backend)
  expect(await diagnoseWorkflow(counted, 'order')).toMatchObject([
    { code: 'failing', sentence: expect.stringMatching(/^At least 2 runs have failed/) },
    { code: 'waiting', sentence: expect.stringMatching(/^At least 3 runs .* Run "wait a while-0"/) },
  ])
  expect(count.messages).toBeLessThanOrEqual(300)
})
