/** The same workflow in each library. Each interface of a peer has only the part of its package that the bench uses. */
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Payload } from '../messages.ts'
import { numbers } from '../numbers.ts'
import { requirePeer } from '../peers.ts'
import { openBuild } from '../release/open-build.ts'

export const STEPS = ['first', 'second', 'third']
/** The default concurrency of a workflow's worker. */
const CONCURRENCY = 16
const IDLE_POLL_MS = 10

export interface Load {
  readonly library: 'run.do' | 'run.step' | 'DBOS' | 'OpenWorkflow' | 'BullMQ'
  /** The folder with the `dist` of a build of Millrace. */
  readonly root?: string
  readonly store: 'postgres' | 'redis'
  /** The URL of the store. */
  readonly target: string
  readonly lanes: number
  readonly resultBytes: number
  readonly deletes: boolean
}

export interface Library {
  /** Starts one run. With one lane, it must also wait until the store has the end of the run. */
  start(lane: number): Promise<unknown>
  /** Comes after the call of the last step. Waits for all that is left to store or to delete. */
  finish?(): Promise<unknown>
}

/** The work of a step. It gets the result of the step before. */
type Step = (before: Payload | null) => Promise<Payload>

async function chain(runStep: (name: string, before: Payload | null) => PromiseLike<Payload>): Promise<void> {
  let result: Payload | null = null
  for (const name of STEPS) result = await runStep(name, result)
}

async function until(isDone: () => Promise<boolean>): Promise<void> {
  while (!(await isDone())) await sleep(IDLE_POLL_MS)
}

async function millrace({ library, root = '', store, target, lanes, deletes }: Load, step: Step): Promise<Library> {
  const { backend, load } = await openBuild({ root, store, backendArgs: [target] }, new AbortController().signal)
  const { Task, Workflow } = await load<typeof import('millrace/workflow')>('workflow')
  const task = new Task<Payload | null, Payload>('steps', { backend })
  const workflow = new Workflow<null, void>('runs', { backend, ...(deletes && { keepMs: 0 }) })
  if (library === 'run.step') void task.runWorker(({ payload }) => step(payload), { concurrency: CONCURRENCY })
  void workflow.runWorker((run) =>
    chain((name, before) => (library === 'run.do' ? run.do(name, () => step(before)) : run.step(name, task, before))),
  )
  const drivers = ['steps', '@workflow/runs'].map((name) => backend.open(name, { close: async () => {} }))
  async function isIdle(): Promise<boolean> {
    const counts = await Promise.all(drivers.map((driver) => driver.stats()))
    return counts.every(({ ready, claimed, delayed }) => ready + claimed + (deletes ? delayed : 0) === 0)
  }
  return {
    async start() {
      const { id } = await workflow.start(null)
      if (lanes === 1) assert.equal((await workflow.outcome(id)).state, 'done')
    },
    finish: () => until(isIdle),
  }
}

interface Dbos {
  setConfig(config: object): void
  launch(): Promise<void>
  registerWorkflow(run: () => Promise<void>, config: { name: string }): object
  runStep(step: () => Promise<Payload>, config: { name: string }): Promise<Payload>
  startWorkflow(workflow: object): () => Promise<{ readonly workflowID: string; getResult(): Promise<void> }>
  deleteWorkflows(ids: string[]): Promise<void>
}

/** Deletes the runs of a round with one call, which is the cheapest way. */
async function dbos({ target, deletes }: Load, step: Step): Promise<Library> {
  // DBOS calls its makers only with this variable, or with a key in `launch`.
  delete process.env['DBOS__CLOUD']
  const { DBOS } = await requirePeer<Record<'DBOS', Dbos>>('@dbos-inc/dbos-sdk')
  DBOS.setConfig({ name: 'bench', systemDatabaseUrl: target, enableOTLP: false, logLevel: 'error' })
  const run = (): Promise<void> => chain((name, before) => DBOS.runStep(() => step(before), { name }))
  const workflow = DBOS.registerWorkflow(run, { name: 'runs' })
  await DBOS.launch()
  const ids: string[] = []
  return {
    async start() {
      const handle = await DBOS.startWorkflow(workflow)()
      await handle.getResult()
      if (deletes) ids.push(handle.workflowID)
    },
    finish: async () => deletes && DBOS.deleteWorkflows(ids.splice(0)),
  }
}

