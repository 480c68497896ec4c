/** What a copy refuses, tolerates and notices. Both stores are SQLite files. */
import { existsSync, readFileSync } from 'node:fs'
import { type Backend, Queue } from 'millrace'
import type { ExportedMessage, QueueDriver } from 'millrace/driver'
import { sqliteBackend } from 'millrace/sqlite'
import { faultyBackend } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it, onTestFinished } from 'vitest'
import { copyStore } from '../../src/copy/copy.ts'
import { bury, messagesOf, millrace } from '../support/cli/in-process.ts'
import { DriverClient } from '../support/driver-client.ts'
import { ignoreStalls } from '../support/steady-clock.ts'
import { gate, until } from '../support/wait.ts'
import { contentOf, DAY_MS, exported, fillShop, LONG_AGO } from './shop.ts'
import { openStores, refusal } from './stores.ts'

ignoreStalls()

/** A target whose import changes each batch. */
function spoiling(backend: Backend, spoil: (messages: readonly ExportedMessage[]) => ExportedMessage[]): Backend {
  const wrapped = faultyBackend(backend)
  const open: Backend['open'] = (name, owner): QueueDriver => {
    const driver = wrapped.open(name, owner)
    return {
      ...driver,
      importMessages: (batch) => driver.importMessages({ ...batch, messages: spoil(batch.messages) }),
    }
  }
  return { ...wrapped, open }
}

it('a copy shows its progress, its result and what it has left behind, and changes no byte of the source', async () => {
  const { folder, url, backend, target, copy } = await openStores()
  await fillShop(backend)
  const before = readFileSync(`${folder}/x.db`)
  const { code, out, err } = await copy()
  expect(readFileSync(`${folder}/x.db`).equals(before)).toBe(true)
  expect(code).toBe(0)
  expect(err).toMatch(/^(\d+) of \1 messages copied\n(.*\n)*\1 of \1 messages compared\n$/m)
  expect(out).toMatch(/^pages +1 +1 +2 +0$/m)
  expect(out.split('\n\n')[1]).toBe(`Left behind:
- The results of finished messages, so their ids can be enqueued again: jobs
- The history of finished messages: jobs
- The recent message starts that count towards a rate limit: empty
- The totals and cooldowns of all queues
- The counted calls and the cooldowns of each shared rateLimit`)
  expect(JSON.parse((await copy('--json')).out)).toMatchObject({
    queues: expect.arrayContaining([{ name: 'jobs', ready: 6, delayed: 3, claimed: 0, dead: 2 }]),
    leftBehind: { history: ['jobs'] },
  })
  const reopened = sqliteBackend(url)
  onTestFinished(() => reopened.close())
  expect(await contentOf(target)).toEqual(await contentOf(reopened))
})

it('an empty target gets the settings and the pauses of the source in the place of its own', async () => {
  const { backend, target, copy } = await openStores()
  await new Queue('keyed', { backend, maxDeliveries: 9 }).enqueue('a', { key: 'k' })
  const tried = new Queue('keyed', { backend: target, maxDeliveries: 2, perKey: {}, history: {} })
  await Promise.all([tried.pause(), tried.pause({ key: 'k' })])
  expect(await copy()).toMatchObject({ code: 0 })
  const { driver } = new DriverClient(target, 'keyed')
  expect(await driver.settings({})).toMatchObject({ maxDeliveries: 9, perKey: null, history: null })
  expect(await driver.explain((await messagesOf(tried))[0].id)).toMatchObject({ state: 'ready' })
})

describe('a copy refuses', () => {
  it('a source with a live claim, before it makes the target', async () => {
    const { folder, queue, copy } = await openStores()
    await queue.enqueue('a')
    const delivery = await queue.receive()
    expect(await copy()).toEqual(refusal('the queue q of the source has a live claim. Stop its workers'))
    expect(existsSync(`${folder}/to.db`)).toBe(false)
    await delivery?.release()
    expect(await copy()).toMatchObject({ code: 0 })
  })

  it('a source with a long closure at work, which holds no claim', async () => {
    const { backend, copy } = await openStores()
    const workflow = new Workflow('slow', { backend })
    const records = new DriverClient(backend, '@workflow/slow').driver
    const [begun, finished, stop] = [gate(), gate(), new AbortController()]
    const wait = () => {
      begun.open()
      return finished.promise
    }
    const working = workflow.work((run) => run.do('wait', wait), { signal: stop.signal })
    const { id } = await workflow.start(null)
    await begun.promise
    await until('the closure goes on without a claim', async () => (await records.stats()).claimed === 0)
    expect(await copy()).toEqual(refusal('the queue @workflow/slow of the source has a step at work. Stop its workers'))
    finished.open()
    await workflow.outcome(id)
    stop.abort()
    await working
    expect(await copy()).toMatchObject({ code: 0 })
  })

  it.each([
    ['q', 'b', 'the source lacks message b'],
    ['q', 'a', 'message a differs in'],
    ['other', 'a', 'the source lacks message a'],
  ])('a target whose queue %s has another message %s', async (name, id, problem) => {
    const { queue, target, copy } = await openStores()
    await queue.enqueueAll(['a', 'c'].map((id) => ({ id, payload: 'ours' })))
    const theirs = new Queue(name, { backend: target })
    await theirs.enqueue('theirs', { id })
    expect(await copy()).toEqual(refusal(`the queue ${name} of the target has other messages: ${problem}`))
    expect(await messagesOf(theirs)).toMatchObject([{ payload: 'theirs' }])
  })

  it('to bring back a message that a worker of the target has handled', async () => {
    const { queue, target, copy } = await openStores()
    await queue.enqueue('a')
    await copy()
    await (await new Queue('q', { backend: target }).receive())?.ack()
    expect(await copy()).toEqual(refusal('workers have handled messages in the queue q of the target'))
  })

  it('a source that is missing, has no queues, or is the target', async () => {
    const { url, to, queue, copy } = await openStores()
    expect(await millrace('copy', to, url)).toEqual(refusal('there is no file'))
    expect(await millrace('copy', url, url)).toEqual(refusal('the same store'))
    expect(await millrace('copy', url)).toEqual(refusal("missing required argument 'to'"))
    await queue.remove()
    expect(await copy()).toEqual(refusal('the source has no queues'))
  })
})

