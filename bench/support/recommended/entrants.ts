/** The libraries of the bench, each behind one interface. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import type { Backend } from 'millrace'
import { ROOT } from '../../../test/support/releases/live/build-release.ts'
import { recipe } from '../etcd/recipe.ts'
import type { Payload } from '../messages.ts'
import { importPeer } from '../peers.ts'
import { graphileUtils, pgBossLoop, type Stop, startBoss, startGraphile } from '../postgres/peers.ts'
import { beeQueue } from '../redis/bee-queue.ts'
import { bullmq } from '../redis/bullmq.ts'
import type { Product, Store } from '../redis/store.ts'
import { importFrom } from '../release/last.ts'
import { plainjob } from '../sqlite/plainjob.ts'
import type { StoreName } from './stores.ts'
import { WAYS } from './ways.ts'

/** Departures from the recommended path. */
export interface Tuning {
  /** The queue has no `perKey`, and the messages have no keys. */
  readonly isKeyless?: boolean
  readonly prefetch?: number
  /** One of `WAYS`, instead of `runWorker`. */
  readonly way?: string
}

/** A library, or one way to use a build of Millrace. */
export interface Entrant {
  readonly name: string
  readonly store: StoreName
  readonly millrace?: Tuning & { readonly root: string; readonly isPlain: boolean }
}

type Handler = (payload?: Payload, signal?: AbortSignal) => Promise<void>

export interface Client {
  /** Enqueues one message for each item. */
  add(keys: readonly string[], payload: Payload): Promise<unknown>
  /** Works until the signal aborts. */
  consume(lanes: number, handler: Handler, signal: AbortSignal): Promise<unknown>
}

type Open = (target: string, queue: string) => Promise<Client>

const PEERS: Partial<Record<StoreName, Record<string, Open>>> = {
  sqlite: { plainjob: async (path) => withoutKeys(await needed(await plainjob()).open(path, 'full')) },
  redis: { BullMQ: onRedis(bullmq), groupmq: openGroupmq, 'bee-queue': onRedis(beeQueue) },
  postgres: {
    'pg-boss': (url) => openPgBoss(url, { hasGroups: false }),
    'pg-boss with groups': (url) => openPgBoss(url, { hasGroups: true }),
    'graphile-worker': (url) => openGraphile(url, { hasBatches: false }),
    'graphile-worker with batches': (url) => openGraphile(url, { hasBatches: true }),
  },
  etcd: { 'a bare loop': async (url, queue) => withoutKeys(await (await recipe.connect(url)).open(queue)) },
}

export function entrantsOn(store: StoreName, earlier: readonly { commit: string; root: string }[]): Entrant[] {
  const waysOf = (root: string, suffix: string): Entrant[] => [
    { name: `runWorker${suffix}`, store, millrace: { root, isPlain: false, isKeyless: true } },
    { name: `runWorker with keys${suffix}`, store, millrace: { root, isPlain: false } },
    { name: `plain work${suffix}`, store, millrace: { root, isPlain: true } },
  ]
  return [
    ...waysOf(ROOT, ''),
    ...earlier.flatMap(({ commit, root }) => waysOf(root, ` of ${commit}`)),
    ...Object.keys(PEERS[store] ?? {}).map((name) => ({ name, store })),
  ]
}

export function withPrefetch(store: StoreName, prefetch: number): Entrant {
  return { name: 'runWorker with prefetch', store, millrace: { root: ROOT, isPlain: false, isKeyless: true, prefetch } }
}

export function waysOn(store: StoreName): Entrant[] {
  return Object.keys(WAYS).map((way) => ({ name: way, store, millrace: { root: ROOT, isPlain: true, way } }))
}