interface OpenBackend {
  completeWorkflowRun(run: object): Promise<unknown>
}

interface OpenWorkflow {
  defineWorkflow(
    spec: { name: string },
    run: (context: {
      step: { run(config: { name: string }, step: () => Promise<Payload>): Promise<Payload> }
    }) => unknown,
  ): { run(): Promise<unknown> }
  newWorker(): { tick(): Promise<number> }
}

/** Its workers and its results poll. So each lane here has a worker, tells it when to claim, and sees it store the end. */
async function openWorkflow({ target, lanes }: Load, step: Step): Promise<Library> {
  type Postgres = Record<'BackendPostgres', { connect(url: string): Promise<OpenBackend> }>
  const { BackendPostgres } = await requirePeer<Postgres>('openworkflow/postgres')
  const { OpenWorkflow } =
    await requirePeer<Record<'OpenWorkflow', new (options: object) => OpenWorkflow>>('openworkflow')
  const shared = await BackendPostgres.connect(target)
  const starts = numbers(lanes).map(() => {
    const events = new EventEmitter()
    const backend: OpenBackend = Object.create(shared)
    backend.completeWorkflowRun = (run) => shared.completeWorkflowRun(run).finally(() => events.emit('end'))
    const client = new OpenWorkflow({ backend })
    const workflow = client.defineWorkflow({ name: 'runs' }, (run) =>
      chain((name, before) => run.step.run({ name }, () => step(before))),
    )
    const worker = client.newWorker()
    return async () => {
      const ended = once(events, 'end')
      await workflow.run()
      await until(async () => (await worker.tick()) > 0)
      await ended
    }
  })
  return { start: async (lane) => starts[lane]?.() }
}

interface Bullmq {
  FlowProducer: new (options: object) => { add(flow: object): Promise<unknown> }
  Worker: new (
    name: string,
    process: (job: { name: string; getChildrenValues(): Promise<Record<string, Payload>> }) => Promise<Payload>,
    options: object,
  ) => EventEmitter
}

async function bullmq({ target, lanes, deletes }: Load, step: Step): Promise<Library> {
  const { FlowProducer, Worker } = await requirePeer<Bullmq>('bullmq')
  const connection = { url: target, maxRetriesPerRequest: null }
  const flowOf = (index: number): object => ({
    name: STEPS[index],
    queueName: 'steps',
    opts: { removeOnComplete: deletes },
    children: index > 0 ? [flowOf(index - 1)] : [],
  })
  const worker = new Worker(
    'steps',
    async (job) => step(job.name === STEPS[0] ? null : (Object.values(await job.getChildrenValues())[0] ?? null)),
    { connection, concurrency: CONCURRENCY },
  )
  let open = 0
  worker.on('completed', ({ parentKey }) => parentKey ?? (--open || worker.emit('all ended')))
  const producer = new FlowProducer({ connection })
  const finish = async (): Promise<unknown> => open > 0 && once(worker, 'all ended')
  return {
    async start() {
      open += 1
      await producer.add(flowOf(STEPS.length - 1))
      if (lanes === 1) await finish()
    },
    finish,
  }
}

export const LIBRARIES: Readonly<Record<Load['library'], (load: Load, step: Step) => Promise<Library>>> = {
  'run.do': millrace,
  'run.step': millrace,
  DBOS: dbos,
  OpenWorkflow: openWorkflow,
  BullMQ: bullmq,
}
