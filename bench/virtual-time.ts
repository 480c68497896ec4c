// The processor time of tests in virtual time, beside the last release: a service that idles for two weeks, and `cancelSweep`.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Backend } from 'millrace'
import { ROOT } from '../test/support/releases/live/build-release.ts'
import { buildInTemp, importFrom, LAST_RELEASE } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import { type Scenario, timed } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'

const DAY = 86_400_000
const TWO_WEEKS = scaled(14 * DAY)
const JANUARY = { startAt: Date.parse('2030-01-01T00:00Z'), maxFrames: 31 * DAY }

async function importBuild(root: string) {
  return {
    ...(await importFrom<typeof import('millrace')>(root, '.')),
    ...(await importFrom<typeof import('millrace/memory')>(root, 'sources/memory')),
    ...(await importFrom<typeof import('millrace/workflow')>(root, 'workflow')),
    ...(await importFrom<typeof import('millrace/testing')>(root, 'testing')),
  }
}

type Build = Awaited<ReturnType<typeof importBuild>>

/** The service of docs/guide/8-tests.md, with its test of a bill after two weeks. */
async function billAfterTrial({ Queue, Schedules, Workflow }: Build, backend: Backend): Promise<void> {
  const mails = new Queue<string>('mails', { backend })
  const cleanups = new Queue<null>('cleanups', { backend })
  const trials = new Workflow<string, string>('trials', { backend })
  const schedules = new Schedules('shop', { backend })
  await schedules.set('cleanup', cleanups, null, { cron: '0 3 * * *' })

  const stop = new AbortController()
  const options = { signal: stop.signal, onFailure: () => {} }
  const workers = Promise.all([
    mails.runWorker(() => {}, { ...options, timeoutMs: 30_000 }),
    cleanups.runWorker(() => {}, { ...options, timeoutMs: 30_000 }),
    schedules.runWorker(options),
    trials.runWorker(async (run, customer) => {
      await run.step('welcome', mails, customer)
      await run.sleep('trial', TWO_WEEKS)
      return run.do('bill', () => 'invoice-1')
    }, options),
  ])
  const { id } = await trials.start('ada@example.com')
  const { state } = await trials.outcome(id)
  stop.abort()
  await workers
  if (state !== 'done') throw new Error(`the run is ${state}`)
}

async function awaitLateJob({ Queue }: Build, backend: Backend): Promise<void> {
  const reminders = new Queue<string>('reminders', { backend })
  const stop = new AbortController()
  const worker = reminders.runWorker(() => {}, { signal: stop.signal })
  const { id } = await reminders.enqueue('renew', { delayMs: scaled(DAY) })
  await reminders.outcome(id)
  stop.abort()
  await worker
}

function sweep({ cancelSweep, mergeMap, pipe }: Build, arrivals: string, handlerMs: number, frames: number) {
  const handle = ({ signal }: { readonly signal: AbortSignal }) => sleep(handlerMs, undefined, { signal })
  return cancelSweep({ arrivals, frames, scenario: (source) => pipe(source, mergeMap(handle, 1)) })
}

const builds = Object.entries({
  today: await importBuild(ROOT),
  [LAST_RELEASE]: await importBuild(buildInTemp(LAST_RELEASE)),
})

function scenario(title: string, test: (build: Build) => Promise<unknown>): Scenario {
  const contenders = builds.map(([name, build]) => ({
    name,
    async run() {
      const { cpuUs } = await timed(1, () => test(build))
      return { amounts: { 'CPU ms': cpuUs / 1_000 } }
    },
  }))
  return { title, baseline: 'today', contenders }
}

function inJanuary(test: (build: Build, backend: Backend) => Promise<void>) {
  return (build: Build) => build.marbles(() => test(build, build.memoryBackend()), JANUARY)
}

await runBench({
  title: 'tests in virtual time',
  payload: 'a short string',
  durability: 'none',
  packages: ['millrace', 'rxjs'],
  rounds: 3,
  scenarios: chosen([
    scenario("two weeks of the guide's shop", inJanuary(billAfterTrial)),
    scenario('the outcome of a job that is due in a day', inJanuary(awaitLateJob)),
    scenario('cancelSweep: a handler of one second', (build) => sweep(build, 'a', scaled(1_000), scaled(1_000) + 2)),
    scenario('cancelSweep: ten messages in 40 frames', (build) => sweep(build, 'abcdefghij', 3, scaled(40))),
  ]),
})
