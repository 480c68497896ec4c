/** `run.step` and `run.map`. */
import { filter, flatMapPayload } from 'millrace'
import { upTo } from '../../support/pipelines.ts'
import {
  answer,
  at,
  before,
  by,
  callsBy,
  count,
  counts,
  deaf,
  deploy,
  differentIds,
  doomed,
  endBy,
  fails,
  fatal,
  handle,
  hangs,
  holding,
  inTurn,
  killedAt,
  later,
  letters,
  MINUTE,
  messages,
  mostAtOnce,
  named,
  names,
  now,
  ONCE,
  ORDERED,
  order,
  refused,
  repeated,
  returns,
  row,
  SECOND,
  serve,
  since,
  started,
  step,
  takes,
  task,
  times,
  undo,
  waiting,
  work,
  work8,
  workflow,
} from './kit/index.ts'

const upper = ({ payload }) => payload.toUpperCase()
const ALL_DONE = { result: ['A', 'B', 'C', 'D'] }
const stepping = (to, options?, ofRun?) => started((run) => run.step('s', to, 'a', options), ofRun)
const mapping = (to, options?, ofRun?) => started((run) => run.map('m', to, names('a b c d'), options), ofRun)

/** A task with a worker of eight lanes. */
function served(handler = upper, options = {}, ofWorker = {}) {
  const labels = task(options)
  work8(labels, handler, ofWorker)
  return labels
}

