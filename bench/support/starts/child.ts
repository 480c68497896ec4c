/** One start of a worker. Its argument is a `Start`. It prints a sample of the second half of its messages. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { GCProfiler } from 'node:v8'
import { fill, type Payload } from '../messages.ts'
import { promotedBytes } from '../old-generation.ts'
import { type Sample, timed } from '../scenario.ts'

export interface Start {
  /** The folder with the `dist` of the build. */
  readonly root: string
  readonly lanes: number
  readonly count: number
  /** Collects the young generation while the first claims of all lanes are alive. */
  readonly collects: boolean
}

const { root, lanes, count, collects }: Start = JSON.parse(process.argv[2] as string)
const load = (entry: string): Promise<unknown> => import(pathToFileURL(join(root, 'dist', entry, 'index.js')).href)
const { Queue, drain, mergeMap, pipe } = (await load('.')) as typeof import('millrace')
const { memoryBackend } = (await load('sources/memory')) as typeof import('millrace/memory')

const queue = new Queue<Payload>('bench', { backend: memoryBackend() })
await fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))))
const profiler = new GCProfiler()
const half = Math.ceil(count / 2)
let calls = 0
let sampling: Promise<Sample> | undefined

async function handle(): Promise<void> {
  calls += 1
  if (collects && calls === lanes) globalThis.gc?.({ type: 'minor' })
  if (calls !== half) return
  profiler.start()
  sampling = timed(half, () => draining)
}

const draining: Promise<unknown> = drain(pipe(queue.source(), mergeMap(handle, lanes)))
await draining
const sample = await sampling
const amounts = { 'bytes of a message that become old': promotedBytes(profiler.stop().statistics) / half }
console.log(JSON.stringify({ ...sample, amounts }))