export async function openClient(entrant: Entrant, target: string, queue: string): Promise<Client> {
  const { name, store, millrace } = entrant
  if (!millrace) return needed(PEERS[store]?.[name])(target, queue)
  const { root, isPlain, isKeyless = isPlain, prefetch, way } = millrace
  const { Queue } = await importFrom<typeof import('millrace')>(root, '.')
  const factories = await importFrom<Record<string, (target: unknown) => Backend>>(root, `sources/${store}`)
  const backend = needed(factories[`${store}Backend`])(store === 'etcd' ? { hosts: target } : target || undefined)
  const jobs = new Queue<Payload>(
    queue,
    isKeyless || !backend.features.claimLimits ? { backend } : { backend, perKey: {} },
  )
  const options = { ...(!isPlain && { timeoutMs: 10_000 }), ...(prefetch && { prefetch }) }
  return {
    add: (keys, payload) => jobs.enqueueAll(keys.map((key) => (isKeyless ? { payload } : { payload, key }))),
    consume: (concurrency, handler, signal) =>
      way
        ? needed(WAYS[way])({ queue: jobs, lanes: concurrency, job: () => handler(), signal })
        : isPlain
          ? jobs.work(({ payload }) => handler(payload), { concurrency, signal, ...options })
          : jobs.runWorker((job) => handler(job.payload, job.signal), { concurrency, signal, ...options }),
  }
}

function needed<T>(peer: T | undefined): T {
  return peer ?? assert.fail('the bench needs all its peers')
}

async function stopAtAbort(stop: Stop, signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort')
  await stop()
}

function withoutKeys(store: Pick<Store, 'enqueueAll' | 'consume'>): Client {
  return { add: (keys, payload) => store.enqueueAll(keys.map(() => payload)), consume: store.consume }
}

function onRedis(load: () => Promise<Product | undefined>): Open {
  return async (url, queue) => {
    const { hostname, port } = new URL(url)
    const connection = await needed(await load()).connect({ host: hostname, port: Number(port) })
    return withoutKeys(await connection.open(queue))
  }
}

interface Groupmq {
  Queue: new (options: object) => { add(job: object): Promise<unknown> }
  Worker: new (options: object) => { run(): Promise<void>; close(withinMs: number): Promise<void> }
}

async function openGroupmq(url: string, namespace: string): Promise<Client> {
  const { Queue, Worker } = needed(await importPeer<Groupmq>('groupmq'))
  const { Redis } = await import('ioredis')
  const queue = new Queue({ redis: new Redis(url, { maxRetriesPerRequest: null }), namespace })
  return {
    async add([first, ...others], payload) {
      // The first call loads the script.
      await queue.add({ groupId: first, data: payload })
      await Promise.all(others.map((groupId) => queue.add({ groupId, data: payload })))
    },
    consume(concurrency, handler, signal) {
      const worker = new Worker({ queue, concurrency, handler: ({ data }: { data: Payload }) => handler(data) })
      void worker.run()
      return stopAtAbort(() => worker.close(1_000), signal)
    },
  }
}

/** The bound of a group is wider than all lanes, so it holds no job back. */
async function openPgBoss(url: string, { hasGroups }: { hasGroups: boolean }): Promise<Client> {
  const boss = await startBoss(url)
  await boss.createQueue('jobs')
  return {
    add: (keys, payload) =>
      boss.insert(
        'jobs',
        keys.map((id) => ({ data: payload, ...(hasGroups && { group: { id } }) })),
      ),
    consume: (batchSize, handler, signal) =>
      stopAtAbort(pgBossLoop(boss, { batchSize, ...(hasGroups && { groupConcurrency: 1_000 }) }, handler), signal),
  }
}

async function openGraphile(url: string, { hasBatches }: { hasBatches: boolean }): Promise<Client> {
  const utils = await graphileUtils(url)
  await utils.migrate()
  return {
    add: (keys, payload) => utils.addJobs(keys.map(() => ({ identifier: 'job', payload }))),
    consume: async (concurrency, handler, signal) =>
      stopAtAbort(await startGraphile(url, { concurrency, hasBatches }, handler), signal),
  }
}
