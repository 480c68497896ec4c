/**
 * A user's imports, on any release from b358e522 on. Each queue has one file, and the name of the queue chooses the pipeline. Stored
 * cursors belong to these pipelines, so never change one.
 *
 * An *effect* is a finished piece of work, such as `save 3` for a row, or `fetch 1` for a page.
 */
import { once } from 'node:events'

export const ROWS = 12
export const PAGE = 4
export const BAD_ROWS = [1, 9]
/** These pipelines have two splits with the same code and no name. A worker warns of that if the cursor lists its owners. */
export const UNNAMED_TWINS = ['first-of-two', 'second-of-two', 'after-two']

export const range = (from, to) => Array.from({ length: to - from }, (_, index) => from + index)
/** A cursor has a checksum of the finished rows. So they hold each kind of value that the checksum tells apart. */
export const rowOf = (n) => ({ n, name: `row ${n} é`, price: n / 8, tags: [null, n % 2 === 0], size: { width: n } })
const richRowOf = (n) => ({ n, at: new Date(n), bytes: Buffer.of(n), sizes: new Map([[n, new Set([1n])]]), none: NaN })
const rows = () => range(0, ROWS).map(rowOf)

function pipelinesOf({ broadcast, checkpoint, flatMapPayload, mapParts, mergeMap }, { effect, badRows }) {
  const each = (verb, lanes = 1) => mergeMap(({ payload, signal }) => effect(`${verb} ${payload.n}`, signal), lanes)
  const whole = (verb) => mergeMap(({ signal }) => effect(verb, signal), 1)
  const resumable = true
  async function* pages(_, { cursor = { page: 0 } }) {
    for (const page of range(cursor.page, ROWS / PAGE)) {
      effect.fetched.push(page)
      yield* rows().slice(page * PAGE, (page + 1) * PAGE)
      yield checkpoint({ page: page + 1 })
    }
  }
  const twoSplits = ([first, second]) => [
    mapParts(rows, each('check'), { resumable, ...first }),
    mapParts(rows, each('save'), { resumable, ...second }),
    whole('finish'),
  ]
  const saveGood = mergeMap(({ payload: { n }, signal }) => {
    if (BAD_ROWS.includes(n)) throw new RangeError('bad row')
    return effect(`save ${n}`, signal)
  }, 1)
  const setAside = { to: badRows, when: (error) => error instanceof RangeError }
  const stamped = () => rows().map((row) => ({ ...row, readAt: Math.random() }))
  const plain = [flatMapPayload(rows, { resumable }), each('save')]
  return {
    rows: plain,
    dead: plain,
    crashed: plain,
    gap: [flatMapPayload(rows, { resumable }), each('save', 2)],
    rich: [flatMapPayload(() => range(0, ROWS).map(richRowOf), { resumable }), each('save')],
    by: [flatMapPayload(stamped, { resumable: { by: ({ n }) => n } }), each('save')],
    pages: [flatMapPayload(pages, { resumable }), each('save')],
    parts: [mapParts(rows, each('save'), { resumable }), whole('finish')],
    'paged-parts': [mapParts(pages, each('save'), { resumable }), whole('finish')],
    'first-of-two': twoSplits([]),
    'second-of-two': twoSplits([]),
    'after-two': twoSplits([]),
    'named-two': twoSplits([{ name: 'check' }, { name: 'save' }]),
    'mixed-two': [mapParts(pages, each('check'), { resumable }), ...plain],
    broadcast: [broadcast(['mail', 'index', 'bill'].map(whole), { resumable: ['mail', 'index', 'bill'] })],
    'set-aside': [flatMapPayload(rows, { resumable, setAside }), saveGood],
  }
}

/**
 * Works on the file of the queue `name`, and returns the effects, the fetched pages and the warnings.
 *
 * The effects in `hangs` never end, and that of `fails` throws. At `stopsAt` the worker stops, and leaves that effect undone.
 */
export async function importFile(millrace, backend, name, { stopsAt, hangs = [], fails, leaseMs = 600_000 } = {}) {
  const [effects, warnings, stop] = [[], [], new AbortController()]
  async function effect(what, signal) {
    if (what === fails) throw new Error('the database is down')
    if (what !== stopsAt && !hangs.includes(what)) return void effects.push(what)
    const aborted = once(signal, 'abort')
    // The branches of a broadcast run side by side, so the others get their time.
    if (what === stopsAt) setImmediate(() => stop.abort())
    await aborted
    throw signal.reason
  }
  effect.fetched = []
  const onWarning = ({ code }) => warnings.push(code)
  const files = new millrace.Queue(name, { backend, leaseMs, onWarning })
  const badRows = new millrace.Queue(`${name}-bad`, { backend })
  const steps = pipelinesOf(millrace, { effect, badRows })[name]
  const flow = millrace.pipe(files.source({ until: 'empty' }), ...steps)
  await millrace.run(flow, { signal: stop.signal, drainMs: 0, onFailure() {} }).catch((error) => {
    if (error.phase !== 'unfinished') throw error
  })
  return { effects, fetched: effect.fetched, warnings }
}
