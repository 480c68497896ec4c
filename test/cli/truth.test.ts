/** The command offers only what is safe to paste, and says only what is so. */
import { Outage } from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { millrace, openStore, paste } from '../support/cli/in-process.ts'
import { failKeys, waitOutOutage } from '../support/diagnosis/failing-keys.ts'
import { refuseOrders } from '../support/diagnosis/routed.ts'
import { shop, workOn } from '../support/diagnosis/shop.ts'
import { until } from '../support/wait.ts'

const untilWaiting = (order: Workflow) => until('it waits', async () => (await order.status('a'))?.steps.length === 1)

it('why names each value of a receive and chooses none, and timeline shows which has arrived', async () => {
  const { url, backend } = await openStore()
  const order = workOn(new Workflow('order', { backend }), (run) => run.receive(['approve', 'reject']))
  await order.start(null, { id: 'a' })
  await untilWaiting(order)
  expect((await millrace('why', url, 'order', 'a')).out).toMatch(
    /one of the values approve, reject.* order a NAME JSON --step .+ --instance \S+\n$/s,
  )
  await millrace('post', url, 'order', 'a', 'reject', '"too dear"')
  await order.outcome('a')
  expect((await millrace('timeline', url, 'order', 'a')).out).toContain('reject: "too dear"')
})

it('send says that a run with a cancel request will not use the value', async () => {
  const { url, backend } = await openStore()
  const { order, stop } = shop(backend)
  await order.start('wait', { id: 'a' })
  await untilWaiting(order).then(stop)
  await order.cancel('a')
  expect((await millrace('send', url, 'order', 'a', 'approval', 'true')).out).toContain('will not use the value')
})

it('the line that ends the waits of a key leaves a pause that came later', async () => {
  const { url, queue } = await openStore({ perKey: {} })
  await failKeys(queue, ['acme'], 'down')
  const [{ id }] = (await queue.peekPage({ state: 'ready' })).items
  const { out } = await millrace('why', url, 'q', id)
  await queue.pause({ key: 'acme' })
  expect(await paste(out)).toMatchObject({ code: 0, out: 'The waits of key acme of q are over.\n' })
  expect([await queue.stats(), await queue.explain(id)]).toMatchObject([{ delayed: 0 }, { state: 'paused' }])
})

it('resume --keep-pause ends the waits of a workflow, and leaves its pause', async () => {
  const { url, backend } = await openStore()
  const order = workOn(new Workflow('order', { backend, onWarning() {} }), (run) =>
    run.do('save', () => Promise.reject(new Outage('down')), { outlastOutages: true }),
  )
  await order.start(null, { id: 'a' })
  await until('it waits', async () => (await order.status('a'))?.outage !== undefined)
  await order.pause()
  expect(await millrace('resume', url, 'order', '--keep-pause')).toMatchObject({ code: 0 })
  expect(await order.isPaused()).toBe(true)
})

it('why says that a routed letter is gone after its purge', async () => {
  const { url, backend } = await openStore()
  const { refused } = await refuseOrders(backend, ['late'])
  expect((await millrace('why', url, 'orders', 'order-0')).out).toContain('send the dead letter back')
  await refused.purge()
  expect((await millrace('why', url, 'orders', 'order-0')).out).toContain('Its dead letter is no longer in refused.')
})

const ERRORS = ['declined', 'declined twice']

async function failed(settle: (delivery, reason: string) => Promise<unknown>, options = {}) {
  const store = await openStore(options)
  await store.queue.enqueueAll(ERRORS.map((_, at) => ({ id: `m${at}`, key: 'acme', payload: 1 })))
  for (const reason of ERRORS) await settle(await store.queue.receive(), reason)
  return store
}

const dead = (options?) => failed((delivery, reason) => delivery.deadLetter(reason), options)
const retries = (options?) => failed((delivery, reason) => delivery.requeue({ delayMs: 3_600_000, reason }), options)

async function routed() {
  const { url, backend } = await openStore()
  return { url, queue: (await refuseOrders(backend, ERRORS)).refused }
}

it.each([
  ['dead q --purge', dead],
  ['dead q --requeue', dead],
  ['retries q --give-up', retries],
  ['retries q --run', retries],
  ['retry orders --from refused --all', routed],
])('a repeat of %s --error meets no other group', async (line, fill) => {
  const { url, queue } = await fill()
  const [verb, ...words] = line.split(' ')
  const group = fill === routed ? 'Error: declined' : 'declined'
  const command = () => millrace(verb, url, ...words, '--error', group, '--yes')
  const counts = async () => ({ ...(await queue.stats()), oldestReadyAgeMs: 0 })
  const before = await counts()
  expect((await command()).code).toBe(0)
  const once = await counts()
  expect(once).not.toEqual(before)
  const repeat = await command()
  expect(await counts()).toEqual(once)
  expect(repeat).toMatchObject({
    code: 1,
    out: expect.stringMatching(/Not selected: 1 more whose errors.* --contains/),
  })
})

it.each([
  ['retries q --run', retries, undefined],
  ['retries q --run', retries, 'acme'],
  ['dead q --requeue', dead, undefined],
  ['retry q m0', dead, 'acme'],
])('%s names the pause that holds its messages back (%#)', async (line, fill, key) => {
  const { url, queue } = await fill({ perKey: { whenFailed: 'pass' } })
  await queue.pause({ key })
  const [verb, ...words] = line.split(' ')
  const { out } = await millrace(verb, url, ...words, '--yes')
  expect(out).toContain(`${key ? 'Key acme' : 'The queue'} is paused, so`)
  await paste(out)
  expect(await queue.tryTake()).toBe(1)
})

it('retries, peek and why show the outage of a message in place of the error before it', async () => {
  const { url, queue } = await openStore()
  await queue.enqueue(1, { id: 'a' })
  await (await queue.receive()).requeue({ reason: 'bad deploy', delayMs: 0 })
  await waitOutOutage(queue, 'no route to host')
  for (const words of [['retries'], ['peek'], ['why', 'a']]) {
    const { out } = await millrace(words[0], url, 'q', ...words.slice(1))
    expect([words[0], out.includes('bad deploy'), out.includes('no route to host')]).toEqual([words[0], false, true])
  }
})

it('the line that why offers for a value reaches no later round of the run, but a cancel does', async () => {
  const { url, backend } = await openStore()
  const order = workOn(new Workflow('order', { backend }), (run) => run.waitFor('go').then(() => run.restart('next')))
  await order.start('first', { id: 'a' })
  await untilWaiting(order)
  const line = (await millrace('why', url, 'order', 'a')).out.replace('JSON', 'true')
  const { instance } = await order.status('a')
  expect((await paste(line)).out).toContain('has the value now')
  await until('it restarts', async () => (await order.status('a')).input === 'next')
  await untilWaiting(order)
  expect(await paste(line)).toMatchObject({ code: 1, out: expect.stringContaining('Nothing was sent') })
  expect((await millrace('cancel', url, 'order', 'a', '--instance', instance)).out).toContain('will be cancelled')
})
