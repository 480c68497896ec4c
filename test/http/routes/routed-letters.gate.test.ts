import { bytes } from 'millrace'
import type { DashboardOptions } from 'millrace/http'
import { describe, expect, it } from 'vitest'
import { messagesOf } from '../../support/cli/in-process.ts'
import { refuseOrders, setRowAside } from '../../support/diagnosis/routed.ts'
import { refusal } from '../../support/http/client.ts'
import { bury, idsOf, killAll, LOCAL_STORES, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'
import { faultsOf } from './described.ts'

const [COUNT, REQUEUE] = ['/queues/orders/count-dead', '/queues/orders/requeue-dead']
const from = 'refused'
const ERRORS = ['no zip 0', 'no zip 1', 'late']

async function setUp(options: Partial<DashboardOptions> = {}, errors = ERRORS, kind = 'memory') {
  const backend = storeOf(kind)
  return { backend, ...(await refuseOrders(backend, errors)), ...operatorOf(backend, options) }
}

describe.each(LOCAL_STORES)('routed letters on %s', (kind) => {
  it('show in both queues, and those of one error go back', async () => {
    const { ask, orders } = await setUp({}, ERRORS, kind)
    const error = 'Error: no zip #'
    expect(await ask('/queues/orders/history')).toMatchObject({ routedTo: [from] })
    expect((await ask('/queues/orders/message?id=order-1')).explanation).toMatchObject({ movedTo: from })
    const groups = [{ error, count: 2, newest: { origin: { id: 'order-1' } } }, { count: 1 }]
    expect((await ask('/queues/refused/dead-groups')).routed).toMatchObject([{ origin: 'orders', count: 3, groups }])
    expect((await ask('/queues/refused/search?origin=orders&error=Error: no zip %23')).messages).toHaveLength(2)
    expect(await ask(COUNT, { from, error })).toMatchObject({ count: 2, isDone: true })
    expect(await ask(REQUEUE, { from, error })).toEqual({ count: 2, left: [], isDone: true })
    expect(await messagesOf(orders)).toMatchObject([{ id: 'order-0', key: 'c0', priority: 3 }, { id: 'order-1' }])
    expect((await ask('/queues/refused/dead-groups')).routed).toMatchObject([{ count: 1 }])
  })

  it('go back once in a series of steps, although they fail again', async () => {
    const { steps, failAll } = await setUp(
      {},
      times(130, () => 'late'),
      kind,
    )
    const taken = await steps(REQUEUE, { from, all: true, limit: 50 }, failAll)
    expect(taken.map(({ count }) => count)).toEqual([50, 50, 30])
  })

  it('get a new payload digit for digit, as own letters do, which lose their cursor', async () => {
    const { ask, orders } = await setUp({}, ERRORS, kind)
    await orders.enqueue('old', { id: 'own' })
    const delivery = await orders.receive()
    delivery?.advance(7)
    await delivery?.deadLetter('broken')
    await ask(REQUEUE, '{"ids": ["own"], "payload": null}')
    await ask(REQUEUE, '{"ids": ["order-1"], "from": "refused", "payload": 12345678901234567890}')
    expect((await messagesOf(orders)).map(({ id, text, cursor }) => [id, text, cursor])).toEqual([
      ['own', '"old"', expect.anything()],
      ['order-1', '12345678901234567890', undefined],
    ])
  })
})

it('groups routed letters as the OpenAPI file says', async () => {
  const { ask } = await setUp()
  const [routed] = (await ask('/queues/refused/dead-groups')).routed
  expect(faultsOf({ $ref: '#/components/schemas/RoutedLetters' }, routed)).toEqual([])
})

it('finds each letter by its first id, also while another search runs', async () => {
  const { ask } = await setUp()
  const ids = ['order-0', 'order-2']
  const answers = await Promise.all(ids.map((id) => ask(`/queues/refused/search?originId=${id}`)))
  expect(answers).toMatchObject(ids.map((id) => ({ messages: [{ origin: { id } }] })))
})

it('sends letters back that have died in the other queue too', async () => {
  const { ask, refused } = await setUp()
  await killAll(refused)
  expect(await ask(REQUEUE, { from, all: true })).toMatchObject({ count: 3 })
  expect(await refused.stats()).toMatchObject({ dead: 0 })
})

it('says why letters stay, and counts no row', async () => {
  const { ask, orders, refused } = await setUp()
  await setRowAside(orders, refused)
  await orders.enqueue('newer', { id: 'order-0', ifExists: 'again' })
  await orders.configure({ limits: { maxLength: 2 } })
  expect(await ask(COUNT, { from, all: true })).toMatchObject({ count: 3 })
  const { count, left } = await ask(REQUEUE, { from, all: true })
  expect([count, left.map(({ why }) => why).sort()]).toEqual([1, ['full', 'id-taken', 'not-a-message']])
  expect(await refused.stats()).toMatchObject({ ready: 3 })
})

it('fills only the queue in the path, and creates none', async () => {
  const { ask, call, backend, orders, refused } = await setUp()
  await refused.enqueue(0, { id: 'stray', headers: { 'millrace-queue': 'ghost', 'millrace-id': 'x' } })
  expect(await call('/queues/ghost/requeue-dead', { from, all: true })).toMatchObject(refusal(404, 'NOT_FOUND'))
  expect(await call(REQUEUE, { from: 'ghost', all: true })).toMatchObject(refusal(404, 'NOT_FOUND'))
  expect(await call(REQUEUE, { from: 'orders', all: true })).toMatchObject(refusal(400, 'INVALID_OPTION'))
  expect(await ask(REQUEUE, { from, ids: ['stray'] })).toMatchObject({ count: 0 })
  expect([await backend.queues(), await messagesOf(orders)]).toEqual([['orders', from], []])
})

describe.each([{ ids: ['d0'] }, { ids: ['order-0'], from }])('the repair of %j', (selection) => {
  const body = { ...selection, payload: 'new' }
  it.each([
    ['bad JSON', {}, JSON.stringify(body).replace('"new"', '{a: 1}'), 400, 'double quotes'],
    ['a large payload', { maxBodyBytes: 4e6 }, { ...body, payload: 'x'.repeat(2e6) }, 413, 'maxPayloadBytes'],
    ['two ids', {}, { ...body, ids: ['d0', 'order-0'] }, 400, 'exactly one id'],
    ['a read-only server', { readOnly: true }, body, 403, 'read-only'],
    ['hidden payloads', { hidePayloads: true }, body, 403, 'hides payloads'],
    ['a client that may not push', { authorize: ({ action }) => action !== 'push' }, body, 403, 'may not use push'],
  ])('is refused for %s, and the letter stays', async (_, options, given, status, text) => {
    const { call, orders, refused } = await setUp(options)
    await bury(orders, ['broken'])
    expect(await call(REQUEUE, given)).toMatchObject({ status, body: { message: expect.stringContaining(text) } })
    expect([await orders.stats(), await refused.stats()]).toMatchObject([{ ready: 0, dead: 1 }, { ready: 3 }])
  })
})

it('refuses to write a payload for another codec', async () => {
  const { call, backend } = await setUp()
  const raw = queueOn(backend, { codec: bytes() }, 'raw')
  await raw.enqueue(Buffer.from('1'), { id: 'a' })
  await (await raw.receive())?.deadLetter('broken')
  expect(await call('/queues/raw/requeue-dead', { ids: ['a'], payload: 2 })).toMatchObject(refusal(400, 'PAYLOAD'))
  expect(await raw.stats()).toMatchObject({ dead: 1 })
})

it.each([
  ['one queue', ({ queue }) => queue === 'orders', [403, 403]],
  ['one path', ({ request }) => request.url.includes('/queues/orders/'), [403, 403]],
  ['reads of the other queue', ({ queue, changes }) => queue === 'orders' || !changes, [200, 403]],
  ['no path of a push', ({ request }) => !request.url.endsWith('/push'), [200, 403]],
  ['a push only for a requeue', ({ action, partOf }) => action !== 'push' || partOf === 'requeue-dead', [200, 200]],
])('obeys an authorize that allows %s', async (_, authorize, statuses) => {
  const { call } = await setUp({ authorize })
  const answers = [await call(COUNT, { from, all: true }), await call(REQUEUE, { from, all: true })]
  expect(answers.map(({ status }) => status)).toEqual(statuses)
  expect(await call(REQUEUE, { all: true })).toMatchObject({ status: 200 })
})

it('with hidden payloads, shows no quote of a letter, and sends the letter back whole', async () => {
  const { ask, orders, refused } = await setUp({ hidePayloads: true }, ['SyntaxError: sesame'])
  const [id] = idsOf(await messagesOf(refused))
  for (const path of [
    'history',
    'messages',
    'dead-groups',
    'search?text=order-0',
    `message?id=${encodeURIComponent(id)}`,
  ]) {
    const text = JSON.stringify(await ask(`/queues/refused/${path}`))
    expect(text, path).toContain('SyntaxError: (hidden)')
    expect(text, path).not.toMatch(/sesame|customer/)
  }
  expect(await ask(COUNT, { from, text: 'sesame' })).toMatchObject({ count: 0 })
  expect((await ask('/queues/refused/search?text=sesame')).messages).toEqual([])
  await ask(REQUEUE, { from, error: 'Error: SyntaxError: (hidden)' })
  expect(await messagesOf(orders)).toMatchObject([{ headers: { trace: 'SyntaxError: sesame' } }])
})
