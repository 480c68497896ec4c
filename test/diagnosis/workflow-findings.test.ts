import { memoryBackend } from 'millrace/memory'
import { NonRetryableError, Workflow } from 'millrace/workflow'
import { aroundEach, describe, expect, it } from 'vitest'
import { diagnoseWorkflow } from '../../src/diagnosis/workflow-findings.ts'
import { shop, startAll, workOn } from '../support/diagnosis/shop.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'

aroundEach(onFakeClock)

it('finds no trouble in runs that sleep, have just sent a step or are done', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  for (const kind of ['sleep', 'ship', 'done']) await startAll(order, kind, 2)
  expect(await diagnoseWorkflow(backend, 'order')).toEqual([])
})

it('counts the runs that wait for their turn, and names the key with the most', async () => {
  const backend = memoryBackend()
  const { order } = shop(backend)
  await order.configure({ limits: { maxRunning: 1 } })
  for (const key of ['acme', 'acme', 'acme', 'bolt']) await order.start('sleep', { key })
  await pass(10_000)
  expect(await diagnoseWorkflow(backend, 'order')).toEqual([
    {
      code: 'limited',
      severity: 'note',
      sentence:
        'Queued runs: 3, the oldest for 10 s. Runs that hold a concurrency slot: 1. Key "acme" has the most: 2.',
      runs: { heldBy: 'turn' },
      remedy: { text: 'Wait, or raise the limits of the workflow.' },
    },
  ])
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
      remedy: { action: { verb: 'send', workflow: 'order', id: 'wait-0', names: ['approval'] } },
    },
  ])
  await order.send('wait-0', 'approval')
  await order.cancel('wait-1')
  expect((await diagnoseWorkflow(backend, 'order')).map(({ code }) => code)).toEqual(['stuck', 'failing'])
})

it('does not name a waiting run whose cancel has followed a second start', async () => {
  const backend = memoryBackend()
  const order = new Workflow<null>('order', { backend })
  const stopped = new AbortController()
  const working = order.work((run) => run.waitFor('approval'), { signal: stopped.signal })
  const codes = async () => (await diagnoseWorkflow(backend, 'order')).map(({ code }) => code)
  await order.start(null, { id: 'r' })
  for await (const { type } of order.watch('r')) if (type === 'step-began') break
  stopped.abort()
  await working
  await order.start(null, { id: 'r', ifExists: 'again' })
  expect(await codes()).toContain('waiting')
  await order.cancel('r')
  expect(await codes()).not.toContain('waiting')
})

it('names a run that waits for a post, until a value is stored', async () => {
  const backend = memoryBackend()
  const order = new Workflow<string>('order', { backend })
  const stopped = new AbortController()
  const working = order.work((run) => run.receive('line').then(() => run.receive('line')), { signal: stopped.signal })
  await startAll(order, 'chat', 1)
  await order.post('chat-0', 'line')
  await pass(9_000)
  stopped.abort()
  await working
  expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([
    { sentence: 'Run "chat-0" has waited for 9 s for the value "line".', remedy: { action: { verb: 'post' } } },
  ])
  await order.post('chat-0', 'line')
  expect(await diagnoseWorkflow(backend, 'order')).toEqual([])
})

it('names a run whose wait a retry has opened again, until a value is stored', async () => {
  const backend = memoryBackend()
  const order = new Workflow('order', { backend })
  const stopped = new AbortController()
  const working = order.work((run) => run.waitFor('approval', { timeoutMs: 5_000 }), { signal: stopped.signal })
  await order.start(null, { id: 'r' })
  expect(await order.outcome('r')).toMatchObject({ state: 'failed' })
  expect(await order.retry('r')).toBe('retrying')
  await pass(1_000)
  stopped.abort()
  await working
  expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([{ code: 'waiting' }])
  await order.send('r', 'approval')
  expect(await diagnoseWorkflow(backend, 'order')).toEqual([])
})

it('counts more failed runs than it reads', async () => {
  const backend = memoryBackend()
  await startAll(shop(backend).order, 'fail', 60)
  expect((await diagnoseWorkflow(backend, 'order'))[0]?.sentence).toMatch(/^60 runs have failed/)
})

describe('as time passes', () => {
  it('finds that no worker begins a run, or ends a sleep', async () => {
    const backend = memoryBackend()
    const { order, stop } = shop(backend)
    await startAll(order, 'sleep', 1)
    await stop()
    await new Workflow('lonely', { backend }).start(null, { id: 'a' })
    expect(await diagnoseWorkflow(backend, 'lonely')).toEqual([])
    await pass(86_400_000 + 600_000)
    expect(await diagnoseWorkflow(backend, 'lonely')).toMatchObject([{ code: 'no-consumer', severity: 'alarm' }])
    expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([
      { code: 'no-consumer', sentence: expect.stringContaining('Run "sleep-0" waits') },
    ])
  })

  it('still names a blocked run whose next try is due', async () => {
    const backend = memoryBackend()
    const { order, stop } = shop(backend)
    await startAll(order, 'block', 1)
    await stop()
    await pass(600_000)
    expect((await diagnoseWorkflow(backend, 'order')).map(({ code }) => code)).toEqual(['no-consumer', 'stuck'])
  })

  it('forgets a failure, and misses no worker for the clean-up of ended runs', async () => {
    const backend = memoryBackend()
    const { order, stop } = shop(backend)
    await startAll(order, 'fail', 1)
    await stop()
    for (const days of [1, 8]) {
      await pass(days * 86_400_000)
      expect(await diagnoseWorkflow(backend, 'order')).toEqual([])
    }
  })
})

it('names a failed undo, however many runs have ended since', async () => {
  const backend = memoryBackend()
  const order = workOn(new Workflow('order', { backend }), async (run, hasUndo) => {
    if (hasUndo) run.undo('refund', () => Promise.reject(new NonRetryableError('no card')))
    await run.waitFor('go')
  })
  const cancel = async (id: string, hasUndo: boolean) => {
    await order.start(hasUndo, { id }).then(() => pass(10))
    await order.cancel(id).then(() => order.outcome(id))
  }
  await cancel('unrefunded', true)
  for (let at = 0; at < 60; at += 1) await cancel(`plain-${at}`, false)
  expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([{ remedy: { action: { id: 'unrefunded' } } }])
  await cancel('second', true)
  expect(await diagnoseWorkflow(backend, 'order')).toMatchObject([{ runs: { undoFailed: true } }])
})
