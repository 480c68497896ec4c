/** `watch` and `outcome` of a message. */
import { upTo, wait } from '../../support/pipelines.ts'
import {
  ABRUPT,
  AGAIN,
  at,
  atLeast,
  by,
  deaf,
  down,
  echo,
  fails,
  fatal,
  file,
  handle,
  hangs,
  holding,
  inTurn,
  killedAt,
  names,
  now,
  ONCE,
  put,
  queue,
  retries,
  row,
  SECOND,
  serve,
  split,
  states,
  takes,
  times,
  track,
  watch,
  work,
} from './kit/index.ts'

/** Another process follows the message `a`. Returns a function that gives both views at a time. */
function follow(q = queue()) {
  const [seen, outcome] = [watch(q, 'a'), track(q.outcome('a'))]
  return (time: string) => at(time).then(() => ({ watch: seen(), outcome: outcome(), value: outcome.value }))
}
const RESULTS = { storeResult: true }

// biome-ignore format: a table
export const WATCHERS = [
  row('waiting: a message shows as ready when it is due in a pause', async () => {
    const q = await holding('a', {}, { delayMs: 10 * SECOND })
    await q.pause().then(() => work(q, takes('5s')))
    void at('20s').then(() => q.resume())
    return follow()('30s')
  }, { watch: 'delayed@0 ready@10s..11s claimed@20s..21s done@25s end' }),

  row('waiting: a message that is dropped for room ends both', async () => {
    const q = await holding('a', { limits: { maxLength: 1, whenFull: 'dropOldest' } })
    void at('5s').then(() => put(q, 'b'))
    return follow()('7s')
  }, { watch: 'ready unknown@5s..7s end', outcome: 'unknown@5s..7s' }),

  row('failing: only the last attempt ends a message', async () => {
    work(await holding('a', { maxDeliveries: 3 }), takes('2s', fails), { retry: { baseMs: 10 * SECOND, factor: 1 } })
    return at('1s').then(() => follow()('30s'))
  }, { watch: 'claimed delayed claimed delayed claimed dead@26s end', value: { reason: 'Error: boom' } }),

  row('failing: a caller of outcome does not cut the retries to five', async () => {
    work(await holding('a'), inTurn(...times(6, fails)))
    return follow()('70s')
  }, { outcome: 'done@63s' }),

  row('failing: a handler that has timed out does not bring its dead message back', async () => {
    const q = await holding('a')
    work(q, deaf('20s', ({ progress }) => progress(99) ?? 'late'), { timeoutMs: 5 * SECOND, retry: { attempts: 1 }, ...RESULTS })
    return [await follow()('30s'), await states(q, 'a')]
  }, [{ outcome: 'dead@5s..8s' }, 'dead']),

  row('ending: a stop is no end', async () => {
    const q = await holding('a')
    void work(q, hangs, ABRUPT).stopAt('10s').then(() => at('20s')).then(() => work(q, takes('5s')))
    return at('1s').then(() => follow()('30s'))
  }, { watch: 'claimed ready@10s..11s claimed@20s..21s done@25s end' }),

  row('ending: a crash in the last attempt ends both', async () => {
    const q = await holding('a', ONCE)
    await killedAt('5s', () => work(queue(), hangs)).then(() => work(q))
    return follow()('40s')
  }, { watch: 'claimed dead@30s..37s end', outcome: 'dead@30s..37s' }),

  row('ending: a purge ends both', async () => {
    const q = await holding('a')
    void at('5s').then(() => q.purge())
    return follow()('7s')
  }, { watch: 'ready unknown@5s..7s end', outcome: 'unknown@5s..7s' }),

  row('ending: the close of their queue object ends both, and not the message', async () => {
    const [q, own] = [await holding('a'), queue()]
    void at('5s').then(() => own.close())
    return [await follow(own)('7s'), await states(q, 'a')]
  }, [{ watch: /^ready@0 \w+$/, outcome: 'ClosedError@5s' }, 'ready']),

  row('repeating: outcome gives the result of the follow-up', async () => {
    const q = await holding('a=v1')
    work(q, takes('10s', echo), RESULTS)
    await at('5s').then(() => put(q, 'a=v2', AGAIN))
    return follow()('30s')
  }, { outcome: 'done@20s', value: { result: 'v2' } }),

  row('repeating: a new version is no end', async () => {
    const q = await holding('a=v1')
    void at('2s').then(() => put(q, 'a=v2', AGAIN)).then(() => at('20s')).then(() => work(q, echo, RESULTS))
    return follow()('30s')
  }, { watch: /^ready@0 (claimed\S+ )?done@20s end$/, value: { result: 'v2' } }),

  row('repeating: a requeued letter shows nothing of its death', async () => {
    const q = await holding('a')
    await work(q, fatal).stopAt('1s').then(() => q.deadLetters.requeue('a'))
    void at('20s').then(() => work(q))
    return [await q.get('a'), await follow()('30s')]
  }, [{ state: 'ready', attempts: 0 }, { outcome: 'done@20s' }]),

  row('repeating: the cancel of an old message is not the end of the next', async () => {
    const q = await holding('a')
    await q.cancel('a').then(() => put(q, 'a', { delayMs: 5 * SECOND })).then(() => work(q))
    return follow()('9s')
  }, { outcome: 'done@5s' }),

  row('shapes: a file ends with its last part', async () => {
    const q = queue()
    await file(q, 'a1-3').then(() => serve([q, retries(), split(), handle(takes('5s', by({ a2: inTurn(fails) })))]))
    return follow()('40s')
  }, { outcome: 'done@25s..27s' }),

  row('interfaces: progress only rises, also when another watcher leaves', async () => {
    const q = await holding('a')
    const [seen, other] = [watch(q, 'a'), watch(q, 'a')]
    work(q, async ({ progress }) => { for (const n of upTo(100)) await wait(50).then(() => progress(n)) })
    await at('2s').then(other.stop).then(() => at('6s'))
    const values = seen.statuses.flatMap(({ progress }) => progress ?? [])
    return [values.every((value, index) => index === 0 || value > values[index - 1]), values.at(-1), seen()]
  }, [true, atLeast(80), /done@5s end$/]),

  row('size: 200 callers get their own results from a queue that keeps ten', async () => {
    const q = await holding('m1-200', { retention: { maxOutcomes: 10 } })
    const outcomes = names('m1-200').map((id) => q.outcome(id).then(({ state, result }) => state === 'unknown' || result === id))
    await at('1s').then(() => work(q, echo, { concurrency: 50, ...RESULTS }))
    return [(await Promise.all(outcomes)).filter(Boolean).length, now()]
  }, [200, '@1s..6s']),

  row('size: a forgotten id ends both at once', async () => {
    await work(await holding('a')).stopAt('1s')
    return at('2h').then(() => follow()('2h2s'))
  }, { watch: 'unknown@2h end', outcome: 'unknown@2h' }),

  row('time: watch outlasts an outage of the store, and outcome waits for 10 s', async () => {
    work(await holding('a'), takes('20s'))
    return at('1s').then(() => follow(queue({ backend: down('5s', '65s') }))('95s'))
  }, { watch: 'claimed done@65s..95s end', outcome: 'BackendUnavailableError@15s..16s' }),
]
