/** The contenders of the bench of waking. Each opens one queue at the URL of a server, or at the path of a file. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { recipe } from '../etcd/recipe.ts'
import type { Consume, Payload } from '../messages.ts'
import { storeOf } from '../millrace.ts'
import { importPeer } from '../peers.ts'
import { beeQueue } from '../redis/bee-queue.ts'
import { bullmq } from '../redis/bullmq.ts'
import type { Address } from '../redis/store.ts'
import { millrace as millraceOnSqlite } from '../sqlite/millrace.ts'
import { plainjob } from '../sqlite/plainjob.ts'

export interface Client {
  enqueue(payload: Payload): Promise<unknown>
  readonly consume: Consume<Payload>
  close(): Promise<unknown>
}

interface Connection extends Pick<Client, 'close'> {
  open(queue: string): Promise<Omit<Client, 'close'>>
}

/** The part of graphile-worker that the bench uses. */
interface Graphile extends Record<'Logger', new (factory: () => () => void) => object> {
  makeWorkerUtils(options: object): Promise<Record<'addJob' | 'release', (...args: unknown[]) => Promise<void>>>
  run(options: object): Promise<{ stop(): Promise<void> }>
}

export const CLIENTS = {
  'millrace/redis': (url) => millrace(redisBackend(url)),
  'millrace/postgres': (url) => millrace(postgresBackend(url)),
  'millrace/sqlite': (path) => millraceOnSqlite.open(path, 'normal'),
  'millrace/etcd': (hosts) => millrace(etcdBackend({ hosts })),
  BullMQ: async (url) => clientOf(await installed(await bullmq()).connect(addressOf(url))),
  'bee-queue': async (url) => clientOf(await installed(await beeQueue()).connect(addressOf(url))),
  'graphile-worker': graphileWorker,
  plainjob: async (path) => installed(await plainjob()).open(path, 'normal'),
  'etcd by hand': async (url) => clientOf(await recipe.connect(url)),
} satisfies Record<string, (address: string) => Promise<Client>>

export type ClientName = keyof typeof CLIENTS

async function millrace(backend: Backend): Promise<Client> {
  const queue = new Queue<Payload>('bench', { backend, onWarning() {} })
  await queue.size()
  return { ...storeOf(queue), close: () => queue.close() }
}

async function graphileWorker(connectionString: string): Promise<Client> {
  const { makeWorkerUtils, run, Logger } = installed(await importPeer<Graphile>('graphile-worker'))
  const options = { connectionString, logger: new Logger(() => () => {}), noHandleSignals: true }
  const utils = await makeWorkerUtils(options)
  return {
    enqueue: (payload) => utils.addJob('job', payload),
    async consume(concurrency, job, signal) {
      const runner = await run({ ...options, concurrency, taskList: { job } })
      if (!signal.aborted) await once(signal, 'abort')
      await runner.stop()
    },
    close: () => utils.release(),
  }
}

async function clientOf(connection: Connection): Promise<Client> {
  return Object.assign(await connection.open('bench'), { close: () => connection.close() })
}

function addressOf(url: string): Address {
  const { hostname, port } = new URL(url)
  return { host: hostname, port: Number(port) }
}

function installed<T>(peer: T | undefined): T {
  return peer ?? assert.fail('the bench needs all peers')
}
