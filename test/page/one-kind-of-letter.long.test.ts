/** A routed letter looks like any other dead letter in Chromium, and each Purge button deletes what stands beside it. */
import { deadLetter, mergeMap, Queue, retryLater, run } from 'millrace'
import { expect, it } from 'vitest'
import { addDeadLetters, idsOf, onSqlite } from '../support/page/stores.ts'
import { NARROW, serve, type Tab, useBrowser, WIDE } from '../support/page/tab.real-time.ts'

const { open } = useBrowser()
const focusOf = (tab: Tab) => tab.page.locator(':focus')

/** `order-0` to `order-11` fail three times. The even ones stay in `orders`, unless `keepsHalf` is false. */
async function failOrders({ keepsHalf = true } = {}) {
  const { backend, watched } = onSqlite()
  const orders = new Queue<number>('orders', { backend, maxDeliveries: 3 })
  const refused = new Queue<number>('refused', { backend })
  const charge = ({ payload }) => Promise.reject(new Error(`no funds for customer c${payload}`))
  for (const parity of [0, 1]) {
    const numbers = [0, 2, 4, 6, 8, 10].map((even) => even + parity)
    await orders.enqueueAll(numbers.map((at) => ({ id: `order-${at}`, key: at < 8 ? 'acme' : 'globex', payload: at })))
    const source = orders.source({ until: 'idle' }).pipe(retryLater({ baseMs: 1 }))
    const routed = keepsHalf && parity === 0 ? source : source.pipe(deadLetter({ to: refused }))
    await run(routed.pipe(mergeMap(charge, 1)), { onFailure() {} })
  }
  return { backend, orders, refused, address: await serve(watched) }
}

it('shows on the first screen which queue fails, with no further request, also after a take', async () => {
  const { refused, address } = await failOrders({ keepsHalf: false })
  await refused.take()
  const tab = await open(address)
  await tab.sees(/^orders Failing .* 11 warning: 11 messages died, .* no funds for customer c# /, tab.row('orders'))
  await tab.sees(/^refused Holds dead letters /, tab.row('refused'))
  const paths = tab.requests.map((url) => new URL(url).pathname).filter((path) => !path.includes('.'))
  expect([...new Set(paths)].sort()).toEqual(['/', '/about', '/queues', '/schedules'])
  await tab.follow('Dead letters')
  await tab.lists(tab.namesIn('Queues with dead letters'), ['orders'])
})

it.each([
  ['orders', 'order-2'],
  ['orders', 'order-1'],
  ['refused', 'order-1'],
])('finds a letter in %s by the id %s, with the same state, attempts and Purge', async (queue, id) => {
  const { orders, refused, address } = await failOrders()
  const tab = await open(address, `queues/${queue}`)
  await tab.enter('Find by id', id)
  await tab.sees(/Attempts 3 .*Died /, tab.get('region', 'Details'))
  await tab.sees(`${id} Dead Purge Edit payload`)
  await tab.sees('Error: no funds for customer', tab.get('region', 'Errors'))
  await tab.press('Purge')
  await tab.sees(`Purge 1 dead letter? The store deletes “${id}”`, tab.get('dialog'))
  await tab.confirm('Purge dead letter')
  await tab.sees(`Dead letter “${id}” is purged.`)
  await tab.lists(focusOf(tab), [id])
  await orders.deadLetters.requeueAll()
  await orders.deadLetters.requeueAll({ from: refused })
  const left = await idsOf(orders.peek())
  expect([left.length, left.includes(id)]).toEqual([11, false])
})

it('lets the user choose if letters of two queues have one id, and goes back in one step', async () => {
  const { refused, address } = await failOrders()
  await refused.enqueue(0, { headers: { 'millrace-queue': 'mails', 'millrace-id': 'order-1' } })
  const tab = await open(address, 'queues/refused')
  await tab.enter('Find by id', 'order-3')
  await tab.get('button', 'Send back').waitFor()
  await tab.page.goBack()
  await tab.enter('Find by id', 'order-1')
  await tab.sees(/order-1 orders Dead .* order-1 mails Dead/, tab.get('table', 'Messages'))
  await expect.poll(() => tab.text()).not.toMatch(/unknown/i)
})

it('lists both kinds in the first queue, and says which letters a purge leaves', async () => {
  const { orders, refused, address } = await failOrders()
  const tab = await open(address, 'queues/orders/dead')
  const [own, routed] = [tab.get('region', 'In “orders”'), tab.get('region', 'In “refused”')]
  for (const card of [own, routed]) await tab.sees(/6 letters Error: no funds for customer c# .* Newest of 6: /, card)
  expect(await tab.text()).not.toMatch(/globex|acme/)
  expect([...(await tab.flaws(NARROW, 'dark')), ...(await tab.flaws(WIDE, 'light'))]).toEqual([])
  await tab.press('Purge all', own)
  await tab.sees('This cannot be undone. The dead letters in “refused” stay.', tab.get('dialog'))
  await tab.confirm('Purge 6 dead letters')
  await tab.sees('Purged 6 dead letters. The dead letters in “refused” stay.')
  expect([await orders.stats(), await refused.stats()]).toMatchObject([{ dead: 0 }, { ready: 6 }])
})

it('says on the page of one error that routed letters are left out', async () => {
  const { address } = await failOrders()
  const tab = await open(address, `queues/orders/dead?error=${encodeURIComponent('Error: no funds for customer c#')}`)
  await tab.sees('This list leaves out the dead letters in “refused”.')
  expect(await tab.flaws(NARROW, 'dark')).toEqual([])
})

it('offers no button for a whole group beside the few of its letters that a filter shows', async () => {
  const { orders, address } = await failOrders()
  const tab = await open(address, 'queues/orders/dead?text=c1')
  const own = tab.get('region', 'In “orders”')
  await tab.lists(own.getByRole('button'), ['Purge all that match', 'Requeue all that match'])
  await tab.lists(tab.get('region', 'In “refused”').getByRole('button'), [
    'Purge all that match',
    'Send back all that match',
  ])
  await tab.press('Purge all that match', own)
  await tab.confirm('Purge 1 dead letter')
  await tab.sees('Purged 1 dead letter.')
  expect(await orders.stats()).toMatchObject({ dead: 5 })
})

it('says before a removal which dead letters go, and which stay', async () => {
  const tab = await open((await failOrders()).address)
  for (const [queue, text] of [
    ['orders', 'The dead letters in “refused” stay.'],
    ['refused', 'also delete its messages, which include dead letters of “orders”'],
  ]) {
    await tab.go(`queues/${queue}`)
    await tab.get('heading', queue).waitFor()
    await tab.press('Remove queue')
    await tab.sees(text, tab.get('dialog'))
  }
})

it('moves the focus to the heading when a requeue removes its button', async () => {
  const { backend, watched } = onSqlite()
  await addDeadLetters(new Queue('orders', { backend }), ['late', 'no zip'])
  const tab = await open(await serve(watched), 'queues/orders/messages/dead-0')
  await tab.press('Requeue')
  await tab.lists(focusOf(tab), ['dead-0'])
  await tab.go('queues/orders/dead')
  await tab.press('Requeue all')
  await tab.confirm('Requeue 1 dead letter')
  await tab.sees('No dead letters')
  await tab.lists(focusOf(tab), ['Dead letters'])
})
