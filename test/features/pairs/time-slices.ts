/** When all eight slots of a split are busy and other tenants wait, a long resumable split gives up its slot. */
import { checkpoint, flatMapPayload, mapParts, mapPayload } from 'millrace'
import { upTo, wait } from '../../support/pipelines.ts'
import {
  ABRUPT,
  AGAIN,
  at,
  atLeast,
  atMost,
  before,
  between,
  by,
  callsOf,
  count,
  counts,
  deaf,
  down,
  echo,
  elapsed,
  fails,
  handle,
  hangs,
  inTurn,
  killedAt,
  later,
  MINUTE,
  named,
  noted,
  ONCE,
  ORDERED,
  order,
  queue,
  refused,
  retries,
  row,
  SECOND,
  serve,
  slow,
  states,
  succeeded,
  takes,
  waiting,
  warnings,
} from './kit/index.ts'

const PAGE = 2

/** The rows of a file such as `a:3` are `a/0`, `a/1` and `a/2`. */
function rowsOf(file: string): string[] {
  const [name, size] = file.split(':')
  return upTo(Number(size)).map((index) => `${name}/${index}`)
}

/**
 * Reads a page of two rows every five seconds. A time slice ends after the second page, which shows that the first had no set-up.
 * `seen` counts the calls of the reader, the rows that it has read, and its open iterators.
 */
function reader({ hasCheckpoints = true, seeks = true, setUpMs = 0 } = {}) {
  const seen = { calls: 0, rows: 0, open: 0, mostOpen: 0 }
  async function* read(file: string, { cursor = 0 }) {
    const rows = rowsOf(file)
    seen.calls += 1
    seen.open += 1
    seen.mostOpen = Math.max(seen.mostOpen, seen.open)
    try {
      await wait(setUpMs)
      for (let first = seeks ? cursor : 0; first < rows.length; first += PAGE) {
        const page = rows.slice(first, first + PAGE)
        await wait(5 * SECOND)
        seen.rows += page.length
        yield* page
        if (hasCheckpoints) yield checkpoint(first + PAGE)
      }
    } finally {
      seen.open -= 1
    }
  }
  return { seen, read, split: (options = {}) => flatMapPayload(read, { resumable: true, ...options }) }
}

const add = (q, name: string, size: number, options = {}) =>
  q.enqueue(`${name}:${size}`, { id: name, key: name, ...options })

/** A queue with one import for each of the tenants `t0`, `t1` and so on. An import of 20 rows takes 50 s. */
async function tenants(number: number, size = 20, ofQueue = {}, ofMessages = {}) {
  const q = queue({ perKey: {}, ...ofQueue })
  for (const index of upTo(number)) await add(q, `t${index}`, size, ofMessages)
  return q
}

const save = (handler?) => handle(takes('0.1s', handler), 32)

/** Enqueues the single row of a small tenant at that time, and fulfils with the seconds until the call for that row. */
async function waitOfSmall(q, time = '1s', name = 'small'): Promise<number> {
  await at(time)
  const enqueuedAt = elapsed()
  await add(q, name, 1)
  await q.outcome(name)
  return (callsOf(new RegExp(`^${name}/`))[0].at - enqueuedAt) / SECOND
}

/** Runs nine imports of 20 rows to their end. Fulfils with the rows that were read, the successful calls, and what the queue still holds. */
async function nine({ ofQueue = {}, ofMessages = {}, handler = undefined } = {}) {
  const [q, { seen, split }] = [await tenants(9, 20, ofQueue, ofMessages), reader()]
  await serve([q.source({ until: 'idle' }), retries(), split(), save(handler)]).ended
  return [seen.rows, count(succeeded), await counts(q)]
}
const ALL_NINE = [180, 180, 'empty']

