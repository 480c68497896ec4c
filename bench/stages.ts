/** "Enrich, then save in batches" on Redis: a pipeline of stages beside the same job on BullMQ. */
import { setTimeout as sleep } from 'node:timers/promises'
import { batch, mapPayload, mergeMap, pipe, Queue, run } from 'millrace'
import { redisBackend } from 'millrace/redis'
import PQueue from 'p-queue'
import { fill, type Payload } from './support/messages.js'
import { installPeers, installServers } from './support/peers.js'
import { bullmq } from './support/redis/bullmq.js'
import { Server, timedWith } from './support/redis/server.js'
import type { Product } from './support/redis/store.js'
import { runBench } from './support/runner.js'
import type { Contender, Scenario } from './support/scenario.js'
import { chosen, ROUNDS, scaled, warm, withConnection } from './support/trial.js'

const BATCH = { size: 100, withinMs: 50 }
const SAVES_AT_ONCE = 2

interface Job {
  /** How many calls of `enrich` may run at once. */
  readonly lanes: number
  readonly enrich: (payload: Payload) => Promise<Payload>
  readonly save: (rows: readonly unknown[]) => Promise<unknown>
}

/** Returns a `save` that aborts the signal after `count` rows. */
function counting({ save }: Job, count: number): { readonly save: Job['save']; readonly signal: AbortSignal } {
  const stop = new AbortController()
  let left = count
  const saveAndCount = async (rows: readonly unknown[]): Promise<void> => {
    await save(rows)
    left -= rows.length
    if (left <= 0) stop.abort()
  }
  return { save: saveAndCount, signal: stop.signal }
}

function withStages(job: Job, messages: number): Contender {
  async function runRound(): ReturnType<Contender['run']> {
    await server.clear()
    const backend = redisBackend({ ...server.address })
    const queue = new Queue<Payload>('bench', { backend })
    const sample = await warm(messages, async (count) => {
      await fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))))
      const { save, signal } = counting(job, count)
      const enriched = pipe(queue.source(), mapPayload(job.enrich, { concurrency: job.lanes }))
      return timedWith(server, count, () =>
        run(pipe(enriched, batch(BATCH), mergeMap(save, SAVES_AT_ONCE)), { signal }),
      )
    })
    await backend.close()
    return sample
  }
  return { name: 'millrace', run: runRound }
}

/** Returns a function that adds a row to the next batch, and fulfils when that batch is saved. */
function batcher(save: Job['save']): (row: Payload) => Promise<void> {
  const saves = new PQueue({ concurrency: SAVES_AT_ONCE })
  let waiting: { readonly row: Payload; readonly resolve: () => void }[] = []
  let timer: NodeJS.Timeout | undefined
  async function flush(): Promise<void> {
    const members = waiting
    waiting = []
    clearTimeout(timer)
    await saves.add(() => save(members.map(({ row }) => row)))
    for (const { resolve } of members) resolve()
  }
  return (row) =>
    new Promise((resolve) => {
      if (waiting.push({ row, resolve }) === 1) timer = setTimeout(() => void flush(), BATCH.withinMs)
      if (waiting.length === BATCH.size) void flush()
    })
}

/** Each job stays active until its batch is saved. So the peer loses no row either, and holds as many jobs. */
function withBatcher(peer: Product, job: Job, messages: number): Contender {
  async function runRound(): ReturnType<Contender['run']> {
    await server.clear()
    return withConnection(peer, server.address, async (connection) => {
      const store = await connection.open('bench')
      return warm(messages, async (count) => {
        await fill(count, store.enqueueAll)
        const { save, signal } = counting(job, count)
        const [lanes, add] = [new PQueue({ concurrency: job.lanes }), batcher(save)]
        const handler = async (payload: Payload): Promise<void> => add(await lanes.add(() => job.enrich(payload)))
        return timedWith(server, count, () => store.consume(job.lanes + SAVES_AT_ONCE * BATCH.size, handler, signal))
      })
    })
  }
  return { name: peer.name, run: runRound }
}

function scenario(title: string, job: Job): Scenario {
  const count = scaled(20_000)
  const contenders = [withStages(job, count), ...(peer ? [withBatcher(peer, job, count)] : [])]
  const goal = peer && { contender: 'millrace', ratio: 1 }
  return { title, contenders, baseline: peer?.name ?? 'millrace', goal, isCold: true }
}

// An interrupted bench stops its server too.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
installPeers()
installServers()
const peer = await bullmq()
const server = await Server.start()
const atOnce = { enrich: async (payload: Payload) => payload, save: async () => {} }
const slowly = { enrich: (payload: Payload) => sleep(2, payload), save: () => sleep(5) }

await runBench({
  title: `Redis: enrich, then save in batches of ${BATCH.size}, ${SAVES_AT_ONCE} at once`,
  payload: '200 bytes of JSON',
  durability: 'none: redis-server without snapshots and without a log, on this host',
  packages: ['millrace', 'rxjs', 'ioredis', 'bullmq'],
  notes: ['BullMQ has no batches. Its processor enriches under a p-queue, and waits for a batcher by hand.'],
  rounds: ROUNDS,
  scenarios: chosen([
    scenario('no waits, 8 lanes', { ...atOnce, lanes: 8 }),
    scenario('no waits, 64 lanes', { ...atOnce, lanes: 64 }),
    scenario('enrich 2 ms, save 5 ms, 8 lanes', { ...slowly, lanes: 8 }),
    scenario('enrich 2 ms, save 5 ms, 64 lanes', { ...slowly, lanes: 64 }),
  ]),
})
await server.stop()
// A peer may leave timers behind that would keep the process alive.
process.exit()
