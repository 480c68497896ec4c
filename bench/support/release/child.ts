/** The process of one contender. Its argument is a `Job`. It answers `'prepare'` when a round can begin, and `'run'` with a sample. */
import { timed } from '../scenario.js'
import {
  ackingWithin,
  closures,
  draining,
  enqueueing,
  enqueueingKeys,
  messageSteps,
  messages,
  splittingWith,
  threeRxjsOperators,
  threeStages,
  through,
  withKeys,
  withTimeout,
  working,
} from './loads.js'
import { openBuild, type Target } from './open-build.js'
import { arraysOfRows, downloads, rows, rowsInEffect, rowsInPMap, rowsInReadable } from './rows.js'

const LOADS = {
  draining,
  working,
  enqueueing,
  closures,
  'message steps': messageSteps,
  'keys in turn': withKeys(false),
  'random keys': withKeys(true),
  'keys without turns': withKeys(false, {}),
  'enqueueing keys': enqueueingKeys({}),
  'enqueueing under perKey': enqueueingKeys({ perKey: {} }),
  'three stages': threeStages,
  'three RxJS operators': threeRxjsOperators,
  'a split': splittingWith({}),
  'a resumable split': splittingWith({ resumable: true }),
  'a stage': through('stage'),
  'a bulkhead': through('bulkhead'),
  timeoutMs: withTimeout,
  'ackWithin at once': ackingWithin(false),
  'ackWithin in turn': ackingWithin(true),
  messages: messages('run', false),
  'messages under runWorker': messages('runWorker', false),
  keys: messages('run', true),
  'keys under runWorker': messages('runWorker', true),
  rows: rows('run'),
  'rows under runWorker': rows('runWorker'),
  'rows in large batches': rows('run', 10_000),
  'arrays of rows': arraysOfRows,
  'rows in Effect': rowsInEffect,
  'rows in Readable.map': rowsInReadable,
  'rows in p-map': rowsInPMap,
  downloads: downloads('run'),
  'downloads under runWorker': downloads('runWorker'),
}

export interface Job extends Target {
  readonly load: keyof typeof LOADS
  readonly lanes: number
  readonly count: number
}

const job: Job = JSON.parse(process.argv[2] as string)
process.once('disconnect', () => process.exit())

const round = await LOADS[job.load](await openBuild(job, new AbortController().signal), job.lanes, job.count)

process.on('message', async (request) => {
  if (request === 'prepare') await round.prepare?.()
  process.send?.(request === 'run' ? { ...(await timed(job.count, round.run)), amounts: round.amounts?.() } : 'ready')
})
process.send?.('ready')