// biome-ignore format: a table
export const TIME_SLICES = [
  row('order: behind twenty long imports, a small tenant waits less than a minute, and no row is read twice', async () => {
    const [q, { seen, split }] = [await tenants(20, 30), reader()]
    serve([q, split(), save()])
    const waited = await waitOfSmall(q)
    await q.idle()
    return [waited, seen.rows, count(), count(/#/), warnings()]
  }, [atMost(60), 601, 601, 0, '']),

  row('order: a steady stream of small tenants behind twenty long imports waits less than a minute each', async () => {
    const [q, { split }] = [await tenants(20, 100), reader()]
    serve([q, split(), save()])
    return Math.max(...(await Promise.all(upTo(12).map((index) => waitOfSmall(q, `${1 + 10 * index}s`, `small${index}`)))))
  }, atMost(60)),

  row('order: imports keep their slots while no other tenant waits', async () => {
    const [q, { seen, split }] = [await tenants(8), reader()]
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return seen.calls
  }, 8),

  row('order: imports keep their slots if only their own tenants have a backlog', async () => {
    const [q, { seen, split }] = [await tenants(8), reader()]
    for (const index of upTo(16)) await add(q, `later${index}`, 1, { key: `t${index % 8}` })
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return seen.calls
  }, 24),

  ...Object.entries({ 'an ordered queue': ORDERED, 'a queue with perKey: {}': {} }).map(([kind, ofQueue]) =>
    row(`order: on ${kind}, the next file of a tenant waits for a file that gives up its slot many times`, async () => {
      const [q, { split }] = [await tenants(9, 100, ofQueue), reader()]
      await add(q, 'next', 1, { key: 't0' })
      await serve([q.source({ until: 'idle' }), split(), save()]).ended
      return order(/^(t0\/99|next)/)
    }, 't0/99 next/0')),

  row('size: no more than eight readers are open at once', async () => {
    const [q, { seen, split }] = [await tenants(20), reader()]
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return seen.mostOpen
  }, 8),

  row('shapes: a stream without checkpoints keeps its slot, and reads no row twice', async () => {
    const [q, { seen, split }] = [await tenants(8), reader({ hasCheckpoints: false })]
    serve([q, split(), save()])
    return [await waitOfSmall(q), seen.rows, seen.mostOpen]
  }, [atLeast(49), 161, 8]),

  row('shapes: a split that is not resumable keeps its slot', async () => {
    const [q, { seen, split }] = [await tenants(8), reader()]
    serve([q, split({ resumable: false }), save()])
    return [await waitOfSmall(q), seen.rows]
  }, [atLeast(49), 161]),

  row('shapes: twenty resumable arrays lend their slots, and each is made once', async () => {
    const q = await tenants(20, 40)
    const made: string[] = []
    serve([q, flatMapPayload((file) => made.push(file) && rowsOf(file), { resumable: true }), handle(takes('5s'), 32)])
    const waited = await waitOfSmall(q)
    await q.idle()
    return [waited, made.length, count()]
  }, [atMost(60), 21, 801]),

  row('shapes: the step after mapParts runs once for each import, with all its rows and its last checkpoint', async () => {
    const [q, { read }] = [await tenants(9), reader()]
    const ends: unknown[] = []
    const finish = handle(({ payload }) => void ends.push([payload.counts.done, payload.cursor]))
    await serve([q.source({ until: 'idle' }), mapParts(read, handle(), { resumable: true }), finish]).ended
    return ends
  }, upTo(9).map(() => [20, 20])),

  row('shapes: a stage before the split is not repeated', async () => {
    const [q, { split }] = [await tenants(20), reader()]
    const download = mapPayload((_, delivery) => noted(echo, 'download')(delivery), { concurrency: 2 })
    await serve([q.source({ until: 'idle' }), download, split(), save()]).ended
    return count(/download/)
  }, 20),

  row('shapes: a plain function before the split does not keep a small tenant waiting', async () => {
    const [q, { split }] = [await tenants(8, 100), reader()]
    serve([q, mapPayload((file) => file.trim()), split(), save()])
    return waitOfSmall(q)
  }, atMost(30)),

  row('shapes: a split with a slow set-up, such as a download, spends little time on repeating it', async () => {
    const [q, { seen, split }] = [await tenants(9, 100), reader({ setUpMs: MINUTE })]
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return seen.calls
  }, 9),

  row('bad input: a reader that ignores its cursor repeats only its first time slice', async () => {
    const [q, { split }] = [await tenants(9, 40), reader({ seeks: false })]
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return [count(/^t0\//), await counts(q)]
  }, [between(40, 40 + 2 * PAGE), 'empty']),

  row('bad input: rows that hang do not keep the slots of their imports', async () => {
    const [q, { split }] = [await tenants(8, 100), reader()]
    serve([q, split(), handle((delivery) => (/^t\d\/0/.test(delivery.payload) ? deaf('2m')() : undefined), 64)])
    return waitOfSmall(q)
  }, atMost(30)),

  row('waiting: a time slice uses no attempt', () => nine({ ofQueue: ONCE }), ALL_NINE),

  row('waiting: an import that waits for its next time slice does not expire', async () => {
    const [q, { seen, split }] = [await tenants(8, 20, {}, { ttlMs: SECOND }), reader()]
    for (const index of upTo(8)) await add(q, `other${index}`, 20)
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return [seen.rows, (await q.stats()).ackedTotal]
  }, [320, 16]),

  row('waiting: a pause lets the imports in flight finish', async () => {
    const [q, { split }] = [await tenants(9), reader()]
    serve([q, split(), save()])
    await at('1s').then(() => q.pause())
    return at('1m').then(() => counts(q))
  }, 'ready:1'),

  row('waiting: a full queue with dropOldest drops no import that has begun', async () => {
    const [q, { split }] = [await tenants(10, 20, { limits: { maxLength: 10, whenFull: 'dropOldest' } }), reader()]
    serve([q, split(), save()])
    for (const index of upTo(9)) await at(`${1 + 5 * index}s`).then(() => add(q, `new${index}`, 20))
    return at('2m').then(() => states(q, 't0-7'))
  }, upTo(8).map(() => 'done').join(' ')),

  row('waiting: an import uses the rate of its queue only once', async () => {
    const [q, { seen, split }] = [await tenants(9, 20, { rate: { limit: 1, perMs: 60 * MINUTE, perKey: true } }), reader()]
    serve([q, split(), save()])
    return at('3m').then(async () => [seen.calls, await counts(q)])
  }, [9, 'empty']),

  row("waiting: until: 'empty' finishes imports that have given up their slots many times", async () => {
    const [q, { split }] = [await tenants(9, 100), reader()]
    await serve([q.source({ until: 'empty' }), split(), save()]).ended
    return [count(), await counts(q)]
  }, [900, 'empty']),

  row('failing: a row that fails at the end of a time slice is tried again', async () => {
    const [, ...rest] = await nine({ handler: by({ 't0/3': inTurn(fails) }) })
    return rest
  }, [180, 'empty']),

  row('failing: a RetryAfter at the end of a time slice repeats no other row', async () => {
    const [, ...rest] = await nine({ handler: by({ 't0/3': inTurn(later('1m')) }) })
    return rest
  }, [180, 'empty']),

  row('failing: an outage across several time slices costs no attempt and no row', async () => {
    const [, ...rest] = await nine({ ofQueue: ONCE, handler: before('12s', undefined, before('2m', refused)) })
    return rest
  }, [180, 'empty']),

  row('failing: a bad row is set aside once', async () => {
    const [q, { split }] = [await tenants(9), reader()]
    const setAside = { to: named('bad'), when: () => true }
    await serve([q.source({ until: 'idle' }), split({ setAside }), save(by({ 't0/3': fails }))]).ended
    return [await waiting(named('bad')), count()]
  }, ['t0/3', 180]),

  ...['10s', '10.05s', '10.15s'].map((time) =>
    row(`ending: a stop at ${time}, around the end of a time slice, repeats no row`, async () => {
      const [q, { split }] = [await tenants(9), reader()]
      await serve([q, split(), save()]).stopAt(time)
      await serve([q.source({ until: 'idle' }), split(), save()]).ended
      return [count(succeeded), await counts(q)]
    }, [180, 'empty'])),

  row('ending: an import that skips its finished rows after a stop reads them only once more', async () => {
    const [q, { split }] = [await tenants(8), reader()]
    await serve([q, split(), save(by({ 't0/0': hangs }))], ABRUPT).stopAt('42s')
    for (const index of upTo(8)) await add(q, `other${index}`, 20)
    const reading = reader()
    const counted = flatMapPayload((file, delivery) => (file.startsWith('t0') ? reading : reader()).read(file, delivery), { resumable: true })
    await serve([q.source({ until: 'idle' }), counted, save()]).ended
    return reading.seen.rows
  }, 20),

  row('ending: a crash at the end of a time slice loses no row', async () => {
    const [q, { split }] = [await tenants(9), reader()]
    await killedAt('10.05s', () => serve([queue({ perKey: {} }), split(), save()]))
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return [new Set(callsOf().map(({ delivery }) => delivery.payload)).size, count(), await counts(q)]
  }, [180, atMost(180 + 8 * PAGE), 'empty']),

  row('ending: a cancel ends an import that waits for its next time slice', async () => {
    const [q, { split }] = [await tenants(16), reader()]
    serve([q, split(), save()])
    const answer = await at('12s').then(() => q.cancel('t0'))
    return q.idle().then(() => [answer, count(/^t0\//)])
  }, ['cancelled', 2 * PAGE]),

  row("repeating: ifExists: 'again' does not restart an import that waits for its next time slice", async () => {
    const [q, { split }] = [await tenants(16), reader()]
    serve([q, split(), save()])
    for (const time of ['2s', '12s']) await at(time).then(() => q.enqueue('new:1', { id: 't0', key: 't0', ...AGAIN }))
    return q.idle().then(() => order(/^(t0|new)\//))
  }, [...rowsOf('t0:20'), 'new/0'].join(' ')),

  row('time: a store that is down at the end of a time slice repeats no row', async () => {
    await tenants(9)
    const [q, { seen, split }] = [queue({ perKey: {}, backend: down('9s', '17s') }), reader()]
    await serve([q.source({ until: 'idle' }), split(), save()]).ended
    return [seen.rows, count(succeeded), await counts(q)]
  }, ALL_NINE),

  row('time: a slow store repeats no row', () => nine({ ofQueue: { backend: slow('0.5s') } }), ALL_NINE),
]
