/** `run.do`. */
import { NonRetryableError } from 'millrace'
import { upTo, wait } from '../../support/pipelines.ts'
import {
  ABRUPT,
  AGAIN,
  AN_HOUR_LATER,
  aborts,
  answers,
  at,
  atAbort,
  before,
  between,
  calls,
  callsBy,
  count,
  deaf,
  deploy,
  differentIds,
  end,
  endBy,
  fails,
  fatal,
  hangs,
  inTurn,
  killedAt,
  last,
  later,
  MINUTE,
  names,
  ONCE,
  ORDERED,
  order,
  refused,
  repeated,
  returns,
  row,
  SECOND,
  since,
  started,
  step,
  succeeded,
  takes,
  throws,
  times,
  undo,
  workflow,
} from './kit/index.ts'

/** A function with an undo, and then these steps in turn. */
const steps =
  (closures: object, options = {}) =>
  async (run) => {
    undo(run)
    let result: unknown
    for (const [name, closure] of Object.entries(closures)) result = await step(run, name, closure, options)
    return result
  }
/** Another worker takes over, and replays the function. */
const replaceAt = (time: string, { flow, worker, play }) => worker.stopAt(time).then(() => deploy(flow, play))

// biome-ignore format: a table
export const CLOSURES = [
  row('waiting: a pause lets a closure finish, and begins no other', async () => {
    const { flow } = await started(steps({ A: takes('10s'), B: undefined }))
    await at('5s').then(() => flow.pause()).then(() => at('5m')).then(() => flow.resume())
    return [await callsBy('6m'), aborts()]
  }, ['A@0 B@5m', '']),

  row('waiting: an open run outlasts keepMs without a worker', async () => {
    const run = await started(steps({ A: inTurn(fails) }, { retry: { baseMs: MINUTE } }))
    await run.worker.stopAt('10s').then(() => at('8d')).then(() => deploy(run.flow, run.play))
    return [await endBy('8d1s', run), calls()]
  }, [{ state: 'done' }, 'A@0 A#2@8d']),

  row('waiting: the wait for a lane does not count towards timeoutMs', async () => {
    const { flow } = await started(steps({ A: takes('4s') }, { timeoutMs: 5 * SECOND }), { worker: { concurrency: 1 } })
    for (const id of names('r2-4')) await flow.start(null, { id })
    return at('17s').then(() => order(succeeded))
  }, 'A A A A'),

  row('failing: a step has five attempts with one id, and then the undo runs', async () => {
    const run = await started(steps({ A: undefined, B: fails }))
    return [await endBy('20s', run), order(), differentIds(/B/)]
  }, [{ state: 'failed', reason: /boom/ }, 'A B B#2 B#3 B#4 B#5 undo', 1]),

  row('failing: an outage costs no attempt, and resume ends its wait', async () => {
    const { flow } = await started(steps({ A: before('20m', refused) }))
    const listed = await at('20m').then(() => Array.fromAsync(flow.list({ outage: true })))
    await flow.resume()
    return [listed, await endBy('20m5s', { flow }), order(/#|undo/)]
  }, [[{ id: 'r' }], { state: 'done' }, '']),

  row('failing: a step of one attempt reaches its fallback after a timeout', async () => {
    return endBy('8s', await started((run) => step(run, 'A', hangs, { ...ONCE, timeoutMs: 5 * SECOND }).catch(() => 'fallback')))
  }, { result: 'fallback' }),

  row('failing: a RetryAfter costs no attempt', async () => {
    await started(steps({ A: inTurn(...times(3, later('1m'))) }, { maxDeliveries: 2 }))
    return callsBy('4m')
  }, 'A@0 A@1m A@2m A@3m'),

  row('failing: the late result of a call that has timed out is not stored', async () => {
    const call = inTurn(deaf('20s', returns('old')), returns('new'))
    const run = await started(async (run) => {
      const result = await step(run, 'A', call, { timeoutMs: 5 * SECOND, outlastOutages: false })
      return run.sleep('z', MINUTE).then(() => result)
    })
    return replaceAt('30s', run).then(() => endBy('2m', run))
  }, { result: 'new' }),

  row('failing: the undo waits for the parallel step that a failure has aborted', async () => {
    await started((run) => undo(run) ?? Promise.all([step(run, 'A', takes('2s', fatal)), step(run, 'B', atAbort(deaf('1s', fails)))]))
    return [await callsBy('9s'), aborts(/B/)]
  }, ['A@0 B@0 undo@3s..5s', 'B@2s']),

  row('failing: a run that always gets a 500 fails beside good runs of its key', async () => {
    const { flow } = await started((run) => step(run, 'A', run.id === 'r' ? answers(500) : undefined))
    for (const _ of upTo(90)) if ((await wait(10 * SECOND).then(() => end(flow))).state === 'pending') await flow.start(null)
    return end(flow)
  }, { state: 'failed' }),

  row('ending: a return after the abort of a stop is no result', async () => {
    const run = await started(steps({ A: inTurn(atAbort(returns('half')), returns('whole')) }))
    return [await replaceAt('10s', run).then(() => endBy('30s', run)), order(), differentIds()]
  }, [{ result: 'whole' }, 'A A', 1]),

  ...[[{}, 'done', 'A@0 B@0 B#2@30s..36s'], [ONCE, 'failed', 'A@0 B@0 undo@30s..36s']].map(([options, state, expected]) =>
    row(`ending: after a crash a closure runs again, unless it has one attempt (${state})`, async () => {
      const [flow, call] = [workflow(), inTurn(hangs)]
      await flow.start(null, { id: 'r' })
      const play = (run) => steps({ A: undefined, B: call }, options)(run)
      await killedAt('5s', () => deploy(workflow(), play)).then(() => deploy(flow, play))
      return [await endBy('40s', { flow }), calls()]
    }, [{ state }, expected])),

  row('ending: a cancel begins no step in a finally, and the undo waits for the open one', async () => {
    const run = await started((run) => steps({ A: deaf('6s') })(run).finally(() => step(run, 'C')))
    await at('5s').then(() => run.flow.cancel('r'))
    return [await endBy('9s', run), calls()]
  }, [{ state: 'cancelled' }, 'A@0 undo@6s']),

  row('ending: a cancel ends the wait for a retry', async () => {
    const { flow } = await started(steps({ A: fails }, AN_HOUR_LATER))
    await at('10s').then(() => flow.cancel('r'))
    return callsBy('11s')
  }, 'A@0 undo@10s'),

  row('ending: the timeout of a run ends its wait for a service', async () => {
    await started(steps({ A: refused }), { start: { timeoutMs: MINUTE } })
    return at('3m').then(() => calls(since(MINUTE)))
  }, 'undo@1m..62s'),

  row('repeating: only a start with again runs a step again, under a new id', async () => {
    const { flow } = await started(steps({ A: takes('10s') }))
    for (const time of ['5s', '1m']) await at(time).then(() => flow.start(null, { id: 'r' }))
    await at('2m').then(() => flow.start(null, { id: 'r', ...AGAIN }))
    return [await callsBy('3m'), differentIds()]
  }, ['A@0 A@2m', 2]),

  row('repeating: a double click on retry gives the failed step one set of attempts', async () => {
    const call = inTurn(...times(7, fails))
    const run = await started((run) => step(run, 'A').then(() => step(run, 'B', call)))
    await at('1m').then(() => Promise.all([run.flow.retry('r'), run.flow.retry('r')]))
    return [await endBy('2m', run), count(/A/), count(/B/)]
  }, [{ state: 'done' }, 1, 8]),

  row('repeating: each round of a restart has new ids', async () => {
    await started((run, round) => step(run, 'A').then(() => (round < 2 ? run.restart(round + 1) : 'end')))
    return at('1s').then(() => differentIds())
  }, 3),

  row('order: a run keeps the place of its key while a step waits for a retry', async () => {
    const call = inTurn(fails)
    const { flow } = await started((run) => step(run, run.id, call, { retry: { baseMs: MINUTE } }), { ...ORDERED, whenWaiting: 'free', start: { key: 'k' } })
    await flow.start(null, { id: 'r2', key: 'k' })
    return callsBy('2m')
  }, 'r@0 r#2@1m r2'),

  row('order: a race has the same winner in a replay', async () => {
    const run = await started(async (run) => {
      const winner = await Promise.race([step(run, 'A', takes('5s', returns('A'))), step(run, 'B', takes('1s', returns('B')))])
      return run.sleep('z', MINUTE).then(() => winner)
    })
    return [await replaceAt('30s', run).then(() => endBy('2m', run)), order()]
  }, [{ result: 'B' }, 'A B']),

  row('shapes: a result that the function changes is whole in a replay', async () => {
    const run = await started(async (run) => {
      const list = await step(run, 'A', () => [1])
      list.push(2)
      return run.sleep('z', MINUTE).then(() => list)
    })
    return replaceAt('30s', run).then(() => endBy('2m', run))
  }, { result: [1, 2] }),

  row('interfaces: a replay sees the code of the error that a step has thrown', async () => {
    const declined = throws(Object.assign(new NonRetryableError('no'), { code: 'card_declined' }))
    const run = await started((run) => step(run, 'A', declined).catch((error) => run.sleep('z', MINUTE).then(() => error.cause.code)))
    return replaceAt('30s', run).then(() => endBy('2m', run))
  }, { result: 'card_declined' }),

  row('size: a result that is too large fails its step without a retry', async () => {
    return [await endBy('1m', await started((run) => step(run, 'A', () => 'x'.repeat(2 ** 21)))), order()]
  }, [{ state: 'failed', reason: /bytes|MiB/ }, 'A']),

  row('size: a loop of steps loses no attempt at its many stops', async () => {
    const play = async (run) => { for (const page of upTo(100)) await step(run, `page${page}`, takes('0.1s')) }
    const run = await started(play, { worker: ABRUPT })
    for (const time of ['3.05s', '6.1s', '9.15s']) await run.worker.stopAt(time).then(() => Object.assign(run, { worker: deploy(run.flow, play, ABRUPT) }))
    return [await endBy('20s', run), count(), order(repeated)]
  }, [{ state: 'done' }, between(100, 103), '']),

  row('deploys: a bug waits for its fix, and runs no undo', async () => {
    const run = await started(steps({ A: undefined, B: throws(new TypeError('x is not a function')) }))
    await run.worker.stopAt('3m').then(() => deploy(run.flow, steps({ A: undefined, B: undefined })))
    return [await endBy('10m', run), order(/A|undo/)]
  }, [{ state: 'done' }, 'A']),

  row('deploys: a step that waits gets the attempts of the new code', async () => {
    const play = (maxDeliveries: number) => (run) => step(run, 'A', fails, { maxDeliveries, retry: { baseMs: 10 * SECOND, factor: 1 } })
    const run = await started(play(3))
    await run.worker.stopAt('15s').then(() => deploy(run.flow, play(6)))
    return at('2m').then(() => last())
  }, 'A#6@50s'),
]
