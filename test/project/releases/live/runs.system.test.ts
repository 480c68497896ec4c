/** Workers of 3bc13bf meet the runs that today's code has begun, as in a rolling deploy. */
import * as library from 'millrace/workflow'
import { expect, it } from 'vitest'
import { startStores } from '../../../support/releases/stores/stores.js'
import { ignoreStalls } from '../../../support/steady-clock.js'
import { until } from '../../../support/wait.js'
import { openShop } from './children/shop.js'
import { Process } from './process.js'

ignoreStalls()

const { empty } = await startStores()

/** Today's worker takes each run to this step. Each then gets another kind of message. */
const LAST_STEPS = { 'open-step': 'b', 'half-map': 'map', wait: 'go', 'pending-cancel': 'go', votes: 'vote' }

async function votes(_steps: unknown, _input: unknown, run: library.Run): Promise<unknown[]> {
  return [await run.do('a', ({ attempt }) => attempt), await run.receive('vote'), await run.receive('vote')]
}

it.each(['sqlite', 'redis'] as const)('on %s, a worker of 3bc13bf leaves the runs of today whole', async (kind) => {
  const store = empty(kind)
  const old = new Process('3bc13bf', store)
  const { orders, tasks, functions, handled, work } = openShop(library, store.backend(), 'new', { leaseMs: 600_000 })
  let stop = work(['early'])
  functions.votes = votes
  // The stop leaves this closure due, so the old worker gets the record itself.
  const interrupted = new Promise((resolve) => {
    functions.closure = (_steps, _input, run) => run.do('a', () => Promise.reject(resolve(stop())))
  })
  for (const [id, step] of Object.entries(LAST_STEPS)) {
    await orders.start(null, { id })
    await until(`${id} is at ${step}`, async () => (await orders.status(id)).steps.at(-1)?.name === step)
  }
  await orders.start(null, { id: 'closure' })
  await interrupted

  await old.ask('workInShop', ['early', 'late', 'narrow'])
  expect(await old.ask('callOrders', 'send', 'wait', 'go', 'old value')).toBe('sent')
  expect(await old.ask('callOrders', 'cancel', 'pending-cancel')).toBe('cancelling')
  for (const vote of ['yes', 'no']) await orders.post('votes', 'vote', vote)
  functions.timed = () => 'in time'
  await orders.start(null, { id: 'timed', timeoutMs: 3_600_000 })
  const ids = [...Object.keys(LAST_STEPS), 'closure', 'timed']
  await expect
    .poll(() => old.ask('refused'))
    .toEqual(expect.arrayContaining(ids.map((id) => expect.stringContaining(id))))
  await until('the old worker has done the steps', async () => (await tasks.narrow.stats()).forwardedTotal >= 2)
  // An old worker can still begin a run that today's code has only started.
  await orders.start(null, { id: 'done' })
  expect(await orders.outcome('done')).toEqual({ state: 'done', result: 'old:a' })
  await old.ask('stop')
  for (const id of ids) expect(await orders.status(id)).toMatchObject({ state: 'running', blocked: undefined })

  functions.closure = (_steps, _input, run) => run.do('a', ({ attempt }) => attempt)
  stop = work()
  const ends = await Promise.all(ids.map((id) => old.ask('callOrders', 'outcome', id)))
  await stop()
  expect(ends).toMatchObject([
    { result: ['new:a', 'old:b', 'new:c'] },
    { result: ['new:a', 'old:0', 'old:1', ...[...'23456789'].map((step) => expect.stringContaining(step))] },
    { result: ['new:a', 'old value', 'new:b'] },
    { state: 'cancelled' },
    { result: [1, 'yes', 'no'] },
    { result: 1 },
    { result: 'in time' },
  ])
  expect(handled).toContain('pending-cancel/undo-a')
  expect(handled).toEqual([...new Set(handled)])
})
