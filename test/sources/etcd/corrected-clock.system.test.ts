/** A worker in a child process has a wall clock that is set wrong, and then corrected. The clock of the test is right. */
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.js'
import { Child } from '../../support/child.js'
import { DriverClient } from '../../support/driver-client.js'
import { startEtcd } from '../../support/servers/etcd-server.js'
import { ignoreStalls } from '../../support/steady-clock.js'

ignoreStalls()

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const program = await bundled(new URL('children/wrong-clock.ts', import.meta.url))
const server = await startEtcd()
afterAll(() => server.stop())
let tests = 0

function start() {
  const prefix = `clock-${++tests}/`
  const backend = etcdBackend({ hosts: server.url, prefix })
  onTestFinished(() => backend.close())
  const child = new Child<{ nth: number; answer: unknown }>(program, [server.url, prefix])
  let calls = 0
  async function worker(name: string, ...args: unknown[]) {
    const nth = ++calls
    child.tell({ nth, name, args })
    return (await child.hear((said) => said.nth === nth)).answer
  }
  return { backend, worker, queue: new Queue<string>('q', { backend }) }
}

it.each([2, -2])('after a clock was %i hours ahead, new messages have their right times', async (hours) => {
  const { queue, worker } = start()
  await worker('setClock', hours * HOUR_MS)
  await worker('setClock', 0)
  await queue.enqueue('reminder', { delayMs: HOUR_MS })
  await queue.enqueue('code', { ttlMs: 10 * MINUTE_MS })
  await worker('enqueue', 'own reminder', { id: 'own', delayMs: HOUR_MS })
  expect([await worker('tryTake'), await worker('tryTake')]).toEqual(['code', undefined])
  expect(Math.round(((await queue.get('own')).dueAt - Date.now()) / HOUR_MS)).toBe(1)
})

it('a clock that is set back warns of the delays from before, and a retry ends such a delay', async () => {
  const { worker } = start()
  await worker('setClock', HOUR_MS)
  await worker('enqueue', 'job', { id: 'a', delayMs: MINUTE_MS })
  expect(await worker('warnings')).toEqual([])
  await worker('setClock', 0)
  expect(await worker('warnings')).toEqual(['MILLRACE_CLOCK_SET_BACK'])
  await worker('retry', 'a')
  expect(await worker('tryTake')).toBe('job')
})

it('a clock that is set back behind its start is followed too', async () => {
  const { queue, worker } = start()
  await worker('setClock', -2 * HOUR_MS)
  const { id } = await worker('enqueue', 'job')
  expect(Math.round(((await queue.get(id)).enqueuedAt - Date.now()) / HOUR_MS)).toBe(-2)
})

it.each([2, -2])('claims from before, during and after an error of %i hours stay live', async (hours) => {
  const { queue, worker } = start()
  await queue.enqueueAll(['before', 'during', 'after'].map((payload) => ({ payload })))
  const claims: unknown[] = []
  for (const offMs of [0, hours * HOUR_MS, 0]) {
    await worker('setClock', offMs)
    claims.push(await worker('claim'))
  }
  for (const claim of claims) expect(await worker('ack', claim)).toBe('acked')
  expect(await queue.stats()).toMatchObject({ ackedTotal: 3, ready: 0, claimed: 0 })
})

it('a claim that another process has extended meanwhile stays live', async () => {
  const { backend, queue, worker } = start()
  await queue.enqueue('job')
  await worker('setClock', 2 * HOUR_MS)
  const claim = await worker('claim')
  const [{ state }] = await new DriverClient(backend, 'q').driver.renew([{ ...claim, leaseMs: 20 * MINUTE_MS }])
  await worker('setClock', 0)
  expect([state, await worker('ack', claim)]).toEqual(['renewed', 'acked'])
})

it('a shared limit counts the permits of each process, and each for one window', async () => {
  const { backend, worker } = start()
  const wish = (id: string) => ({ kind: 'permit', id, limit: 3, perMs: HOUR_MS, cost: 1, validMs: 0, withinMs: 0 })
  const { driver } = new DriverClient(backend, '@limit/api')
  await worker('setClock', 2 * HOUR_MS)
  await worker('book', wish('with the wrong clock'))
  await worker('setClock', 0)
  await driver.book('', { wish: wish('of the other process') })
  await worker('book', wish('after the correction'))
  const refusals = [await driver.book('', { wish: wish('a') }), await worker('book', wish('b'))]
  const full = { isGranted: false, used: 3, waitMs: expect.toSatisfy((ms) => ms < 1.1 * HOUR_MS) }
  expect(refusals).toMatchObject([full, full])
})

it('a delay ends under a stub of Date.now that stands still', async () => {
  const { worker } = start()
  await worker('stopClock')
  await worker('enqueue', 'job', { delayMs: 2_500 })
  expect(await worker('take')).toBe('job')
})

it("a start with a wrong clock counts towards the queue's rate for one window", async () => {
  const { queue, worker } = start()
  await queue.configure({ rate: { limit: 1, perMs: 10 * MINUTE_MS } })
  await queue.enqueueAll(['first', 'second'].map((id) => ({ id, payload: id })))
  await worker('setClock', 2 * HOUR_MS)
  expect(await worker('tryTake')).toBe('first')
  await worker('setClock', 0)
  const { limit, until } = await queue.explain('second')
  expect([limit, Math.ceil((until - Date.now()) / (15 * MINUTE_MS))]).toEqual(['rate', 1])
})
