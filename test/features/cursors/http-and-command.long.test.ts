/** Cursors over HTTP and in the command. */
import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { millrace, openStore } from '../../support/cli/in-process.ts'
import { workOn } from '../../support/diagnosis/shop.ts'
import { served } from '../../support/http/client.ts'
import { operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'
import { HOW_FAR, importHalf, STATES } from './half-done.ts'

async function setUp() {
  const backend = storeOf('memory')
  const queue = queueOn(backend, {}, 'q')
  await queue.enqueue('file', { id: 'a' })
  return { backend, queue, ...operatorOf(backend) }
}

it('a client stores a cursor with extend, release and fail, and gets it with the next delivery', async () => {
  const { queue, ask } = await setUp()
  const { token } = await ask('/queues/q/receive', {})
  for (const cursor of [1, { page: 2, after: null }, null]) await ask('/queues/q/extend', { token, cursor })
  expect((await ask('/queues/q/explain?id=a')).cursor).toEqual({ page: 2, after: null })
  await ask('/queues/q/release', { token, cursor: 3 })
  const second = await ask('/queues/q/receive', {})
  expect(second.cursor).toBe(3)
  await ask('/queues/q/fail', { token: second.token, cursor: 4 })
  expect(await queue.explain('a')).toMatchObject({ attempt: 2, cursor: 4 })
})

it('the job of a client outlasts its failures as a step, and a retry of the run keeps its cursor', async () => {
  const backend = storeOf('memory')
  const queue = queueOn(backend, { maxDeliveries: 2, advanceResetsAttempts: true }, 'q')
  const order = workOn(new Workflow('order', { backend }), (run) => run.step('import', queue, 'file'))
  const { receive, call } = await served(queue)
  await order.start(null, { id: 'r' })
  for (const cursor of [1, 2, 3, undefined]) {
    const { id, token } = await receive()
    await call('fail', { token, cursor })
    await queue.retry(id)
  }
  expect((await order.outcome('r')).state).toBe('failed')
  await order.retry('r')
  expect(await receive()).toMatchObject({ attempt: 1, cursor: 3 })
})

it('the server refuses a cursor that is too large, and the client keeps its claim', async () => {
  const { ask, call } = await setUp()
  const { token } = await ask('/queues/q/receive', {})
  const refused = await call('/queues/q/release', { token, cursor: 'x'.repeat(65_535) })
  expect(refused).toMatchObject({ status: 413, body: { message: expect.stringContaining('maxCursorBytes') } })
  expect(await ask('/queues/q/ack', { token })).toEqual({ state: 'acked' })
})

it('each route that shows a cursor hides it with hidePayloads', async () => {
  const { backend, queue, ask } = await setUp()
  await queue.enqueue('file', { id: 'b' })
  const [held, dead] = [await queue.receive(), await queue.receive()]
  for (const delivery of [held, dead]) delivery.advance('secret')
  await Promise.all([held.extend(60_000), dead.deadLetter('no')])
  const hiding = operatorOf(backend, { hidePayloads: true })
  const ofOne = ['a', 'b'].flatMap((id) => [`explain?id=${id}`, `message?id=${id}`])
  for (const route of [...ofOne, 'peek', 'dead-letters', 'messages?state=claimed', 'history']) {
    expect(JSON.stringify(await ask(`/queues/q/${route}`)), route).toContain('secret')
    expect(JSON.stringify(await hiding.ask(`/queues/q/${route}`)), route).not.toMatch(/secret|cursor/i)
  }
})

it('the command prints the cursor of a message', async () => {
  const { url, queue } = await openStore()
  await queue.enqueue('file', { id: 'a' })
  const delivery = await queue.receive()
  delivery.advance({ row: 7 })
  await delivery.release()
  expect((await millrace('why', url, 'q', 'a')).out).toContain('Cursor: {"row":7}')
  expect(JSON.parse((await millrace('why', url, 'q', 'a', '--json')).out).cursor).toEqual({ row: 7 })
  expect((await millrace('peek', url, 'q')).out).toContain('cursor {"row":7}')
})

it('the command says how far a file is across its deliveries, in each state', async () => {
  const { url, backend } = await openStore()
  await importHalf(backend)
  const calls = STATES.flatMap((state) => [
    ['why', state],
    ['peek', '--state', state],
  ])
  for (const [verb, ...words] of [...calls, ['dead', '--id', 'dead']]) {
    const { out } = await millrace(verb, url, 'files', ...words)
    expect(out).toContain(HOW_FAR)
    expect(out).not.toMatch(/cursor|partsDone/i)
  }
  expect((await millrace('why', url, 'files', 'claimed')).out).toContain('waits for a RetryAfter in a concurrency slot')
})

it('the routes say how far a file is in place of its stored cursor, unless they hide payloads', async () => {
  const { backend, ask } = await setUp()
  await importHalf(backend)
  const hiding = operatorOf(backend, { hidePayloads: true })
  for (const route of ['history', ...STATES.flatMap((state) => [`message?id=${state}`, `messages?state=${state}`])]) {
    const answer = JSON.stringify(await ask(`/queues/files/${route}`))
    expect(answer, route).toContain(`"parts":"${HOW_FAR}"`)
    expect(answer, route).not.toMatch(/cursor|base64/i)
    expect(JSON.stringify(await hiding.ask(`/queues/files/${route}`)), route).not.toContain(HOW_FAR)
  }
  const diagnoses = await Promise.all([ask, hiding.ask].map((each) => each('/queues/files/diagnose')))
  expect(diagnoses.map((each) => JSON.stringify(each).includes(HOW_FAR))).toEqual([true, false])
})