// biome-ignore format: a table
export const STEPS = [
  row('waiting: a map gets its results after the task has forgotten them', async () => {
    const run = await mapping(served(takes('10s', upper), { retention: { outcomesMs: MINUTE } }))
    await run.worker.stopAt('1s').then(() => at('10m')).then(() => deploy(run.flow, run.play))
    return [await endBy('10m1s', run), count()]
  }, [ALL_DONE, 4]),

  row('waiting: a bounded map sends nothing in a pause', async () => {
    const { flow } = await mapping(served(takes('10s')), { concurrency: 2 })
    await at('5s').then(() => flow.pause()).then(() => at('1m')).then(() => flow.resume())
    return callsBy('2m')
  }, 'a@0 b@0 c@1m d@1m'),

  row('waiting: a map may be longer than the queue of its task', async () => {
    return [await endBy('5m', await mapping(served(takes('1s', upper), { limits: { maxLength: 2 } }))), count()]
  }, [ALL_DONE, 4]),

  row('failing: a step gets five attempts on a queue whose other messages get more', async () => {
    const q = await holding('x')
    work8(q, fails)
    return [await endBy('32s', await stepping(q)), count(/a/), count(/x/), await letters(q)]
  }, [{ state: 'failed', reason: /boom/ }, 5, 6, '']),

  row('failing: the first failure of a map cancels the other inputs', async () => {
    const labels = served(by({ a: takes('1s'), b: takes('2s', fatal) }, hangs))
    const run = await started((run) => run.map('m', labels, names('a b c d'), { concurrency: 3 }).catch(({ ends }) => ends.map(({ state }) => state)))
    return [await endBy('5s', run), await counts(labels)]
  }, [{ result: ['done', 'failed', 'cancelled', 'cancelled'] }, 'empty']),

  row('failing: an outage costs the inputs no attempt', async () => {
    return [await endBy('6m', await mapping(served(before('5m', refused, upper)))), order(repeated)]
  }, [ALL_DONE, '']),

  row('failing: a RetryAfter costs an input neither its single attempt nor its place', async () => {
    const labels = served(inTurn(later('2m'), ...times(4, upper)), ONCE, { concurrency: 1 })
    const run = await mapping(labels, { concurrency: 2 })
    return [await at('1m').then(() => waiting(labels)), await endBy('121s', run)]
  }, [/^\w \w$/, ALL_DONE]),

  row('failing: the timeouts of a task count under its attempts', async () => {
    return [await endBy('13s', await stepping(served(hangs, {}, { timeoutMs: 5 * SECOND, retry: { attempts: 2 } }))), order()]
  }, [{ state: 'failed', reason: /time/i }, 'a a#2']),

  row('ending: the stop of the worker of a run does not abort its step', async () => {
    const run = await stepping(served(takes('30s', upper)))
    await run.worker.stopAt('5s').then(() => at('20s')).then(() => deploy(run.flow, run.play))
    return [await endBy('31s', run), order()]
  }, [{ result: 'A' }, 'a']),

  row('ending: a crash in the last attempt fails the step, and leaves no letter', async () => {
    const run = await stepping(task(ONCE))
    const labels = await killedAt('5s', () => work(task(), hangs)).then(() => served())
    return [await endBy('100s', run), order(), await counts(labels)]
  }, [{ state: 'failed' }, 'a', 'empty']),

  row('ending: the undo waits for a handler that ignores the cancel of its run', async () => {
    const labels = served(deaf('6s'))
    const { flow } = await started((run) => undo(run) ?? run.step('s', labels, 'a'))
    await at('5s').then(() => flow.cancel('r'))
    return callsBy('9s')
  }, 'a@0 undo@6s..8s'),

  row('ending: a map goes on after an operator has cancelled one input, and purged the next', async () => {
    const labels = task()
    const run = await started((run) => run.mapSettled('m', labels, names('a b c'), { concurrency: 1 }))
    await at('10s').then(() => messages(labels)).then(([{ id }]) => labels.cancel(id))
    await at('2m').then(() => labels.purge()).then(() => at('5m')).then(() => work(labels))
    return [await endBy('5m1s', run), order()]
  }, [{ result: [{ state: 'cancelled' }, { state: /failed|cancelled/ }, { state: 'done' }] }, 'c']),

  row('ending: a failed step also takes the route of its task', async () => {
    const dlq = named('dlq')
    return [await endBy('16s', await stepping(served(fails, {}, { deadLetter: { to: dlq } }))), await counts(dlq)]
  }, [{ state: 'failed', reason: /boom/ }, 'ready:1']),

  row('ending: a step that expires fails its run', async () => {
    return endBy('71s', await stepping(task(), { ttlMs: 10 * SECOND }))
  }, { state: 'failed', reason: /expired|time to live/ }),

  ...upTo(16).map((point) =>
    row(`ending: a bounded map sends each input once, although its worker dies at point ${point}`, async () => {
      const play = (labels) => (run) => run.map('m', labels, names('a b c d'), { concurrency: 2 })
      const [labels, flow] = [served(upper, { retention: { outcomesMs: 0 } }), workflow()]
      let points = 0
      await flow.start(null, { id: 'r' })
      doomed(() => deploy(workflow(), play(task())), () => points++ === 2 * point + (point % 2))
      await at('1s').then(() => deploy(flow, play(labels)))
      return [await endBy('40s', { flow }), count()]
    }, [ALL_DONE, 4])),

  row('repeating: a retry sends each input that is not done', async () => {
    const run = await mapping(served(before('1m', by({ a: upper, b: takes('2s', fatal) }, hangs), upper)))
    await at('1m').then(() => run.flow.retry('r'))
    return [await endBy('61s', run), order(since(MINUTE))]
  }, [ALL_DONE, 'b c d']),

  row('repeating: equal inputs of two runs are four messages', async () => {
    const labels = served()
    await started((run) => run.map('m', labels, ['a', 'a'])).then(({ flow }) => flow.start(null))
    return at('1s').then(() => differentIds())
  }, 4),

  ...[[false, 'A B B'], [true, 'A B undo A B']].map(([hasUndo, expected]) =>
    row(`repeating: the retry of a parent starts its child over only after an undo (${hasUndo})`, async () => {
      const [child, call] = [workflow({}, 'child'), inTurn(fatal)]
      deploy(child, async (run) => [hasUndo && undo(run), await step(run, 'A'), await step(run, 'B', call)].length)
      const run = await stepping(child)
      await at('1m').then(() => run.flow.retry('r'))
      return [await endBy('61s', run), order()]
    }, [{ state: 'done' }, expected])),

  row('order: the inputs of a map have the key of their run, and keep its order', async () => {
    await mapping(served(takes('1s', by({ b: inTurn(fails) })), ORDERED), {}, { start: { key: 'k' } })
    return callsBy('9s')
  }, 'a@0 b@1s b#2@3s c@4s d@5s'),

  row('order: the step of one tenant passes the map of another', async () => {
    const [labels, flow] = [served(takes('1s', upper), { perKey: {} }, { concurrency: 1 }), workflow()]
    deploy(flow, (run, inputs) => run.map('m', labels, names(inputs)))
    await flow.start('a1-20', { key: 'anna' }).then(() => at('2.5s')).then(() => flow.start('b', { id: 'r', key: 'ben' }))
    return endBy('6s', { flow })
  }, { state: 'done' }),

  row('shapes: a step whose message is filtered out is done at once', async () => {
    const labels = task()
    serve([labels, filter(() => false, { otherwise: 'ack' }), handle()])
    return endBy('1s', await stepping(labels))
  }, { state: 'done' }),

  row('shapes: a step whose message is split ends with its last part', async () => {
    const labels = task()
    serve([labels, flatMapPayload(() => [1, 2, 3]), handle(takes('5s'))])
    return [await answer((await stepping(labels)).flow.outcome('r')), now()]
  }, ['done', '@15s']),

  row('shapes: a parent lends its only place to its children, one by one', async () => {
    const flow = workflow({ limits: { maxRunning: 1 } })
    deploy(flow, (run, input) => (input ? step(run, 'A', takes('1s', returns(input))) : run.map('m', flow, [1, 2, 3])))
    await flow.start(0, { id: 'r' })
    return [await endBy('5s', { flow }), mostAtOnce()]
  }, [{ result: [1, 2, 3] }, 1]),

  row('failing: inputs that wait for a service give up the slots of their map, and return after the others', async () => {
    const labels = served(by({ a: before('90s', refused, upper), b: before('90s', refused, upper) }, upper))
    const run = await mapping(labels, { concurrency: 2 })
    return [await at('80s').then(() => order(/c|d/)), await endBy('3m', run)]
  }, ['c d', ALL_DONE]),

  row('bad input: an input of mapSettled that cannot be stored fails alone', async () => {
    const labels = served()
    return [await endBy('1s', await started((run) => run.mapSettled('m', labels, ['a', Number.NaN, 'c']))), order()]
  }, [{ result: [{ state: 'done' }, { state: 'failed', reason: /NaN/ }, { state: 'done' }] }, 'a c']),

  row('size: a result that is too large fails its input without a retry', async () => {
    const labels = served(by({ b: () => 'x'.repeat(2 ** 21) }))
    return [await endBy('1m', await started((run) => run.mapSettled('m', labels, ['a', 'b']))), order()]
  }, [{ result: [{ state: 'done' }, { state: 'failed', reason: /bytes|MiB/ }] }, 'a b']),
]
