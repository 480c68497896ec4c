/**
 * A user's workflows, on any release from 3bc13bf on. The id of a run chooses its function. Stored runs replay these
 * functions, so never change one.
 *
 * A step's payload is `run/step`, and its result `worker:step`. So the result of a run shows who has done each step.
 */
export const CENTURY_MS = 100 * 365 * 86_400_000
/** Long enough for the writer of a store to end first. */
export const SOON_MS = 5_000
/** Too large for the record of 3bc13bf. */
export const LARGE = 'x'.repeat(600)

/** A run of this shape waits for the step `b`, with an undo. */
const chainThrough = (task) => async (run) => {
  const a = await run.step('a', 'early')
  run.undo('undo-a', 'late')
  return [a, await run.step('b', task), await run.step('c', 'late')]
}
const waiting = async (run) => [await run.step('a', 'early'), await run.waitFor('go'), await run.step('b', 'late')]
const explain = ({ step, index, state, reason }) => `${step}[${index}] ${state}: ${reason}`

const FUNCTIONS = {
  'not-begun': async (run, input) => [input, await run.step('a', 'late')],
  'cancelled-at-once': (run) => run.step('a', 'late'),
  'open-step': chainThrough('late'),
  'claimed-step': chainThrough('manual'),
  'pending-report': chainThrough('manual'),
  'claimed-report': chainThrough('manual'),
  'silent-end': chainThrough('manual'),
  stopping: chainThrough('manual'),
  /** The failure has stopped the wait and the map. The last step is claimed, so it is still open. */
  failing: (run) =>
    Promise.all([
      run.step('bad', 'manual'),
      run.waitFor('go'),
      run.map('map', 'late', ['a', 'b']),
      run.step('b', 'manual'),
    ]),
  large: async (run, input) => [input, await run.step('large', 'early'), await run.step('b', 'late')],
  'caught-failure': async (run) => [await run.step('bad', 'early').catch(explain), await run.step('b', 'late')],
  'half-map': async (run) => [await run.step('a', 'early'), ...(await run.map('map', 'narrow', [...'0123456789']))],
  'ended-maps': async (run) => [
    await run.map('fed', 'early', [...'012345']),
    await run.map('empty', 'early', []),
    (await run.mapSettled('settled', 'early', ['a', 'bad'])).map(({ state }) => state),
    await run.map('failed', 'early', ['c', 'bad']).catch(explain),
    await run.step('b', 'late'),
  ],
  parent: async (run) => [
    await run.child('first', 'done'),
    await run.child('second', 'open-step'),
    await run.child('third', 'done'),
  ],
  'cancelled-parent': async (run) => [await run.step('a', 'early'), await run.child('child', 'pending-cancel')],
  sleep: async (run) => {
    await run.sleep('short', 1)
    await run.sleep('nap', SOON_MS)
    return run.step('b', 'late')
  },
  'long-sleep': (run) => run.sleep('nap', CENTURY_MS),
  wait: waiting,
  'pending-value': waiting,
  'taken-value': waiting,
  'early-value': async (run) => [await run.step('a', 'late'), await run.waitFor('go')],
  'timed-out': async (run) => [
    await run.waitFor('first', { timeoutMs: 1 }).catch(explain),
    await run.waitFor('second', { timeoutMs: SOON_MS }).catch(explain),
    await run.step('b', 'late'),
  ],
  /** The steps end in another order than they began, and one loser is still open. */
  race: async (run) => [
    await Promise.race([run.waitFor('go'), run.sleep('nap', CENTURY_MS), run.step('a', 'early')]),
    await run.step('b', 'late'),
  ],
  'pending-cancel': async (run) => {
    run.undo('undo-a', 'late')
    await run.waitFor('go')
  },
  undoing: async (run) => {
    run.undo('undo-a', 'late')
    run.undo('undo-b', 'late')
    run.undo('bad-undo', 'early')
    run.undo('undo-c', 'early')
    await run.step('bad', 'early')
  },
  blocked: waiting,
  done: (run) => run.step('a', 'early'),
  failed: async (run) => {
    run.undo('bad-undo', 'early')
    await run.step('bad', 'early')
  },
}

/** `library` is `millrace/workflow`. `worker` names this process in the results of its steps. */
export function openShop({ Schedules, Task, Workflow }, backend, worker, options = {}) {
  const shared = { backend, leaseMs: options.leaseMs }
  const task = (name, maxLength) => [name, new Task(name, { ...shared, ...(maxLength && { limits: { maxLength } }) })]
  const tasks = Object.fromEntries([task('early', 8), task('late'), task('manual'), task('narrow', 4)])
  const orders = new Workflow('orders', { backend, ...options })
  const functions = { ...FUNCTIONS }
  /** The payloads of the steps that this process has done. */
  const handled = []

  function handle(delivery) {
    handled.push(delivery.payload)
    const step = delivery.payload.split('/').at(-1)
    if (step.startsWith('bad')) return delivery.deadLetter('broken')
    return delivery.ack(`${worker}:${step === 'large' ? LARGE : step}`)
  }

  function play(run, input) {
    const { name = run.id, path = name } = input ?? {}
    const payloadOf = (step) => `${path}/${step}`
    const steps = {
      step: (step, to) => run.step(step, tasks[to], payloadOf(step)),
      undo: (step, to) => run.undo(step, tasks[to], payloadOf(step)),
      map: (step, to, inputs) => run.map(step, tasks[to], inputs.map(payloadOf)),
      mapSettled: (step, to, inputs) => run.mapSettled(step, tasks[to], inputs.map(payloadOf)),
      child: (step, child) => run.step(step, orders, { name: child, path: payloadOf(step) }),
      sleep: (...args) => run.sleep(...args),
      waitFor: (...args) => run.waitFor(...args),
    }
    return functions[name](steps, input, run)
  }

  /** Starts workers for a workflow and these tasks. Returns the function that stops them. */
  function work(names = Object.keys(tasks), workflow = orders, onFailure = () => {}) {
    const controller = new AbortController()
    const { signal } = controller
    const working = [
      workflow.work(play, { signal, onFailure }),
      ...names.map((name) => tasks[name].work(handle, { signal, storeResult: false })),
    ]
    return async () => {
      controller.abort()
      await Promise.all(working)
    }
  }

  const archive = new Workflow('archive', { ...shared, keepMs: CENTURY_MS })
  return { orders, archive, schedules: new Schedules('shop', shared), tasks, functions, handled, handle, work }
}
