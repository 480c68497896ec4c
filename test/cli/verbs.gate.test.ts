/**
 * The verbs that show and change single messages.
 *
 * They use only what the conformance suite checks on each store. So SQLite stands for all, and `command.long.test.ts` takes
 * one tour on each of the others.
 */

import type { QueueOptions } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { bury, millrace, openStore } from '../support/cli/in-process.ts'

const HOUR_MS = 3_600_000

const openOrders = (options: Partial<QueueOptions<unknown>> = {}) => openStore(options, 'orders')

describe('on sqlite', () => {
  it('says why a message is where it is', async () => {
    const { url, queue } = await openOrders({ consumer: 'worker 7' })
    await queue.enqueueAll(['a', 'b', 'c', 'd'].map((id) => ({ id, payload: id })))
    await (await queue.tryReceive())?.deadLetter('out of paper')
    await queue.tryReceive()
    const why = async (id: string) => (await millrace('why', url, 'orders', id)).out
    expect(await why('a')).toMatch(/^a died \d+ s ago: out of paper\nNext: .* retry \S+ orders a\n$/)
    expect(await why('b')).toMatch(
      /^b has been held by worker 7 for \d+ s\. .* is delivered again in \d+ s\.\nUnless its worker sets other limits, it has 24 attempts left: .*\nNext: .* retry \S+ orders b\n$/,
    )
    expect(await why('d')).toMatch(/^d is number 2 in line\.\n/)
    expect(await millrace('why', url, 'orders', 'x')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/^x is unknown/),
    })
    const asJson = JSON.parse((await millrace('why', url, 'orders', 'd', '--json')).out)
    expect(asJson).toEqual({
      queue: 'orders',
      id: 'd',
      state: 'ready',
      ahead: 1,
      attempt: 1,
      retries: { attemptsLeft: 25, rule: 'default' },
    })
    await (await queue.tryReceive())?.ack()
    expect(await why('c')).toMatch(
      /^c was done .*\nNext: .* this id is a duplicate\. The id is free again in \d+ min, /,
    )
  })

  it('shows that the cancel of a claimed message was requested', async () => {
    const { url, queue } = await openOrders()
    await queue.enqueue('a', { id: 'a' })
    await queue.tryReceive()
    await millrace('cancel', url, 'orders', 'a')
    expect((await millrace('why', url, 'orders', 'a')).out).toMatch(/its cancel was requested\. .*\nNext: wait\.\n$/)
    expect((await millrace('peek', url, 'orders')).out).toMatch(/held by \S+ for \d+ s, cancel requested/)
  })

  it('shows messages with their ids and payloads', async () => {
    const { url, queue } = await openOrders()
    await queue.enqueueAll([
      { payload: { sku: 'A-1' }, id: 'a' },
      { payload: { text: 'x'.repeat(100) }, id: 'b', key: 'blue', priority: 7 },
      { payload: {}, id: 'c', delayMs: HOUR_MS },
    ])
    const peek = async (...args: string[]) => (await millrace('peek', url, 'orders', ...args)).out
    const [, a, b, c] = (await peek()).split('\n').map((line) => line.trim().split(/ {2,}/))
    expect(a).toEqual(['a', 'ready', '0', '1', expect.stringMatching(/^\d+ s$/), '{"sku":"A-1"}'])
    expect(b).toEqual(['b', 'ready', '7', '1', expect.any(String), 'blue', expect.stringMatching(/^{"text":"x{50}…$/)])
    expect(c).toEqual(['c', 'delayed', '0', '1', expect.any(String), '{}'])
    await (await queue.tryReceive())?.requeue({ reason: 'no ink' })
    expect(await peek('--limit', '1')).not.toContain('blue')
    const held = await queue.tryReceive()
    held?.progress(40)
    await held?.extend(60_000)
    expect(await peek('--state', 'claimed')).toMatch(/held by \S+ for \d+ s, progress 40, last error: no ink/)
    await held?.deadLetter('no paper')
    expect(JSON.parse(await peek('--state', 'dead', '--json'))).toMatchObject([{ id: 'a', payload: { sku: 'A-1' } }])
  })

  it('brings dead letters back, or deletes them, by their error', async () => {
    const { url, queue } = await openOrders()
    await queue.enqueueAll(['a', 'b', 'c', 'd'].map((id) => ({ id, payload: id })))
    for (const reason of ['no paper', 'no ink', 'no paper', 'no glue'])
      await (await queue.tryReceive())?.deadLetter(reason)
    const { out } = await millrace('dead', url, 'orders')
    expect(out).toMatch(/^Dead letters: 4\n\nCOUNT .*\n +2 .* c +no paper\n/)
    await millrace('dead', url, 'orders', '--contains', 'paper', '--requeue', '--yes')
    expect(await queue.stats()).toMatchObject({ ready: 2, dead: 2 })
    const purged = await millrace('dead', url, 'orders', '--id', 'd', '--purge', '--json', '--yes')
    expect(JSON.parse(purged.out)).toMatchObject({ count: 1, purged: 1, groups: [{ error: 'no glue' }] })
    expect(await queue.stats()).toMatchObject({ ready: 2, dead: 1 })
  })

  it.each([{ maxLength: 3 }, { maxBytes: 9 }])(
    'requeues as many letters as fit within %j, and drops no ready message',
    async (limit) => {
      const { url, queue } = await openOrders({ limits: { ...limit, whenFull: 'dropOldest' } })
      await bury(queue, ['x', 'y'])
      await queue.enqueueAll([{ payload: 'a' }, { payload: 'b' }])
      const full = { code: 1, err: expect.stringContaining(`is full: ${Object.keys(limit)}`) }
      expect(await millrace('dead', url, 'orders', '--requeue', '--yes')).toEqual({
        ...full,
        out: expect.stringMatching(/\n1 requeued\.\n$/),
      })
      expect(await millrace('retry', url, 'orders', 'y')).toMatchObject(full)
      expect(await queue.stats()).toMatchObject({ ready: 3, dead: 1, droppedTotal: 0 })
    },
  )

  it('requeues no letter into a full key, and status names that key', async () => {
    const { url, queue } = await openOrders({ perKey: { maxLength: 2 }, limits: { whenFull: 'dropOldest' } })
    const key = 'anna\x1b[2J'
    await queue.enqueue('x', { id: 'x', key })
    await (await queue.receive())?.deadLetter('broken')
    await queue.enqueueAll(['a', 'b'].map((payload) => ({ payload, key })))
    const full = { code: 1, err: expect.stringContaining('perKey.maxLength is 2') }
    expect(await millrace('dead', url, 'orders', '--requeue', '--yes')).toMatchObject(full)
    expect(await millrace('retry', url, 'orders', 'x')).toMatchObject(full)
    expect(await queue.stats()).toMatchObject({ ready: 2, dead: 1, droppedTotal: 0 })
    const { out } = await millrace('status', url)
    expect(out).toMatch(/\nKeys with the most ready messages in orders: .*anna.* \(2\)\n/)
    expect(out).not.toContain(key)
  })

  it('shows the payload and every error of one dead letter', async () => {
    const { url, queue } = await openOrders({ maxDeliveries: 2 })
    await queue.enqueue('brush', { id: 'a' })
    for (const reason of ['no paper', 'no ink']) await (await queue.receive())?.requeue({ reason })
    const { out } = await millrace('dead', url, 'orders', '--id', 'a')
    expect(out).toMatch(/\nPayload: "brush"\nErrors, oldest first:\n {2}no paper\n {2}no ink\n$/)
  })

  it.each(['--requeue', '--purge'])('refuses %s in a script without --yes', async (verb) => {
    const { url, queue } = await openOrders()
    await queue.enqueue('a')
    await (await queue.tryReceive())?.deadLetter('no paper')
    const { code, err } = await millrace('dead', url, 'orders', verb)
    expect({ code, err }).toEqual({ code: 1, err: expect.stringContaining('Add --yes') })
    expect(await queue.stats()).toMatchObject({ dead: 1 })
  })

  it('pauses, resumes and cancels', async () => {
    const { url, queue } = await openOrders()
    await queue.enqueue('a', { id: 'a' })
    await millrace('pause', url, 'orders')
    expect(await queue.stats()).toMatchObject({ paused: true })
    await millrace('resume', url, 'orders')
    expect(await queue.stats()).toMatchObject({ paused: false })
    expect((await millrace('cancel', url, 'orders', 'a')).out).toMatch(/^a is cancelled/)
    expect(await queue.explain('a')).toMatchObject({ state: 'cancelled' })
  })

  it('pauses one key, where keys take turns', async () => {
    const { url, queue } = await openOrders({ perKey: {} })
    await queue.enqueueAll(['a', 'b'].map((key) => ({ payload: key, key })))
    expect((await millrace('pause', url, 'orders', '--key', 'a')).out).toBe('key a of orders is paused.\n')
    expect(await queue.tryTake()).toBe('b')
    expect(await queue.tryTake()).toBeUndefined()
    await millrace('resume', url, 'orders', '--key', 'a')
    expect(await queue.tryTake()).toBe('a')
  })
})

it.each([
  [['send', 'w', 'run', 'paid', '1.0000000000000000001'], 'would become 1'],
  [['send', 'w', 'run', 'paid', '{"a":1,"a":2}'], 'has the name "a" twice'],
  [['configure', 'orders', '{"limits":{"maxLength":1},"limits":{}}'], 'has the name "limits" twice'],
  [['enqueue', 'orders', '1', '-H', 'a=1', '-H', 'a=2'], 'already given with another value'],
  [['enqueue', 'orders', '1', '-H', 'Cookie: a=1'], 'Write NAME=VALUE'],
])('refuses %j, which it would store as another value', async ([verb = '', ...words], cause) => {
  const { url } = await openOrders()
  expect(await millrace(verb, url, ...words)).toMatchObject({ code: 1, err: expect.stringContaining(cause) })
})

it('rounds no time', async () => {
  const { out } = await millrace('configure', (await openOrders()).url, 'orders', '--rate', '1/1.5ms', '--json')
  expect(JSON.parse(out).settings.rate.perMs).toBe(1.5)
})

it('removes a queue or a workflow after a yes, and its content only with --force', async () => {
  const { url, backend, queue } = await openOrders()
  await queue.enqueue(1)
  await new Workflow('orders', { backend }).start(1)
  for (const name of ['orders', '@workflow/orders']) {
    expect((await millrace('remove', url, name, '--yes')).err).toMatch(
      /orders" holds \w+\. To delete them too, use the force option/,
    )
    expect((await millrace('remove', url, name, '--force')).err).toContain('Add --yes')
    expect((await millrace('remove', url, name, '--force', '--yes')).out).toMatch(/^Removed /)
    expect((await millrace('remove', url, name, '--force', '--yes')).err).toContain('there is no')
  }
  expect(await backend.queues()).toEqual([])
})

it('configure asks before it deletes dead letters', async () => {
  const { url, queue } = await openOrders()
  await bury(queue, ['a', 'b', 'c'])
  const configure = (...words: string[]) => millrace('configure', url, 'orders', '--max-dead', ...words)
  expect(await configure('3')).toMatchObject({ code: 0 })
  expect(await configure('1')).toMatchObject({
    code: 1,
    err: expect.stringContaining('delete 2 of the 3 dead letters'),
  })
  expect(await queue.stats()).toMatchObject({ dead: 3 })
  await configure('1', '--yes')
  expect(await queue.stats()).toMatchObject({ dead: 1 })
})
