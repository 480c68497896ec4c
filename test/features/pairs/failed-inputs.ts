/** `workflow.failures`, a retry with `step`, and a start with `ifExists: 'keepOpen'`. */
import {
  at,
  before,
  by,
  count,
  endBy,
  fatal,
  hangs,
  MINUTE,
  named,
  names,
  order,
  refused,
  row,
  since,
  started,
  step,
  task,
  work8,
} from './kit/index.ts'

const upper = ({ payload }) => payload.toUpperCase()
const onlyBFails = by({ b: fatal }, upper)
const failedIn = ({ flow }) => Array.fromAsync(flow.failures('r'))

/** A run that reports after its map, and then throws if an input has failed. */
function importing(handler, ofWorker = {}) {
  const save = task()
  work8(save, handler, ofWorker)
  return started(async (run) => {
    const ends = await run.mapSettled('m', save, names('a b c d'))
    await step(run, 'report')
    if (ends.some(({ state }) => state !== 'done')) throw new Error('some inputs have failed')
  })
}

// biome-ignore format: a table
export const FAILED_INPUTS = [
  row('waiting: a retry with step waits out a pause, and then sends only the failed inputs', async () => {
    const run = await importing(before('1m', onlyBFails, upper))
    await at('1m').then(() => run.flow.pause()).then(() => run.flow.retry('r', { step: 'm', repeat: [] }))
    await at('2m').then(() => run.flow.resume())
    return [await endBy('121s', run), order(since(MINUTE)), order(since(2 * MINUTE))]
  }, [{ state: 'done' }, 'b', 'b']),

  row('failing: the inputs of a retry with step wait out an outage', async () => {
    const run = await importing(before('1m', onlyBFails, before('6m', refused, upper)))
    await at('1m').then(() => run.flow.retry('r', { step: 'm', repeat: ['report'] }))
    return [await endBy('8m', run), count(/report/), await failedIn(run)]
  }, [{ state: 'done' }, 2, []]),

  row('ending: a cancel stops a retry with step, and its input is listed as cancelled', async () => {
    const run = await importing(before('1m', onlyBFails, hangs))
    await at('1m').then(() => run.flow.retry('r', { step: 'm', repeat: ['report'] }))
    await at('2m').then(() => run.flow.cancel('r'))
    return [await endBy('3m', run), count(/report/), await failedIn(run)]
  }, [{ state: 'cancelled' }, 1, [{ index: 1, state: 'cancelled' }]]),

  row('ending: an input whose dead letter goes to another queue is listed with its value', async () => {
    const run = await importing(onlyBFails, { deadLetter: { to: named('refused') } })
    return endBy('1m', run).then(() => failedIn(run))
  }, [{ index: 1, input: 'b' }]),

  row('repeating: a double click on a retry with step sends the failed input once', async () => {
    const run = await importing(before('1m', onlyBFails, upper))
    const click = () => run.flow.retry('r', { step: 'm', repeat: [] })
    await at('1m').then(() => Promise.allSettled([click(), click()]))
    return [await endBy('61s', run), order(since(MINUTE))]
  }, [{ state: 'done' }, 'b']),

  row("repeating: a start with 'keepOpen' leaves a run alone that waits out an outage", async () => {
    const run = await importing(before('5m', refused, upper))
    const start = async () => (await run.flow.start(null, { id: 'r', ifExists: 'keepOpen' })).status
    return [await at('1m').then(start), await endBy('8m', run).then(start)]
  }, ['duplicate', 'enqueued']),
]
