/** `run.waitFor`. */
import {
  AGAIN,
  answer,
  at,
  calls,
  callsBy,
  complaints,
  deploy,
  end,
  endBy,
  fails,
  fatal,
  inTurn,
  killedAt,
  later,
  MINUTE,
  ms,
  names,
  order,
  row,
  skewed,
  started,
  step,
  takes,
  task,
  undo,
  work,
  workflow,
} from './kit/index.ts'

const waits =
  (time?: string, options = {}) =>
  (run) =>
    run.waitFor('ok', { ...(time && { timeoutMs: ms(time) }), ...options })
const after = (closure, then) => (run) => step(run, 'A', closure).then(() => then(run))
const sendAt = (time: string, { flow }, value = 'yes', id = 'r') => at(time).then(() => flow.send(id, 'ok', value))

// biome-ignore format: a table
export const WAITS = [
  ...[['30m', { result: 'yes' }], ['2h', { state: 'failed' }]].map(([time, expected]) =>
    row(`waiting: the time of the send decides, although no worker runs (a send at ${time})`, async () => {
      const run = await started(waits('1h'))
      await run.worker.stopAt('1s').then(() => sendAt(time, run)).then(() => at('8h')).then(() => deploy(run.flow, run.play))
      return endBy('8h1s', run)
    }, expected)),

  row('waiting: a value that comes in time in a pause counts', async () => {
    const run = await started(waits('1m'))
    await at('1s').then(() => run.flow.pause()).then(() => sendAt('10s', run))
    return [await endBy('3m', run), await run.flow.resume().then(() => endBy('3m1s', run))]
  }, [{ state: 'pending' }, { result: 'yes' }]),

  row('waiting: a delayed run keeps an early value, and does not begin for it', async () => {
    const run = await started(waits('10s'), { start: { delayMs: MINUTE } })
    return [await sendAt('1s', run).then(() => endBy('59s', run)), await endBy('61s', run)]
  }, [{ state: 'pending' }, { result: 'yes' }]),

  row('waiting: a wait outlasts keepMs', async () => {
    const run = await started(waits())
    await run.worker.stopAt('1s').then(() => sendAt('30d', run)).then(() => deploy(run.flow, run.play))
    return [await endBy('30d1s', run), complaints()]
  }, [{ result: 'yes' }, '']),

  row('failing: a value does not end the backoff of a parallel step', async () => {
    const call = inTurn(fails)
    await sendAt('10s', await started((run) => Promise.all([waits()(run), step(run, 'A', call, { retry: { baseMs: MINUTE } })])))
    return callsBy('2m')
  }, 'A@0 A#2@1m'),

  row('failing: the RetryAfter of a parallel step does not delay the timeout', async () => {
    await started((run) => Promise.all([waits('10s')(run).catch(() => step(run, 'remind')), step(run, 'A', later('1h'))]))
    return callsBy('1m')
  }, 'A@0 remind@10s'),

  row('failing: a timeout is no outage, and gets no retry', async () => {
    return [await endBy('61s', await started((run) => undo(run) ?? waits('1m')(run))), calls()]
  }, [{ state: 'failed', reason: /ok/ }, 'undo@1m']),

  row('ending: a stop and a crash do not move the timeout', async () => {
    const run = await started((run) => undo(run) ?? waits('1m')(run))
    await run.worker.stopAt('10s').then(() => killedAt('30s', () => deploy(workflow(), run.play))).then(() => deploy(run.flow, run.play))
    return callsBy('2m')
  }, 'undo@1m'),

  row('ending: a cancel begins no step in a catch, and refuses a later value', async () => {
    const run = await started((run) => undo(run) ?? waits()(run).catch(() => step(run, 'remind')))
    await at('5s').then(() => run.flow.cancel('r'))
    return [await sendAt('10s', run), await end(run.flow), order()]
  }, ['finished', { state: 'cancelled' }, 'undo']),

  row('ending: a cancel after a value that no worker has seen begins no step', async () => {
    const run = await started((run) => waits()(run).then(() => step(run, 'ship')))
    await run.worker.stopAt('1s').then(() => sendAt('5s', run)).then(() => run.flow.cancel('r'))
    await at('1m').then(() => deploy(run.flow, run.play))
    return [await endBy('61s', run), order()]
  }, [{ state: 'cancelled' }, '']),

  row('ending: the timeout of a run ends a longer wait', async () => {
    await started((run) => undo(run) ?? waits('2m')(run), { start: { timeoutMs: MINUTE } })
    return callsBy('3m')
  }, 'undo@1m'),

  row('repeating: the first of two early values counts, and the second hears so', async () => {
    const run = await started(after(takes('10s'), waits()))
    return [await sendAt('1s', run, 'one'), await sendAt('2s', run, 'two'), await endBy('11s', run)]
  }, ['sent', 'duplicate', { result: 'one' }]),

  row('repeating: a retry needs no second value', async () => {
    const call = inTurn(fatal)
    const run = await started((run) => waits()(run).then((value) => step(run, 'A', call).then(() => value)))
    await sendAt('1s', run).then(() => at('1m')).then(() => run.flow.retry('r'))
    return endBy('61s', run)
  }, { result: 'yes' }),

  row('repeating: a retry waits anew', async () => {
    const run = await started(waits('1m'))
    await at('2m').then(() => run.flow.retry('r')).then(() => sendAt('150s', run))
    return endBy('151s', run)
  }, { result: 'yes' }),

  row('repeating: the unused value of a run does not reach the next run of its id', async () => {
    const run = await started((run, input) => (input ? waits('10s')(run) : step(run, 'A', takes('10s'))))
    const { unusedValues } = await sendAt('1s', run).then(() => at('11s')).then(() => run.flow.status('r'))
    await run.flow.start('waits', { id: 'r', ...AGAIN })
    return [unusedValues, await endBy('30s', run)]
  }, [['ok'], { state: 'failed' }]),

  row('repeating: after a second start, each run gets one value', async () => {
    const run = await started(waits())
    await at('5s').then(() => run.flow.start(null, { id: 'r', ...AGAIN }))
    await sendAt('10s', run, 'one').then(() => sendAt('20s', run, 'two'))
    return endBy('21s', run)
  }, { result: 'two' }),

  row('order: a value that came in time counts, although the run waits long for its place', async () => {
    const options = { limits: { maxRunning: 1 }, whenWaiting: 'free' }
    const run = await started((run) => (run.id === 'r' ? waits('20s')(run) : step(run, 'A', takes('1m'))), options)
    await at('1s').then(() => run.flow.start(null)).then(() => sendAt('10s', run))
    return endBy('62s', run)
  }, { result: 'yes' }),

  row('order: falsy values in the wrong order both arrive', async () => {
    const { flow } = await started(async (run) => [await run.waitFor('a'), await run.waitFor('b')])
    await flow.send('r', 'b', false).then(() => flow.send('r', 'a', null))
    return flow.outcome('r')
  }, { result: [null, false] }),

  row('shapes: a post does not answer a wait, and is listed as unused', async () => {
    const { flow } = await started(waits('1m'))
    return at('5s').then(() => flow.post('r', 'ok', 'yes')).then(() => at('61s')).then(() => flow.status('r'))
  }, { state: 'failed', unusedValues: ['ok'] }),

  row('shapes: a handler that sends its value twice answers the wait', async () => {
    const asks = task()
    const run = await started((run) => run.step('ask', asks, 'a').then(() => waits()(run)))
    work(asks, ({ attempt }) => run.flow.send('r', 'ok', 'yes').then(() => attempt === 1 && fails()))
    return endBy('2s', run)
  }, { result: 'yes' }),

  row('size: waiting runs take no lane', async () => {
    const run = await started((run) => (run.id === 'quick' ? step(run, 'A') : waits()(run)), { worker: { concurrency: 1 } })
    for (const id of names('m1-50 quick')) await run.flow.start(null, { id })
    return endBy('1s', run, 'quick')
  }, { state: 'done' }),

  row('size: a value that is too large leaves the wait open', async () => {
    const run = await started(waits())
    return [await answer(sendAt('5s', run, 'x'.repeat(2 ** 21))), await sendAt('10s', run).then(() => endBy('11s', run))]
  }, ['LimitError', { result: 'yes' }]),

  row('time: a clock that is ahead does not end a wait early', async () => {
    const run = await started(waits('1m'), { backend: skewed(2 * MINUTE) })
    return sendAt('30s', run).then(() => endBy('31s', run))
  }, { result: 'yes' }),

  row('deploys: an open wait keeps its timeout', async () => {
    const run = await started(waits('1h'))
    await run.worker.stopAt('10s').then(() => deploy(run.flow, waits('1m'))).then(() => sendAt('3m', run))
    return endBy('3m1s', run)
  }, { result: 'yes' }),
]