it.each(['source', 'target'])('a copy goes on after a look at the %s has done what is due there', async (side) => {
  const { backend, target, copy } = await openStores()
  const claimed = { state: 'claimed', dueAt: LONG_AGO, deliveryCount: 1 }
  const messages = Object.entries({
    lost: { ...claimed, claim: { isAtMostOnce: false, isCancelRequested: false } },
    taken: { ...claimed, claim: { isAtMostOnce: true, isCancelRequested: false } },
    '@again/lost': { state: 'delayed', dueAt: Date.UTC(9999, 11, 31) },
    due: { state: 'delayed', dueAt: LONG_AGO },
    dropped: { ttlMs: 1 },
    dies: { state: 'delayed', dueAt: LONG_AGO, ttlMs: 1, whenExpired: 'dead-letter' },
    stays: {},
  }).map(([id, fields]) => exported(id, fields))
  await new DriverClient(backend, 'q').driver.importMessages({ messages, fence: 0 })
  expect(await copy()).toMatchObject({ code: 0 })
  await new DriverClient(side === 'source' ? backend : target, 'q').stats()
  const { code, err } = await copy()
  expect(code, err).toBe(0)
  expect(await new DriverClient(target, 'q').stats()).toMatchObject({ ready: 3, delayed: 0, dead: 1 })
})

it.each(['source', 'target'])('a copy goes on after the %s has deleted an old dead letter', async (side) => {
  const { queue, backend, target, copy } = await openStores()
  await queue.configure({ retention: { deadMs: DAY_MS } })
  const died = (id: string, at: number) => exported(id, { state: 'dead', death: { at, reason: 'no', attempts: 1 } })
  const messages = [died('old', LONG_AGO), died('new', Date.now())]
  await new DriverClient(backend, 'q').driver.importMessages({ messages, fence: 0 })
  expect(await copy()).toMatchObject({ code: 0 })
  expect(await new DriverClient(side === 'source' ? backend : target, 'q').stats()).toMatchObject({ dead: 1 })
  expect(await copy()).toMatchObject({ code: 0 })
})

describe('the comparison notices', () => {
  it.each<[string, Parameters<typeof spoiling>[1]]>([
    ['the target lacks message a', (messages) => messages.slice(1)],
    ['the source lacks message more', (messages) => messages.flatMap((each) => [each, { ...each, id: 'more' }])],
    ['message a differs in bytes', (messages) => messages.map((each) => ({ ...each, bytes: Buffer.from('1') }))],
    ['message a differs in attempt', (messages) => messages.map((each) => ({ ...each, attempt: 2 }))],
    ['message a differs in state', (all) => all.map((each) => ({ ...each, state: 'delayed', dueAt: 2 ** 50 }))],
    ['message a has another position', (messages) => messages.toReversed()],
  ])('that %s', async (problem, spoil) => {
    const { queue, backend, target } = await openStores()
    await bury(queue, ['dead'])
    await queue.enqueueAll(['a', 'b'].map((id) => ({ id, payload: id })))
    await expect(copyStore(backend, spoiling(target, spoil), () => {})).rejects.toThrow(`the copy: ${problem}.`)
  })

  it.each<[string, (queue: Queue, backend: Backend) => Promise<unknown>]>([
    ['the target lacks message late', (queue) => queue.enqueue(1, { id: 'late' })],
    ['it has other pauses', (queue) => queue.pause()],
    ['it has other settings', (queue) => queue.configure({ maxDeliveries: 1 })],
    ['has gained the queue late', (_, backend) => new Queue('late', { backend }).enqueue(1)],
  ])('a source that changes meanwhile: %s', async (problem, change) => {
    const { queue, backend, target } = await openStores()
    await bury(queue, ['dead'])
    const slow = faultyBackend(target)
    const held = slow.inject({ verb: 'importMessages', kind: 'hold-reply', nth: 2 })
    const copying = copyStore(backend, slow, () => {})
    await held.reached
    await change(queue, backend)
    held.release()
    await expect(copying).rejects.toThrow(problem)
  })
})

it('a copy repeats an import whose answer was lost, and stores each message once', async () => {
  const { queue, backend, target } = await openStores()
  await queue.enqueue('a')
  const flaky = faultyBackend(target, [{ verb: 'importMessages', kind: 'fail-reply', nth: 2 }])
  await copyStore(backend, flaky, () => {})
  expect(await new Queue('q', { backend: target }).stats()).toMatchObject({ ready: 1, enqueuedTotal: 1 })
})
