/** Splits, keys and outages on a real broker. */
import { once } from 'node:events'
import {
  bulkhead,
  type Delivery,
  deadLetter,
  flatMapPayload,
  mergeMap,
  Outage,
  outlastOutages,
  pipe,
  Queue,
  type QueueSource,
  RetryAfter,
  run,
  toQueue,
  UnsupportedError,
} from 'millrace'
import { type BrokerSourceOptions, brokerSource } from 'millrace/broker'
import { memoryBackend } from 'millrace/memory'
import type { Observable } from 'rxjs'
import { describe, expect, it, type TestContext, vi } from 'vitest'
import { numbers, type RigQueue } from '../support/broker/rigs/rig.ts'
import { until } from '../support/wait.ts'
import { LONG_LEASE_MS } from './promises.real-time.ts'

const FILE = '["a","bad","b","c"]'

const newQueue = <T>() => new Queue<T>('store', { backend: memoryBackend() })
const quietly = { onFailure() {} }

async function runUntil(isDone: () => boolean | Promise<boolean>, flow: Observable<unknown>) {
  const stop = new AbortController()
  const working = run(flow, { ...quietly, signal: stop.signal })
  await Promise.race([working, until('the flow has done its work', isDone)])
  stop.abort()
  return working
}

function hang({ signal }: Delivery<unknown>): Promise<never> {
  return once(signal, 'abort').then(() => Promise.reject(signal.reason))
}

/** Three workers get `FILE` one after the other, and each stops at its last row. */
async function expectSetAsideOnce(sourceOf: () => QueueSource<string[]>): Promise<void> {
  const to = newQueue<string>()
  const enqueue = vi.spyOn(to, 'enqueue')
  const split = flatMapPayload((rows: string[]) => rows, {
    setAside: { to, when: (error) => error instanceof RangeError },
  })
  const save = (row: Delivery<string>) =>
    row.payload === 'bad' ? Promise.reject(new RangeError('no')) : row.payload === 'c' && hang(row)
  const stored = () => enqueue.mock.settledResults.filter(({ type }) => type === 'fulfilled').length
  for (const times of [1, 2, 3]) await runUntil(() => stored() === times, pipe(sourceOf(), split, mergeMap(save, 1)))
  expect([(await to.stats()).ready, await to.tryTake()]).toEqual([1, 'bad'])
}

export function runsPipelines(open: () => Promise<RigQueue>): void {
  async function fill<T>(bodies: string[], { onTestFinished }: TestContext) {
    const { broker, send, close } = await open()
    onTestFinished(close)
    await send(bodies)
    return (options: BrokerSourceOptions<T> = {}) =>
      brokerSource('uploads', broker, { leaseMs: LONG_LEASE_MS, onWarning() {}, ...options })
  }
  /** The first eight messages have one key, and the last two another. */
  const key = ({ payload }) => (payload < 8 ? 'troubled' : 'other')

  describe.concurrent('a pipeline', () => {
    it('sets a bad row aside once, however often its file is delivered', async (context) => {
      await expectSetAsideOnce(await fill<string[]>([FILE], context))
    })

    it('refuses resumable without a loss, and resumes once toQueue has moved the file', async (context) => {
      const sourceOf = await fill<string[]>([FILE], context)
      const saved: string[] = []
      const split = flatMapPayload((rows: string[]) => rows, { resumable: true })
      const save = (row: Delivery<string>) => saved.push(row.payload) === 3 && hang(row)
      const refused = run(pipe(sourceOf(), split, mergeMap(save, 1)))
      await expect(refused).rejects.toThrow(UnsupportedError)
      await expect(refused).rejects.toThrow('toQueue')

      const [uploads, files] = [sourceOf(), newQueue<string[]>()]
      const moving = toQueue(uploads, files)
      await runUntil(() => saved.length === 3, pipe(files.source(), split, mergeMap(save, 1)))
      await run(pipe(files.source({ until: 'empty' }), split, mergeMap(save, 1)))
      await Promise.all([uploads.stop(), moving])
      expect(saved).toEqual(['a', 'bad', 'b', 'b', 'c'])
    })

    it('lets other keys pass a hanging one in a bulkhead', async (context) => {
      const sourceOf = await fill<number>(numbers(10), context)
      const keys: unknown[] = []
      const work = (delivery: Delivery<number>) =>
        keys.push(delivery.key) && delivery.key === 'troubled' && hang(delivery)
      await runUntil(() => keys.length >= 4, pipe(sourceOf({ key }), bulkhead({ concurrency: 2 }), mergeMap(work, 4)))
      expect(keys.sort()).toEqual(['other', 'other', 'troubled', 'troubled'])
    })

    it('lets other keys pass one that cools down', async (context) => {
      const sourceOf = await fill<number>(numbers(10), context)
      const keys: unknown[] = []
      const work = ({ key }: Delivery<number>) =>
        keys.push(key) && key === 'troubled' && Promise.reject(new RetryAfter(LONG_LEASE_MS))
      await runUntil(() => keys.length >= 3, pipe(sourceOf({ key }), mergeMap(work, 1)))
      expect(keys.sort()).toEqual(['other', 'other', 'troubled'])
    })

    it('spends no delivery on an outage, and still moves poison', async (context) => {
      const sourceOf = await fill<number>(numbers(4), context)
      const to = newQueue<number>()
      const [failures, saved] = [[0, 0, 0, 0], [] as string[]]
      function save({ payload, attempt }: Delivery<number>): void {
        // The outage lasts until a message has failed more often than it may be delivered.
        if (Math.max(...failures) < 3) throw new Outage(`failure ${++failures[payload]}`)
        if (payload === 0) throw new RangeError('no')
        saved.push(`${payload} at delivery ${attempt}`)
      }
      await runUntil(
        async () => saved.length + (await to.size()) >= 4,
        pipe(sourceOf({ maxDeliveries: 2 }), deadLetter({ to, all: true }), outlastOutages(), mergeMap(save, 2)),
      )
      expect(saved.sort()).toEqual(['1 at delivery 1', '2 at delivery 1', '3 at delivery 1'])
      expect([await to.size(), await to.tryTake()]).toEqual([1, 0])
    })
  })
}
