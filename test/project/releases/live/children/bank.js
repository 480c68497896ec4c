/**
 * A user's workflows with closures, on any release from 55cebfad on. The id of a run chooses its function. Stored runs replay
 * these functions, so never change one.
 *
 * Each call of a step has a label of its own, and its result is `worker:label`. Each attempt writes the label and its step id into
 * the queue `ledger`. So a store also holds the effects of its runs.
 *
 * A label that begins with `bad` always fails. During an outage, `flaky` fails, `hang` never returns, and `kill` ends the process.
 */
import { CENTURY_MS, LARGE, SOON_MS } from './shop.js'

const ONCE = { maxDeliveries: 1 }
const stateOf = ({ state }) => state

/** Waits between two closures, with an undo. */
const around = (wait) => async (run, steps) => {
  const a = await steps.do('a')
  steps.undo('undo-a')
  return [a, (await wait(run, steps)) ?? null, await steps.do('b')]
}
const waiting = around((run) => run.waitFor('go'))
const lethal = around((run, steps) => run.waitFor('go').finally(steps.killInOutage))
const failing = async (_, steps) => [await steps.do('a'), await steps.do('flaky', ONCE), await steps.do('b')]
const thenWaiting = (first) => async (run, steps) => [
  await first(run, steps),
  await run.waitFor('go'),
  await steps.do('last'),
]

async function collecting(_, steps) {
  const [results, errors] = [[], []]
  for (const label of ['a', 'flaky', 'b', 'c'])
    results.push(await steps.do(label, ONCE).catch((error) => errors.push(error)))
  if (errors.length > 0) throw errors[0]
  return results
}

/** The step in the `catch` has the name of the step behind it. */
async function catching(_, steps) {
  try {
    await steps.do('flaky', ONCE)
  } catch (error) {
    await steps.do('apology', { name: 'mail' })
    throw error
  }
  return steps.do('receipt', { name: 'mail' })
}

const FUNCTIONS = {
  'not-begun': async (_, steps, input) => [input, await steps.do('a')],
  'between-attempts': around((_, steps) => steps.do('flaky', { retry: () => SOON_MS, maxDeliveries: 100 })),
  'in-flight': around((_, steps) => steps.do('hang', { maxDeliveries: 100 })),
  'last-attempt': around((_, steps) => steps.do('hang', ONCE)),
  checkpoints: around(async (_, steps) => [await steps.do('quick'), await steps.do('kill')]),
  sleep: around((run) => run.sleep('nap', SOON_MS)),
  wait: waiting,
  'pending-value': waiting,
  'pending-cancel': waiting,
  'timed-out': waiting,
  blocked: waiting,
  'second-wait': around(async (run, steps) => [
    await run.waitFor('go', { timeoutMs: 1 }).catch(stateOf),
    await steps.do('remind'),
    await run.waitFor('go'),
  ]),
  'between-waits': around(async (run, steps) => [
    await run.waitFor('go', { timeoutMs: 1 }).catch(stateOf),
    await steps.do('hang', { maxDeliveries: 100 }),
    await run.waitFor('go'),
  ]),
  posts: async (run) => {
    const votes = [await run.receive('vote'), await run.waitFor('go')]
    while (votes.length < 6) votes.push(await run.receive('vote'))
    return votes
  },
  race: thenWaiting((run, steps) => Promise.race([run.receive('vote'), run.sleep('nap', CENTURY_MS), steps.do('a')])),
  message: around((_, steps) => steps.send('message')),
  map: around((_, steps) => steps.map(['m0', 'm1', 'm2'])),
  parent: around((_, steps) => steps.child('in-flight')),
  undoing: async (_, steps) => {
    for (const label of ['undo-a', 'hang', 'undo-c']) steps.undo(label, { maxDeliveries: 100 })
    await steps.do('bad', ONCE)
  },
  restarted: async (run, steps, input) => {
    if (!input) return run.restart({ first: await steps.do('first', { name: 'a' }) })
    return [input.first, ...(await waiting(run, steps))]
  },
  /** The second branch is the first to use the name. */
  branches: (run, steps) =>
    Promise.all([
      run.waitFor('go').then(() => steps.do('left', { name: 'record' })),
      steps.do('a').then(() => steps.do('middle', { name: 'record' })),
      run.receive('vote').then(() => steps.do('hang', { name: 'record', maxDeliveries: 100 })),
    ]),
  'same-values': async (run) => {
    await run.do('stream', ({ emit }) => emit('word'))
    const values = [run.uuid(), run.now(), run.uuid(), LARGE].join()
    const stored = await run.do('keep', () => values)
    await run.waitFor('go')
    return stored === values
  },

  'changed-true': async (run, steps) => [steps.changed(), await waiting(run, steps), steps.changed()],
  'changed-false': async (run, steps) => [steps.changed(), await waiting(run, steps), steps.changed()],
  'changed-in-loop': async (run, steps) => {
    const results = []
    for (const round of [0, 1, 2, 3]) {
      const name = steps.changed() ? 'fee' : 'free'
      results.push(await steps.do(name + round, { name }))
      if (round < 3) await run.receive('vote')
    }
    return results
  },

  failed: failing,
  'pending-retry': failing,
  'failed-parent': (_, steps) => steps.child('failed'),
  'failed-undo': async (_, steps) => {
    for (const label of ['undo-a', 'flaky']) steps.undo(label, ONCE)
    await steps.do('bad', ONCE)
  },
  'failed-collecting': collecting,
  'failed-catching': catching,
  'failed-branches': async (run, steps) => {
    const left = steps.do('flaky', ONCE).finally(() => steps.do('left', { name: 'record' }))
    const right = run.receive('vote').then(() => steps.do('right', { name: 'record' }))
    await Promise.allSettled([left, right])
    return Promise.all([left, right])
  },
  retried: thenWaiting(failing),
  'retried-collecting': thenWaiting(collecting),
  'retried-catching': thenWaiting(catching),
  /** A step that has begun after a retry has the number of that retry in its id. */
  'retried-in-flight': async (run, steps) => [
    await catching(run, steps),
    await run.receive('vote'),
    await steps.do('hang', { maxDeliveries: 100 }),
  ],
  'failed-again': async (run, steps) => [
    await catching(run, steps),
    await run.receive('vote'),
    await steps.do('flaky-too', ONCE),
  ],

  bystander: around((_, steps) => steps.do('hang', { maxDeliveries: 100, retry: { baseMs: 1, factor: 1 } })),
  suspect: lethal,
  lethal,
  'lethal-timed-out': lethal,
}

