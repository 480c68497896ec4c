/** A release that cannot send letters back shares its queues with one that can. */
import { join } from 'node:path'
import { expect, inject, it, onTestFinished } from 'vitest'
import { failAll } from '../../../support/queue/letters/routing.js'
import { queueOn } from '../../../support/queues.js'
import { KINDS, startStores } from '../../../support/releases/stores/stores.js'
import { ignoreStalls } from '../../../support/steady-clock.js'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })
const load = (entry: string) => import(join(inject('releases'), '9bc5c828', 'bundle', `${entry}.js`))
const old = await load('index')

const CASES = [...KINDS, 'postgres'].flatMap((kind) => [1, 2].map((stores) => ({ kind, stores })))

it.each(CASES)('the letters that 0.11.0 has routed return to it, on $stores of $kind', async ({ kind, stores }) => {
  const places = Array.from({ length: stores }, () => empty(kind))
  const { [`${kind}Backend`]: oldBackend } = await load(`sources/${kind}/index`)
  const oldBackends = places.map(({ url }) => oldBackend(url))
  onTestFinished(async () => void (await Promise.all(oldBackends.map((backend) => backend.close()))))
  const oldHome = new old.Queue('orders', { backend: oldBackends[0] })
  const to = new old.Queue('refused', { backend: oldBackends.at(-1) })
  const own = { id: 'a', key: 'acme', priority: 3, headers: { trace: 't' } }
  await oldHome.enqueue(1, own)
  const fail = old.mergeMap(() => Promise.reject(new Error('no')), 1)
  await old.drain(old.pipe(oldHome.source(), old.deadLetter({ to, when: () => true }), fail), { onFailure() {} })
  const outcome = await oldHome.outcome('a')

  const backends = places.map((store) => store.backend())
  const [home, from] = [queueOn(backends[0], {}, 'orders'), queueOn(backends.at(-1), {}, 'refused')]
  expect(await home.get('a')).toMatchObject({ state: 'dead', reason: 'Error: no' })
  expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
  await failAll(home, from)
  expect(await oldHome.outcome('a')).toEqual(outcome)
  expect(await home.deadLetters.requeue('a', { from, payload: 2 })).toEqual({ requeued: 1, left: [] })
  const delivery = await oldHome.receive()
  expect(delivery).toMatchObject({ ...own, payload: 2, attempt: 1 })
  expect(await delivery.ack()).toBe('settled')
})
