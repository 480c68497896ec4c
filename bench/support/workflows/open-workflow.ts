/** The flows in OpenWorkflow on PostgreSQL, without its polls. Otherwise a short chain would measure only their pauses. */
import { importPeer } from '../peers.js'
import { addOne, Callers, type Flow, type Product, play } from './flows.js'

interface Stoppable {
  stop(): Promise<void>
}

type Input = Flow & { readonly caller: number }

interface Context {
  readonly input: Input
  readonly step: { run(options: { name: string }, closure: () => Promise<number>): Promise<number> }
}

/** The parts of OpenWorkflow that the bench uses. */
interface Library {
  OpenWorkflow: new (
    options: object,
  ) => {
    defineWorkflow(
      options: object,
      work: (context: Context) => Promise<number>,
    ): { run(input: Input): Promise<unknown> }
    /** A tick claims one run, begins it, and fulfils with the number of its claims. */
    newWorker(): Stoppable & { tick(): Promise<number> }
  }
}

interface Postgres {
  BackendPostgres: { connect(url: string): Promise<Stoppable> }
}

export async function openOpenWorkflow(url: string): Promise<Product | undefined> {
  const library = await importPeer<Library>('openworkflow')
  const postgres = await importPeer<Postgres>('openworkflow/postgres')
  if (!library || !postgres) return undefined
  const backend = await postgres.BackendPostgres.connect(url)
  const client = new library.OpenWorkflow({ backend })
  const callers = new Callers()
  const workflow = client.defineWorkflow({ name: 'flow' }, async ({ input, step }) => {
    const result = await play(input, (name, value) => step.run({ name }, () => addOne(value)))
    return callers.answer(input.caller, result)
  })
  const workers: Stoppable[] = []

  async function start(input: Input): Promise<void> {
    await workflow.run(input)
    const worker = client.newWorker()
    workers.push(worker)
    for (let claims = 0; claims === 0; ) claims = await worker.tick()
  }

  return {
    name: 'OpenWorkflow',
    run: (flow) => callers.wait((caller) => start({ ...flow, caller })),
    async close() {
      await Promise.all(workers.map((worker) => worker.stop()))
      await backend.stop()
    },
  }
}
