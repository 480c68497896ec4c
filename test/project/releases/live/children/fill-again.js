/**
 * Leaves runs that have a second start, a second wait or a second try ahead. `stores/again.ts` goes on from there.
 *
 * The id of a run chooses its function. Stored runs replay these functions, so never change one.
 */
import { reach } from './fill-shop.js'
import { CENTURY_MS, SOON_MS } from './shop.js'

const ONCE = { maxDeliveries: 1 }

/** The first start waits for `go`, and a later one for `vote`. */
const voting = async (run, { input }) => [input, await run.waitFor(input === 'first' ? 'go' : 'vote')]

/** The first approval times out. Returns the answer to the second question. */
const asking = (whenLate) => async (run) => {
  await run.waitFor('approval', { timeoutMs: 0, whenLate }).catch(() => {})
  await run.waitFor('go')
  return run.waitFor('approval', { whenLate })
}

/** Returns the workers that have shipped and recorded. */
async function shipping(run, { worker, world }) {
  const workers = []
  try {
    workers.push(await run.do('ship', () => (world.hasOutage ? Promise.reject(new Error('broken')) : worker), ONCE))
  } finally {
    workers.push(await run.do('record', () => worker))
  }
  await run.waitFor('go')
  return workers
}

/** Receives a value, and then waits under the name of its input. The second start returns that value and the next. */
async function collecting(run, { input }) {
  const value = await run.receive('vote')
  await run.waitFor(input)
  return input === 'first' ? null : [value, await run.receive('vote')]
}

const FUNCTIONS = {
  'value-for-second': voting,
  'value-for-first': voting,
  'second-cancelled': voting,
  'third-start': voting,
  'early-post': collecting,
  'longest-delay': (_, { input }) => input,
  'late-refused': asking('refuse'),
  'late-kept': asking('keep'),
  repeated: shipping,
  'pending-repeat': shipping,
  cursor: (run, { imports }) => run.step('import', imports, null),
}

/** `library` is `millrace/workflow`. `worker` names this process in the results. */
export function openDesk({ Task, Workflow }, backend, worker, leaseMs) {
  const cases = new Workflow('cases', { backend, keepMs: CENTURY_MS, leaseMs })
  const imports = new Task('imports', { backend, ...ONCE })
  const world = { hasOutage: false }

  /** Starts a worker, and returns the function that stops it. */
  function work() {
    const controller = new AbortController()
    const play = (run, input) => FUNCTIONS[run.id](run, { input, worker, world, imports })
    const working = cases.work(play, { signal: controller.signal, onFailure() {} })
    return async () => {
      controller.abort()
      await working
    }
  }
  return { cases, imports, world, work }
}

export async function fillAgain(library, backend) {
  const desk = openDesk(library, backend, 'old', 4 * SOON_MS)
  const stop = desk.work()
  await Promise.all([fillStarts, fillEarlyPost, fillLateValues, fillRetries, fillCursor].map((fill) => fill(desk)))
  await stop()
  await fillUnseen(desk)
}

async function fillStarts({ cases }) {
  for (const id of ['value-for-second', 'value-for-first', 'second-cancelled', 'third-start']) {
    await cases.start('first', { id })
    await reach(cases, id, 'go')
    if (id === 'value-for-first') await cases.send(id, 'vote', 'old value')
    await cases.start('second', { id, ifExists: 'again' })
  }
  await cases.send('value-for-second', 'vote', 'old value')
  await cases.start('first', { id: 'longest-delay', delayMs: CENTURY_MS / 10, maxDelayMs: 4 * SOON_MS })
}

/** The second start gets a value whose id the first start still holds. */
async function fillEarlyPost({ cases }) {
  const id = 'early-post'
  await cases.start('first', { id })
  await cases.post(id, 'vote', 'for the first', { id: 'ballot' })
  await reach(cases, id, 'first')
  await cases.start('second', { id, ifExists: 'again' })
  await cases.post(id, 'vote', 'old value', { id: 'ballot' })
  await cases.send(id, 'first')
  await reach(cases, id, 'second')
}

async function fillLateValues({ cases }) {
  for (const id of ['late-refused', 'late-kept']) {
    await cases.start(null, { id })
    await reach(cases, id, 'go')
    await cases.send(id, 'approval', 'late')
  }
}

async function fillRetries({ cases, world }) {
  world.hasOutage = true
  for (const id of ['repeated', 'pending-repeat']) await cases.start(null, { id }).then(() => cases.outcome(id))
  world.hasOutage = false
  await cases.retry('repeated', { repeat: ['record'] })
  await reach(cases, 'repeated', 'go')
}

async function fillCursor({ cases, imports }) {
  await cases.start(null, { id: 'cursor' })
  const job = await imports.receive()
  job.advance(500)
  await job.fail(new Error('broken'))
  await cases.outcome('cursor')
}

/** Stores messages that no worker has seen. */
async function fillUnseen({ cases }) {
  await cases.retry('pending-repeat', { repeat: ['record'] })
  for (const id of ['second-cancelled', 'third-start']) await cases.cancel(id)
  await cases.start('third', { id: 'third-start', ifExists: 'again' })
  await cases.send('third-start', 'vote', 'old value')
}
