/** The runs of releases that did not know a feature of their workflow. Stored runs replay these functions, so never change one. */
import type { Run } from 'millrace/workflow'
import { expect } from 'vitest'
import { all } from '../../../../support/releases/stores/expectations.ts'
import { WORKFLOW_KINDS } from '../../../../support/releases/stores/stores.ts'
import { until } from '../../../../support/wait.ts'
import { World } from '../../../../support/workflow/world.ts'
import { openBank } from '../../live/children/bank.js'
import { ALL_ROWS, billing, shipping } from '../../live/children/retries.js'
import { CENTURY_MS, openShop } from '../../live/children/shop.js'
import type { Leftover, Side } from './leftover.ts'

const LONG = { leaseMs: 600_000, keepMs: CENTURY_MS }

/** Serves the workflow of a leftover, with its one run `r`, while `act` runs. */
async function serving({ library, backend, name }: Side, play: (run: Run) => unknown, act): Promise<void> {
  const order = new library.Workflow(name, { backend, ...LONG, onWarning() {} })
  const stop = new AbortController()
  const working = order.work(play, { signal: stop.signal, onFailure() {} })
  await order.start(null, { id: 'r' })
  const reach = (step: string) => until(step, async () => (await order.status('r')).steps.some((s) => s.name === step))
  await act(order, reach)
  stop.abort()
  await working
}

function looping(effects: string[], isDown = false) {
  return async (run: Run) => {
    for (const item of 'ab') {
      const work = () => (isDown ? Promise.reject(new Error('down')) : effects.push(item))
      try {
        await run.do('work', work, { maxDeliveries: 1 })
      } finally {
        await run.do('log', () => effects.push(`log ${item}`))
      }
      if (item === 'a') await run.waitFor('go')
    }
  }
}

