/** The process of one contender. Its argument is a `Job`. It answers `'prepare'` when a round can begin, and `'run'` with a sample. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Backend } from 'millrace'
import type { Payload } from '../messages.js'
import { timed } from '../scenario.js'
import { closures, draining, enqueueing, messageSteps, withKeys, working } from './loads.js'

const LOADS = {
  draining,
  working,
  enqueueing,
  closures,
  'message steps': messageSteps,
  'keys in turn': withKeys(false),
  'random keys': withKeys(true),
}

export interface Job {
  /** The folder with the `dist` of the build. */
  readonly root: string
  readonly store: 'memory' | 'sqlite' | 'redis' | 'postgres' | 'etcd'
  readonly backendArgs: readonly unknown[]
  readonly load: keyof typeof LOADS
  readonly lanes: number
  readonly count: number
}

const job: Job = JSON.parse(process.argv[2] as string)
process.once('disconnect', () => process.exit())

function load<Module>(entry: string): Promise<Module> {
  return import(pathToFileURL(join(job.root, 'dist', entry, 'index.js')).href)
}

const millrace = await load<typeof import('millrace')>('.')
const factories = await load<Record<`${Job['store']}Backend`, (...args: unknown[]) => Backend>>(`sources/${job.store}`)
const backend = factories[`${job.store}Backend`](...job.backendArgs)
const queue = new millrace.Queue<Payload>(randomUUID().slice(0, 8), { backend })
const round = await LOADS[job.load]({ millrace, backend, queue, load }, job.lanes, job.count)

process.on('message', async (request) => {
  if (request === 'prepare') await round.prepare?.()
  process.send?.(request === 'run' ? await timed(job.count, round.run) : 'ready')
})
process.send?.('ready')
