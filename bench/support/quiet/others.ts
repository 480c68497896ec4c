/** The waits that belong to no queue of the user: those of workflows, schedules, limits in a pipeline, and outcomes. */
import {
  type Backend,
  bulkhead,
  circuitBreaker,
  type Delivery,
  merge,
  mergeMap,
  type Operator,
  pipe,
  rateLimit,
  run,
} from 'millrace'
import { Schedules, Workflow, type WorkflowOptions } from 'millrace/workflow'
import { pause } from '../../../test/support/real-time.ts'
import { type Case, type Group, HOUR_MS, type Scene, unlessLate } from './scene.ts'

type Runs = Workflow<string, string>
type Step = (runs: Runs, scene: Scene) => Promise<unknown>

/** Two workers have finished a first run when `begin` is called. The input of a run says what that run does. */
function workflowCase(begin: Step, end?: Step, options: Partial<WorkflowOptions> = {}): Case {
  return async (scene) => {
    const open = (backend: Backend) => new Workflow<string, string>(scene.name, { ...scene.on(backend), ...options })
    scene.start((backend) =>
      open(backend).runWorker(
        async (run, input) => {
          await run.do('work', () => scene.work(input))
          if (input === 'sleeps') await run.sleep('sleep', HOUR_MS)
          if (input === 'waits')
            await run.do('more', await run.waitFor<string>('value').then((value) => () => scene.work(value)))
          if (input === 'sends') await run.step('step', scene.queue(backend, {}, '-steps'), input)
          return input
        },
        { signal: scene.signal, handleSignals: false },
      ),
    )
    const runs = open(scene.producer)
    await runs.outcome((await runs.start('first')).id)
    await begin(runs, scene)
    scene.end = end && (() => end(runs, scene))
  }
}

const runThat =
  (input: string): Step =>
  async (runs, scene) => {
    await runs.start(input, { id: input, key: 'k' })
    await scene.untilSeen(input)
  }
const startLast: Step = (runs) => runs.start('last', { key: 'k' })

const WORKFLOWS: Group = {
  title: 'a workflow',
  lacksEtcd: true,
  cases: {
    'no run': workflowCase(async () => {}, startLast),
    'a sleep': workflowCase(runThat('sleeps'), startLast),
    'a value': workflowCase(runThat('waits'), (runs) => runs.send('waits', 'value', 'last')),
    'the message of a step': workflowCase(runThat('sends'), startLast),
    'a pause': workflowCase(
      (runs, scene) => runs.pause().then(() => startLast(runs, scene)),
      (runs) => runs.resume(),
    ),
    'a rate': workflowCase(startLast, (runs) => runs.configure({ rate: { limit: 1_000, perMs: 1 } }), {
      rate: { limit: 1, perMs: HOUR_MS },
    }),
    'a full key': workflowCase(
      (runs, scene) => runThat('sleeps')(runs, scene).then(() => startLast(runs, scene)),
      (runs) => runs.cancel('sleeps'),
      { perKey: { concurrency: 1 } },
    ),
    'a closure that hangs': workflowCase(runThat('hangs'), startLast),
    'a cooldown': workflowCase(runThat('cools down')),
    'an outage': workflowCase(runThat('is refused')),
  },
}

/** The wait ends with a schedule that is due at once. */
function scheduleCase(
  begin: (schedules: Schedules, set: (everyMs: number) => Promise<void>) => Promise<unknown>,
): Case {
  return async (scene) => {
    const open = (backend: Backend) => new Schedules(scene.name, scene.on(backend))
    const [schedules, queue] = [open(scene.producer), scene.queue(scene.producer)]
    await begin(schedules, (everyMs) => schedules.set('waiting', queue, 'early', { everyMs }))
    scene.start((backend) => open(backend).runWorker({ signal: scene.signal, handleSignals: false }))
    scene.end = async () => {
      await schedules.set('soon', queue, 'last', { everyMs: 1_000 })
      await scene.work((await queue.take()) ?? 'nothing')
    }
  }
}

const SCHEDULES: Group = {
  title: 'a scheduler',
  cases: {
    'no schedule': scheduleCase(async () => {}),
    'a distant slot': scheduleCase((_, set) => set(10_000 * HOUR_MS)),
    'a pause': scheduleCase((schedules, set) => set(60_000).then(() => schedules.pause('waiting'))),
  },
}

/** Both sources of a merge have messages, and an operator lets no more of them through. */
function limitCase(
  payload: string,
  limit: (scene: Scene, backend: Backend) => Operator<Delivery<string>, Delivery<string>>,
): Case {
  return async (scene) => {
    const open = (backend: Backend) => ['', '-other'].map((suffix) => scene.queue(backend, {}, suffix))
    for (const queue of open(scene.producer)) await queue.enqueueAll(Array(6).fill({ payload, key: 'k' }))
    scene.start((backend) => {
      const sources = merge(open(backend).map((queue) => queue.source()))
      return run(
        pipe(
          sources,
          limit(scene, backend),
          mergeMap((d) => scene.work(d.payload), 4),
        ),
        { signal: scene.signal },
      )
    })
    await scene.untilSeen(payload)
  }
}

const HOURLY = { limit: 1, perMs: HOUR_MS }

const LIMITS: Group = {
  title: 'a merge with a backlog',
  cases: {
    'a rateLimit': limitCase('a', () => rateLimit(HOURLY)),
    'a rateLimit for each key': limitCase('a', () => rateLimit({ ...HOURLY, by: ({ key }) => key })),
    'a shared rateLimit': limitCase('a', ({ name }, backend) => rateLimit({ ...HOURLY, name, backend })),
    'a full bulkhead': limitCase('hangs', () => bulkhead({ concurrency: 1 })),
    'an open circuit': limitCase('is refused', () =>
      circuitBreaker({ failures: 1, windowMs: HOUR_MS, halfOpenAfterMs: HOUR_MS }),
    ),
  },
}

/** Both workers ask for the outcome of a delayed message, again and again. */
function outcomeGroup(title: string, timeoutMs: number, pollsPerSecond: number): Group {
  const aDelay: Case = async (scene) => {
    const queue = scene.queue(scene.producer)
    await queue.enqueue('a', { id: 'a', delayMs: HOUR_MS })
    scene.start(async (backend) => {
      const watched = scene.queue(backend)
      const ask = () => watched.outcome('a', { timeoutMs, signal: scene.signal }).catch(unlessLate)
      while ((await ask())?.state !== 'cancelled') await pause(500)
      await scene.work('last')
    })
    scene.end = () => queue.cancel('a')
  }
  return { title, pollsPerSecond, cases: { 'a delay': aDelay } }
}

export const OTHER_GROUPS: readonly Group[] = [
  WORKFLOWS,
  SCHEDULES,
  LIMITS,
  outcomeGroup('a call of outcome', HOUR_MS, 0),
  outcomeGroup('a loop of outcome', 50, 14),
]