const refused = () => Promise.reject(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' }))

/** A record is the same on each backend. */
const RETRIES: Omit<Leftover, 'kinds'>[] = [
  ...['55cebfad', '137cf761'].flatMap((release) =>
    Object.entries({
      'the option of the step': [{ afterRetry: 'repeat' }, {}],
      'a name': [{}, { repeat: ['record'] }],
    }).map(([way, [ofStep, ofRetry]]) => ({
      name: `a run that has failed under ${release} repeats its finally by ${way}`,
      release,
      leave: (old) => serving(old, shipping([]), (order) => order.outcome('r')),
      check: (today) => expectShipped(today, ofStep, ofRetry),
    })),
  ),
  {
    name: 'a refused retry goes on with a name',
    release: '137cf761',
    leave: (old) =>
      serving(old, shipping([]), async (order) => {
        await order.outcome('r').then(() => order.retry('r'))
        expect(await order.outcome('r')).toMatchObject({ reason: expect.stringContaining('cannot go on') })
      }),
    check: (today) => expectShipped(today, {}, { repeat: ['record'] }),
  },
  {
    name: 'a stored late value is refused',
    release: '137cf761',
    leave: (old) =>
      serving(old, billing(), async (order, reach) => {
        await reach('go').then(() => order.send('r', 'approval', 'late'))
        await until('the run has the value', async () => (await order.status('r')).unusedValues.length === 1)
      }),
    check: (today) =>
      serving(today, billing({ whenLate: 'refuse' }), async (order, reach) => {
        await order.send('r', 'go').then(() => reach('approval#2'))
        await order.send('r', 'approval', 'in time')
        expect(await order.outcome('r')).toEqual({ state: 'done', result: 'in time' })
      }),
  },
  {
    name: 'a loop goes on after a retry has repeated one of its steps',
    release: '55cebfad',
    async leave(old) {
      await serving(old, looping([], true), (order) => order.outcome('r'))
      await serving(old, looping([]), (order, reach) => order.retry('r').then(() => reach('go')))
    },
    async check(today) {
      const effects: string[] = []
      await serving(today, looping(effects), async (order) => {
        await order.send('r', 'go')
        expect([await order.outcome('r'), effects]).toEqual([{ state: 'done' }, ['b', 'log b']])
      })
    },
  },
  {
    name: 'a run whose attempt in an outage has counted shows as an ordinary retry',
    release: 'd4b738d4',
    async leave(old, newer) {
      const operator = new newer.library.Workflow(newer.name, { backend: newer.backend })
      const saving = (options) => (run: Run) => run.do('save', refused, options)
      await serving(newer, saving({ outlastOutages: true }), async () => {
        await until('the run waits', async () => (await operator.status('r')).outage)
        await operator.pause().then(() => operator.retry('r'))
      })
      await serving(old, saving({ retry: () => CENTURY_MS / 10 }), async () => {
        await operator.resume()
        await until('the attempt has counted', async () => !(await operator.status('r')).outage)
      })
    },
    async check({ library, backend, name }) {
      const order = new library.Workflow(name, { backend })
      expect(await order.status('r')).toMatchObject({ state: 'running', steps: [{ attempts: 1 }] })
      expect([(await order.status('r')).outage, await all(order.list({ outage: true }))]).toEqual([undefined, []])
    },
  },
]

function expectShipped(today: Side, ofStep: object, ofRetry: object): Promise<void> {
  const rows = ALL_ROWS.slice(0, 2)
  return serving(today, shipping(rows, ofStep), async (order) => {
    await order.retry('r', ofRetry).then(() => order.send('r', 'go'))
    expect([await order.outcome('r'), rows]).toEqual([{ state: 'done' }, ALL_ROWS])
  })
}

const PLACES: Leftover = {
  name: 'runs get the places that were never freed or offered',
  release: '55cebfad',
  kinds: WORKFLOW_KINDS,
  async leave(old, { library, backend }) {
    const { accounts, work } = openBank(library, backend, 'new', { perKey: { concurrency: 1 }, ...LONG })
    const start = (id: string, name: string, options = {}) => accounts.start({ name }, { id, key: 'k', ...options })
    let stop = work([accounts])
    await start('placed', 'wait')
    await until('the run waits', async () => (await accounts.status('placed')).steps.at(-1)?.name === 'go')
    await start('queued', 'wait')
    await accounts.send('queued', 'go', 'early')
    await until('the run has its value', async () => (await accounts.status('queued')).unusedValues.length > 0)
    await stop()

    stop = openBank(old.library, old.backend, 'old', LONG).work()
    await start('delayed', 'not-begun', { delayMs: CENTURY_MS / 10 })
    await start('overtaking', 'not-begun')
    await accounts.post('queued', 'note', 'kept')
    await accounts.send('placed', 'go', 'yes')
    for (const id of ['placed', 'overtaking']) expect(await accounts.outcome(id)).toMatchObject({ state: 'done' })
    await start('overtaking', 'wait', { ifExists: 'again' })
    const records = backend.open('@workflow/accounts', { close: async () => {} })
    await until('the old worker has put the start back', async () => {
      return (await records.inspect('@run/sweep/again/overtaking'))?.errors.length !== 0
    })
    await stop()
  },
  async check({ library, backend }) {
    const { accounts, work } = openBank(library, backend, 'new', LONG)
    const resultOf = async (id: string) => (await accounts.outcome(id)).result
    expect(await accounts.status('delayed')).toMatchObject({ queued: { reason: 'delay' } })
    expect(await accounts.status('queued')).toMatchObject({
      queued: { reason: 'perKey' },
      unusedValues: ['go', 'note'],
    })
    const stop = work([accounts])
    await accounts.cancel('delayed')
    await accounts.send('overtaking', 'go', 'again')
    expect(await resultOf('placed')).toEqual(['new:a', 'yes', 'old:b'])
    expect(await resultOf('queued')).toEqual(['new:a', 'early', 'new:b'])
    expect(await resultOf('overtaking')).toEqual(['new:a', 'again', 'new:b'])
    await expect.poll(() => new World(backend).ticketsOf(accounts)).toEqual({ queued: 0, placed: 0 })
    await stop()
  },
}

/** The newer worker takes each run to this step. Each then gets another kind of message, which the old worker refuses. */
const LAST_STEPS = { 'open-step': 'b', 'half-map': 'map', wait: 'go', 'pending-cancel': 'go' }

const REFUSED_RUNS: Leftover = {
  name: 'runs go on with the messages that a worker has refused',
  release: '3bc13bf',
  kinds: ['sqlite', 'redis'],
  async leave(old, { library, backend }) {
    const { orders, tasks, work } = openShop(library, backend, 'new', LONG)
    let stop = work(['early'])
    for (const [id, step] of Object.entries(LAST_STEPS)) {
      await orders.start(null, { id })
      await until(`${id} is at ${step}`, async () => (await orders.status(id)).steps.at(-1)?.name === step)
    }
    await stop()

    const [shop, ids] = [openShop(old.library, old.backend, 'old', LONG), [] as string[]]
    stop = shop.work(['early', 'late', 'narrow'], shop.orders, ({ id }) => ids.push(id))
    await shop.orders.send('wait', 'go', 'old value')
    await shop.orders.cancel('pending-cancel')
    await until('each run is refused', () => Object.keys(LAST_STEPS).every((run) => ids.join().includes(run)))
    await until('the old worker has done the steps', async () => (await tasks.narrow.stats()).forwardedTotal >= 2)
    await stop()
  },
  async check({ library, backend }) {
    const { orders, handled, work } = openShop(library, backend, 'new', LONG)
    const stop = work()
    expect(await Promise.all(Object.keys(LAST_STEPS).map((id) => orders.outcome(id)))).toMatchObject([
      { result: ['new:a', 'old:b', 'new:c'] },
      { result: ['new:a', 'old:0', 'old:1', ...[...'23456789'].map((step) => expect.stringContaining(step))] },
      { result: ['new:a', 'old value', 'new:b'] },
      { state: 'cancelled' },
    ])
    await stop()
    expect(handled).toContain('pending-cancel/undo-a')
    expect(handled).toEqual([...new Set(handled)])
  },
}

export const OF_RUNS: Leftover[] = [
  ...RETRIES.map((each) => ({ ...each, kinds: ['sqlite'] as const })),
  PLACES,
  REFUSED_RUNS,
]