/** The runs that crash have workflows of their own. Otherwise a worker for one run would move the other runs too. */
const WORKFLOWS = ['accounts', 'bystander', 'suspect', 'lethal']

/** `library` is `millrace/workflow`. `worker` names this process in the results and in the ledger. */
export function openBank({ Task, Workflow }, backend, worker, options = {}) {
  const workflows = WORKFLOWS.map((name) => new Workflow(name, { backend, keepMs: CENTURY_MS, ...options }))
  const [accounts] = workflows
  const [ledger, transfers] = ['ledger', 'transfers'].map((name) => new Task(name, { backend }))
  const functions = { ...FUNCTIONS }
  const world = { hasOutage: false, hasFees: true }
  /** The labels of the attempts that this process has written into the ledger. */
  const attempted = []
  const killInOutage = () => world.hasOutage && process.kill(process.pid, 'SIGKILL')

  async function act(path, { id, attempt }) {
    await ledger.enqueue({ path, id, attempt, worker })
    attempted.push(path)
    const label = path.split('/').at(-1)
    if (label.startsWith('bad') || (world.hasOutage && label.startsWith('flaky'))) throw new Error('broken')
    if (label === 'hang' && world.hasOutage) await new Promise(() => {})
    if (label === 'kill') killInOutage()
    return `${worker}:${label}`
  }

  function play(run, input) {
    const { name = run.id, path = run.id } = input ?? {}
    const pathOf = (label) => `${path}/${label}`
    const steps = {
      do: (label, { name = label, ...rest } = {}) => run.do(name, (step) => act(pathOf(label), step), rest),
      undo: (label, rest) => run.undo(label, (step) => act(pathOf(label), step), rest),
      send: (label) => run.step(label, transfers, pathOf(label)),
      map: (labels) => run.map('map', transfers, labels.map(pathOf)),
      child: (child) => run.step('child', accounts, { name: child, path: pathOf('child') }),
      changed: () => world.hasFees && run.changed('fees'),
      killInOutage,
    }
    return functions[name](run, steps, input)
  }

  const transfer = (delivery) => act(delivery.payload, delivery)

  /** Starts a worker for each of these workflows and tasks. Returns the function that stops them. */
  function work(targets = [...workflows, transfers]) {
    const controller = new AbortController()
    const settings = { signal: controller.signal, onFailure() {} }
    const working = targets.map((target) => target.work(target === transfers ? transfer : play, settings))
    return async () => {
      controller.abort()
      await Promise.all(working)
    }
  }

  const workflowOf = (id) => workflows[WORKFLOWS.findIndex((name) => id.startsWith(name))] ?? accounts
  return { accounts, workflowOf, ledger, transfers, transfer, functions, world, attempted, work }
}
