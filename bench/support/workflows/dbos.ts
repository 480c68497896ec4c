/** The flows in DBOS. The caller runs the function itself, without a queue. */
import { importPeer } from '../peers.js'
import { addOne, type Flow, type Product, play } from './flows.js'

/** The part of DBOS that the bench uses. */
export interface Dbos {
  setConfig(config: object): void
  registerWorkflow<F>(work: F, options: { name: string }): F
  runStep<R>(closure: () => Promise<R>, options: { name: string }): Promise<R>
  launch(): Promise<void>
  shutdown(options?: { deregister: boolean }): Promise<void>
}

export async function openDbos(systemDatabaseUrl: string): Promise<Product | undefined> {
  const dbos = (await importPeer<Record<'DBOS', Dbos>>('@dbos-inc/dbos-sdk'))?.DBOS
  if (!dbos) return undefined
  dbos.setConfig({ name: 'bench', systemDatabaseUrl, logLevel: 'error' })
  const work = (flow: Flow) => play(flow, (name, value) => dbos.runStep(() => addOne(value), { name }))
  const run = dbos.registerWorkflow(work, { name: 'flow' })
  await dbos.launch()
  return { name: 'DBOS', run: (flow) => run(flow), close: () => dbos.shutdown() }
}
