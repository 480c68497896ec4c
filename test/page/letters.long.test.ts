/** Support finds a failed job in Chromium, repairs it, and sends it back. */
import { deadLetter, mergeMap, Queue, run } from 'millrace'
import { expect, it } from 'vitest'
import { ENVELOPE, refuseOrders, setRowAside, WRAPPING } from '../support/diagnosis/routed.ts'
import { addDeadLetters, claim, onServer, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, type Tab, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()
const errorsOf = (length: number) => Array.from({ length }, (_, at) => (at % 4 ? `no zip for order ${at}` : 'HTTP 503'))
const editorOf = (tab: Tab) => tab.get('textbox', 'Payload, as JSON')

it.each([
  ['a routed letter', 'Save and send back'],
  ['a dead letter of the queue itself', 'Save and requeue'],
])("finds, repairs and retries a customer's job in six steps from the first screen: %s", async (kind, save) => {
  const { backend, watched } = onSqlite()
  const { orders, refused } = await refuseOrders(backend, errorsOf(40))
  if (kind !== 'a routed letter') {
    await orders.deadLetters.requeueAll({ from: refused })
    for (const error of errorsOf(40)) await (await claim(orders)).deadLetter(error)
  }
  const tab = await open(await serve(watched))

  await tab.follow('Show dead letters')
  await tab.enter('Payload, id or key', '"customer": "c31"')
  await tab.follow('order-31')
  await tab.press('Edit payload')
  await editorOf(tab).fill((await editorOf(tab).inputValue()).replace('""', '"10115"'))
  await tab.confirm(save)

  await tab.sees('This message is the next one to be delivered.')
  const payload = { customer: 'c31', zip: '10115' }
  expect(await claim(orders)).toMatchObject({ id: 'order-31', key: 'c31', priority: 3, attempt: 1, payload })
  expect((await orders.stats()).dead + (await refused.stats()).ready).toBe(39)
})

it('leads from the first queue to the letter, and keeps an edit that is refused', async () => {
  const { backend, watched } = onSqlite()
  const { orders } = await refuseOrders(backend, ['<b>no zip</b>'], { limits: { maxLength: 1 } })
  await orders.enqueue(0, { id: 'other' })
  const tab = await open(await serve(watched), 'queues/orders')
  await tab.sees('The dead letter is in "refused". Cause: Error: <b>no zip</b>')
  await tab.enter('Find by id', 'order-0')
  await tab.press('Edit payload')
  await tab.sees('From queue refused To queue orders', tab.get('dialog'))
  for (const [text, problem] of [
    ['{zip: 1}', 'This is not valid JSON.'],
    ['{"zip": 1}', 'the queue is full'],
  ]) {
    await editorOf(tab).fill(text)
    await tab.confirm('Save and send back')
    await tab.sees(problem, tab.get('alert'))
    expect(await editorOf(tab).inputValue()).toBe(text)
  }
  expect(await tab.flaws(NARROW, 'dark')).toEqual([])
  await tab.confirm('Close')
  await orders.cancel('other')
  await tab.press('Send back')
  await tab.confirm('Send back')
  expect(await claim(orders)).toMatchObject({ id: 'order-0', payload: { zip: '' } })
})

it('sends the letters of one error back, stops a second series, and says why letters stay', async () => {
  const { backend, watched } = await onServer('Redis')
  const { orders, refused } = await refuseOrders(backend, errorsOf(40))
  const tab = await open(await serve(watched), 'queues/refused/dead')
  await tab.follow('Error: HTTP 503')
  await tab.sees('and found 10.')
  await tab.press('Send back')
  await tab.sees('From queue refused To queue orders', tab.get('dialog'))
  await tab.confirm('Send back 10 dead letters')
  await tab.sees('Sent back 10 dead letters.')

  await tab.follow('Show all errors')
  await tab.press('Send back all')
  await tab.enter('Rate, in messages a second', '0.01')
  await tab.sees('1 of 30.', tab.get('dialog'))
  await tab.confirm('Stop')
  await tab.sees('Stopped. Sent back 1 of 30 dead letters.')

  await orders.configure({ limits: { maxLength: 38 } })
  await tab.press('Send back all')
  await tab.confirm('Send back 29 dead letters')
  await tab.sees('Sent back 27 of 29 dead letters. 2 letters stayed, because the queue is full')
  expect([await orders.stats(), await refused.stats()]).toMatchObject([{ ready: 38 }, { ready: 2 }])
})

it.each([
  ['its own letter', false],
  ['a letter routed with all: true', true],
])('begins the repair of %s with the stored input, so a schema converts it once', async (_, isRouted) => {
  const { backend, watched } = onSqlite()
  const orders = new Queue('orders', { backend, schema: WRAPPING, maxDeliveries: 1 })
  await orders.enqueue({ euros: 25 }, { id: 'order-0' })
  const source = orders.source({ until: 'empty' })
  const routed = isRouted ? source.pipe(deadLetter({ to: new Queue('refused', { backend }), all: true })) : source
  await run(routed.pipe(mergeMap(() => Promise.reject(new Error('no zip')), 1)), { onFailure() {} })
  const tab = await open(await serve(watched), 'queues/orders/messages/order-0')
  await tab.press('Edit payload')
  await editorOf(tab).fill((await editorOf(tab).inputValue()).replace('25', '25, "zip": 1'))
  await tab.confirm(isRouted ? 'Save and send back' : 'Save and requeue')
  await tab.sees('is back in “orders”')
  expect((await claim(orders)).payload).toEqual({ order: { euros: 25, zip: 1 } })
})

it.each([
  ['a schema', { schema: WRAPPING }, 'has changed this payload', 'has transformed the payload', 'may arrive wrong'],
  [
    'the codec of the other queue',
    { otherCodec: ENVELOPE },
    'may be encoded with the codec',
    'cannot convert',
    'is back in',
  ],
])(
  'refuses to send back a payload that %s has changed, and warns of its edit',
  async (_, options, doubt, refusal, notice) => {
    const { backend, watched } = onSqlite()
    const { refused } = await refuseOrders(backend, ['late'], options)
    const tab = await open(await serve(watched), 'queues/orders/dead')
    await tab.follow('order-0')
    await tab.get('button', 'Edit payload').waitFor()
    await tab.press('Send back')
    await tab.confirm('Send back')
    await tab.sees(refusal, tab.get('alert'))
    expect(await refused.size()).toBe(1)
    await tab.confirm('Close')
    await tab.press('Edit payload')
    await tab.sees(doubt, tab.get('dialog'))
    await editorOf(tab).fill('{"zip": 1}')
    await tab.confirm('Save and send back')
    await tab.sees(notice)
  },
)

it('shows a row that was set aside, and offers no way back', async () => {
  const { backend, watched } = onSqlite()
  const { refused } = await refuseOrders(backend, errorsOf(2))
  await setRowAside(new Queue('files', { backend, onWarning: () => {} }), refused)
  const tab = await open(await serve(watched), 'queues/refused/dead')
  const rows = tab.get('region', 'Set aside in “files”')
  await tab.sees('Error: no price', rows)
  await tab.lists(rows.getByRole('button'), [])
  expect([...(await tab.flaws(NARROW, 'dark')), ...(await tab.flaws(WIDE, 'light'))]).toEqual([])
  await tab.follow('a.csv, part 1')
  await tab.sees('A row is only a part of a message, so it cannot be sent back.')
  await tab.lists(tab.get('main').getByRole('button'), ['Purge'])
  await tab.press('Purge')
  await tab.sees('Purge 1 row? The store deletes “a.csv, part 1” of “files” from “refused”', tab.get('dialog'))
})

it.each([
  [{ readOnly: true }, [], []],
  [{ hidePayloads: true }, ['Purge', 'Requeue'], ['Purge', 'Send back']],
])('offers no edit with %j', async (options, ofOwn, ofRouted) => {
  const { backend, watched } = onSqlite()
  await addDeadLetters((await refuseOrders(backend, ['late'])).orders, ['late'])
  const tab = await open(await serve(watched, options))
  for (const [id, buttons] of Object.entries({ 'dead-0': ofOwn, 'order-0': ofRouted })) {
    await tab.go('queues/orders/dead?search=late')
    await tab.follow(id)
    await tab.sees('Fix the cause')
    await tab.lists(tab.get('main').getByRole('button'), buttons)
  }
})
