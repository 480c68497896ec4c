/** Node runs TypeScript unchecked. The methods come from the snapshot of the surface, so a new one is tested without a change here. */
import { Readable } from 'node:stream'
import { type Backend, type Delivery, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { observeQueues } from 'millrace/otel'
import { Schedules, Task, Workflow } from 'millrace/workflow'
import * as rx from 'rxjs'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { filled, memoryQueue } from '../support/queues.ts'
import { readSnapshot } from '../support/releases/surface/entries.ts'

type Use = (instance: object) => Promise<void>

function closing<O extends AsyncDisposable>(instance: O): O {
  onTestFinished(async () => void (await instance[Symbol.asyncDispose]()))
  return instance
}

let backend: Backend
beforeEach(() => {
  backend = memoryBackend()
})

const made = (Class) => closing(new Class('a', { backend }))

async function inRun(use: Use): Promise<void> {
  const workflow = made(Workflow)
  const used = Promise.withResolvers<void>()
  const stop = new AbortController()
  const worker = workflow.work((run) => use(run).then(used.resolve, used.reject), { signal: stop.signal })
  await workflow.start(1)
  await used.promise.finally(() => stop.abort())
  await worker
}

const OWNERS: Record<string, (use: Use) => Promise<void>> = {
  Queue: (use) => use(made(Queue)),
  QueueSource: (use) => use(made(Queue).source()),
  DeadLetters: (use) => use(made(Queue).deadLetters),
  WaitingRetries: (use) => use(made(Queue).retries),
  Delivery: async (use) => use(await (await filled('a')).queue.receive()),
  Topic: (use) => use(made(Topic)),
  'workflow/Task': (use) => use(made(Task)),
  'workflow/Workflow': (use) => use(made(Workflow)),
  'workflow/Schedules': (use) => use(made(Schedules)),
  'workflow/Run': inRun,
  'workflow/JsonRun': inRun,
  async 'otel/QueueObserver'(use) {
    using observer = observeQueues(backend)
    await use(observer)
  },
}

const EXEMPT = [
  // RxJS, JSON and HTTP servers define the arguments of these.
  /\.(pipe|toPromise|toJSON|fetch|listener)$/,
  // These promise never to throw or reject.
  /^Delivery\.(log|progress)$|^http\/\w+\.close$/,
  // Only the compiler knows these.
  /^ForwardTarget\.|\.(nack|input)$/,
  // This one only names its cure.
  /\.enqueueMany$/,
  // The program writes these.
  /Options?\./,
  // The helpers of a test never reach a program's store.
  /^testing\//,
]

const surface = readSnapshot()
const methods = [...surface]
  .filter(
    ([path, { direction, types }]) => /^[\w/]+\.\w+$/.test(path) && direction === 'out' && types[0] === 'function',
  )
  .map(([path]) => path)
  .filter((path) => !EXEMPT.some((pattern) => pattern.test(path)))

function sampleOf(type: string): unknown {
  if (/^(function|Closure|\w+Filter)/.test(type)) return () => true
  if (/^\w+Target/.test(type)) return made(Queue)
  if (/^(members|KeyLimits|\w+Changes)/.test(type)) return {}
  if (type.startsWith('ReadonlyArray<Entry')) return []
  if (type.startsWith('ReadonlyArray')) return ['a']
  return /^(number|Date|PointInTime)/.test(type) ? 1 : 'a'
}

/** Good arguments, and then `options`: as the last parameter if that takes options, and else after it. */
function argumentsOf(path: string, options: object): unknown[] {
  const types: string[] = []
  while (surface.has(`${path}(${types.length})`)) types.push(surface.get(`${path}(${types.length})`).types[0])
  if (/^(members|\w+Options|\w+Bounds|RunFilter|WaitingFilter)/.test(types.at(-1) ?? '')) types.pop()
  return [...types.map(sampleOf), options]
}

it.each(methods)('%s refuses an option that it does not take', async (path) => {
  const [owner, name] = path.split('.')
  expect(OWNERS, 'Say in OWNERS how to make this object').toHaveProperty([owner])
  const given = argumentsOf(path, { trx: 'a transaction' })
  await OWNERS[owner](async (instance) => {
    const call = async () => instance[name](...given)
    await expect(call()).rejects.toMatchObject({ name: 'InvalidOptionError', field: expect.stringMatching(/\.trx$/) })
  })
})

it('the walk finds methods of each object that it can make', () => {
  expect(new Set(methods.map((path) => path.split('.')[0]))).toEqual(new Set(Object.keys(OWNERS)))
})

it('a refused call changes nothing, and its error names the cure', async () => {
  const { queue } = await filled('a')
  const job = await queue.receive()
  await expect(queue.cancel('m0', { db: {} })).rejects.toThrow('such as enqueueWithin')
  await expect(queue.stats({ key: 'acme' })).rejects.toThrow('there is no option stats.key')
  await expect(job.fail(new Error('busy'), { delayMs: 60_000 })).rejects.toThrow('requeue({ delayMs, reason })')
  await expect(job.ack('done', { any: 1 })).rejects.toThrow('there is no option ack.any')
  expect(job.signal.aborted).toBe(false)
  expect(await job.ack()).toBe('settled')
})

describe('a method works as a callback', () => {
  it('of map', async () => {
    const { queue } = await filled('a', 'b')
    expect(await Promise.all(['m0', 'm1'].map(queue.get, queue))).toMatchObject([{ payload: 'a' }, { payload: 'b' }])
    expect(await Promise.all(['m0', 'm1'].map(queue.cancel, queue))).toEqual(['cancelled', 'cancelled'])
  })

  it("of Node's stream helpers, which add a signal", async () => {
    const { queue } = await filled('a', 'b')
    const job = await queue.receive()
    for (const method of [job.log, job.progress, job.ack]) await Readable.from(['line']).forEach(method)
    expect(await Readable.from(['m1']).map(queue.get.bind(queue)).toArray()).toMatchObject([{ payload: 'b' }])
    expect(await Readable.from(['m1']).map(queue.cancel.bind(queue)).toArray()).toEqual(['cancelled'])
    const { signal } = new AbortController()
    await expect(queue.get('m1', { signal, db: {} })).rejects.toThrow('there is no option')
    await expect(queue.stats({ signal })).rejects.toThrow('there is no option')
  })

  it('of then', async () => {
    const { queue } = memoryQueue()
    expect(await queue.enqueue('a').then(queue.size.bind(queue))).toBe(1)
    const released = await queue.receive()
    expect(await Promise.resolve({ key: 'a.png', etag: '1' }).then(released.release)).toBe('settled')
    const acked = await queue.receive()
    expect(await Promise.resolve({ key: 'a.png' }).then(acked.ack)).toBe('settled')
  })

  it('of switchMap', async () => {
    const { queue } = await filled('a')
    const sizes = rx.of({ key: 'Enter' }).pipe(rx.switchMap(queue.size.bind(queue)))
    expect(await rx.lastValueFrom(sizes)).toBe(1)
  })

  it('of a client that reports its progress with details', async () => {
    const job: Delivery<string> = await (await filled('a')).queue.receive()
    job.progress(512, { total: 1_024 })
    expect(await job.ack()).toBe('settled')
  })
})
