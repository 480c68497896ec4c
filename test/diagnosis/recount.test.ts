/** The count of a holder's letters stays true, and reads few of them after the usual changes. */
import { memoryBackend } from 'millrace/memory'
import { VirtualTimeScheduler } from 'rxjs'
import { expect, it, vi } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { headersOfOrigin, originOf } from '../../src/contract/reserved/origin.ts'
import { LetterCensus } from '../../src/diagnosis/dead/census.ts'
import { queueOn } from '../support/queues.ts'
import { Random } from '../support/random.ts'

const HOMES = ['orders', 'mails', 'bills']

function setUp(options = {}) {
  const scheduler = new VirtualTimeScheduler()
  const store = memoryBackend({ scheduler })
  const holder = queueOn(store, options)
  const read = { messages: 0, payloadBytes: 0, onPage: async () => {} }
  const open = (name: string, owner) => {
    const driver = store.open(name, owner)
    for (const verb of ['list', 'deadLetters'] as const) {
      const original = driver[verb].bind(driver)
      vi.spyOn(driver, verb).mockImplementation(async (...request) => {
        const page = await original(...request)
        read.messages += page.items.length
        for (const { bytes } of page.items) read.payloadBytes += bytes.byteLength
        await read.onPage()
        return page
      })
    }
    return driver
  }
  const census = new LetterCensus({ open, scheduler } as never, holder.name)
  let ids = 0
  const add = (count: number, more = {}) =>
    holder.enqueueAll(
      range(count).map(() => {
        const [id, queue] = [`m${ids}`, HOMES[ids++ % HOMES.length]]
        return { id, payload: 'x', headers: headersOfOrigin({ queue, id, reason: 'no', attempts: 1 }), ...more }
      }),
    )
  async function poll() {
    read.messages = 0
    scheduler.frame += 1
    const stats = await holder.stats()
    await census.update({ held: { byHome: new Map(), isWhole: false }, stats }, stats)
    return Object.fromEntries([...census.result.byHome].map(([home, { count, latest }]) => [home, [count, latest.at]]))
  }
  async function truth() {
    const all = [...(await Array.fromAsync(holder.peek())), ...(await Array.fromAsync(holder.deadLetters))]
    const byHome = Map.groupBy(all, ({ headers }) => originOf(headers).queue)
    const newestOf = (letters) => Math.max(...letters.map(({ enqueuedAt }) => enqueuedAt))
    return Object.fromEntries([...byHome].map(([home, letters]) => [home, [letters.length, newestOf(letters)]]))
  }
  return { holder, read, add, poll, truth }
}

type Rig = ReturnType<typeof setUp>
const take = async ({ holder }: Rig) => (await holder.tryReceive()).ack()
const kill = async ({ holder }: Rig) => (await holder.tryReceive()).deadLetter('no')

it.each<[string, object, (rig: Rig) => Promise<unknown>]>([
  ['a new letter', {}, ({ add }) => add(1)],
  ['a new letter that drops the oldest', { limits: { maxLength: 600, whenFull: 'dropOldest' } }, ({ add }) => add(1)],
  ['a new letter and a taken one', {}, (rig) => rig.add(1).then(() => take(rig))],
  ['a new letter that a worker gives up', {}, (rig) => rig.add(1).then(() => kill(rig))],
  ['a new letter with a priority', {}, ({ add }) => add(1, { priority: 1 })],
])('after %s, the count is true and reads few letters, without a payload', async (_, options, change) => {
  const rig = setUp(options)
  await rig.add(600, { priority: 2 })
  await rig.poll()
  let messages = 0
  for (const _ of range(30)) {
    await change(rig)
    await rig.poll()
    messages += rig.read.messages
  }
  expect(await rig.poll()).toEqual(await rig.truth())
  expect(messages / 30).toBeLessThan(80)
  expect(rig.read.payloadBytes).toBe(0)
})

it('letters that arrive during each recount do not make it read all', async () => {
  const { read, add, poll, truth } = setUp()
  await add(600)
  read.onPage = async () => void (await add(1))
  await poll()
  for (const _ of range(5)) {
    await poll()
    expect(read.messages).toBeLessThan(80)
  }
  read.onPage = async () => {}
  expect(await poll()).toEqual(await truth())
})

it('forgets the time of the newest letters when they are cancelled one by one', async () => {
  const { holder, add, poll, truth } = setUp()
  for (const _ of range(200)) await add(1).then(poll)
  await add(40, { headers: headersOfOrigin({ queue: 'other', id: 'a', reason: 'no', attempts: 1 }) })
  for (let id = 199; id > 100; id -= 3) {
    await holder.cancel(`m${id}`)
    expect(await poll()).toEqual(await truth())
  }
})

it.each([1, 2, 3])('stays true through removals, requeues and priorities, with the seed %i', async (seed) => {
  const [rig, random] = [setUp(), new Random(seed)]
  const { holder, add } = rig
  const below = (bound: number) => random.below(bound)
  const changes = [
    () => add(1 + below(12), { priority: below(3) }),
    () => holder.cancel(`m${below(200)}`),
    () => take(rig),
    () => kill(rig),
    () => holder.deadLetters.requeueAll(),
    async () => (await holder.tryReceive()).requeue({ delayMs: below(3) }),
  ]
  await add(150, { priority: 1 })
  for (const _ of range(40)) {
    await add(1, { priority: below(3) })
    for (const _ of range(below(3))) await random.pick(changes)()
    expect(await rig.poll()).toEqual(await rig.truth())
  }
})
