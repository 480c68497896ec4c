import { type Backend, flatMapPayload, mergeMap, oneAtATime, pipe, Queue, RetryAfter, retryLater, run } from 'millrace'
import { onTestFinished } from 'vitest'
import { quiet, upTo } from '../../support/pipelines.ts'
import { until } from '../../support/wait.ts'

export const STATES = ['claimed', 'ready', 'delayed', 'dead']
export const HOW_FAR = '38 parts done, 2 set aside'
const HOUR_MS = 3_600_000

/** Fills the queue `files` with one file in each state, which is also its id. Each has come to row 40, in two deliveries. */
export async function importHalf(backend: Backend): Promise<void> {
  const files = new Queue<string>('files', { backend, perKey: {}, leaseMs: HOUR_MS })
  await files.enqueueAll(STATES.map((id) => ({ id, key: id, payload: `${id}.csv` })))
  const setAside = { to: new Queue('bad-rows', { backend }), max: 2, when: (error) => error instanceof SyntaxError }
  const save = (row) => {
    if (row.payload === 5 || row.payload === 30) throw new SyntaxError('no region')
    if (row.payload === 20 && row.deliveryCount === 1) return row.release()
    if (row.payload < 40) return undefined
    if (row.id === 'claimed' || row.id === 'ready') throw new RetryAfter(HOUR_MS / 2, { inPlace: row.id === 'claimed' })
    throw row.id === 'dead' ? new SyntaxError('no region') : new Error('the database is down')
  }
  const stop = new AbortController()
  const split = flatMapPayload(() => upTo(41), { resumable: true, setAside })
  const flow = pipe(
    files.source(),
    split,
    oneAtATime(),
    retryLater(() => HOUR_MS),
    mergeMap(save, 4),
  )
  const working = run(flow, { signal: stop.signal, ...quiet })
  onTestFinished(async () => {
    stop.abort()
    await working
  })
  await until('each file to reach its state', async () => {
    const [claimed, ...others] = await Promise.all(STATES.map((id) => files.explain(id)))
    return claimed.progress?.waitsUntil && others.map(({ state }) => state).join() === 'limited,delayed,dead'
  })
}
