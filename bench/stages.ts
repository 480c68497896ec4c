/** "Enrich, then save in batches" on Redis: a pipeline of stages beside the last release, BullMQ and Effect's streams. */
import { setTimeout as sleep } from 'node:timers/promises'
import * as millrace from 'millrace'
import { redisBackend } from 'millrace/redis'
import PQueue from 'p-queue'
import { calling, type EffectModule } from './support/effect.ts'
import { fill, PAYLOAD, type Payload } from './support/messages.ts'
import { importPeer, installPeers, installServers } from './support/peers.ts'
import { bullmq } from './support/redis/bullmq.ts'
import { Server, timedWith } from './support/redis/server.ts'
import type { Product } from './support/redis/store.ts'
import { importRelease, LAST_RELEASE } from './support/release/last.ts'
import { runBench } from './support/runner.ts'
import type { Contender, Sample, Scenario } from './support/scenario.ts'
import { chosen, ROUNDS, scaled, warm, withConnection } from './support/trial.ts'

const BATCH = { size: 100, withinMs: 50 }
const SAVES_AT_ONCE = 2
const PREFETCH = 16
const WITH_PREFETCH = `millrace, prefetch ${PREFETCH}`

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

/** A build of Millrace, and the `prefetch` of its stage. */
interface Build {
  readonly name: string
  readonly millrace: typeof millrace
  readonly redisBackend: typeof redisBackend
  readonly options?: { readonly prefetch: number }
}

interface Pipeline {
  fill(count: number): Promise<void>
  run(save: Job['save'], signal: AbortSignal): Promise<unknown>
}

function withPipeline(build: Build, job: Job, measure: (pipeline: Pipeline) => Promise<Sample>): Contender {
  const { batch, mapPayload, mergeMap, pipe, Queue, run } = build.millrace
  async function runRound(): Promise<Sample> {
    await server.clear()
    const backend = build.redisBackend({ ...server.address })
    const queue = new Queue<Payload>('bench', { backend })
    const enrich = mapPayload(job.enrich, { concurrency: job.lanes, ...build.options })
    const sample = await measure({
      fill: (count) => fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload })))),
      run: (save, signal) => run(pipe(queue.source(), enrich, batch(BATCH), mergeMap(save, SAVES_AT_ONCE)), { signal }),
    })
    await backend.close()
    return sample
  }
  return { name: build.name, run: runRound }
}

function withStages(build: Build, job: Job, messages: number): Contender {
  return withPipeline(build, job, (pipeline) =>
    warm(messages, async (count) => {
      await pipeline.fill(count)
      const { save, signal } = counting(job, count)
      return timedWith(server, count, () => pipeline.run(save, signal))
    }),
  )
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

function besideBullmq(title: string, job: Job, messages: number): Scenario {
  const count = scaled(messages)
  const ours = builds.map((build) => withStages(build, job, count))
  const contenders = [...ours, ...(peer ? [withBatcher(peer, job, count)] : [])]
  const goal = peer && { contender: WITH_PREFETCH, ratio: 1 }
  return { title, contenders, baseline: peer?.name ?? LAST_RELEASE, goal, isCold: true }
}

/** Counts the rows until the first save that ends after `ms`. With a fixed number of rows, a slow pipeline would take minutes. */
async function savedWithin(ms: number, job: Job, run: Pipeline['run']): Promise<Sample> {
  const [stop, began] = [new AbortController(), performance.now()]
  const sample = { operations: 0, elapsedMs: 0 }
  async function save(rows: readonly unknown[]): Promise<void> {
    await job.save(rows)
    if (stop.signal.aborted) return
    sample.operations += rows.length
    sample.elapsedMs = performance.now() - began
    if (sample.elapsedMs >= ms) stop.abort()
  }
  await run(save, stop.signal)
  return sample
}

function effectStream(effect: EffectModule, job: Job, count: number, capacity: number): Pipeline['run'] {
  const { Effect, Stream } = effect
  return (save, signal) => {
    const enriched = calling(effect, Stream.fromIterable(new Array(count).fill(PAYLOAD)), job.enrich, job.lanes)
    const buffered = capacity > 0 ? Stream.buffer(enriched, { capacity }) : enriched
    const batches = Stream.groupedWithin(buffered, BATCH.size, BATCH.withinMs)
    return Effect.runPromiseExit(Stream.runDrain(calling(effect, batches, save, SAVES_AT_ONCE)), { signal })
  }
}

/** The lanes allow 160 rows a second. The timers decide this scenario, so it has one round. */
function withSlowSave(): Scenario {
  const job = { lanes: 8, enrich: (payload: Payload) => sleep(50, payload), save: () => sleep(scaled(1_000)) }
  const [ms, count] = [scaled(10_000), scaled(4_000) + 1_000]
  const ours = builds
    .filter(({ options }) => !options)
    .map((build) =>
      withPipeline(build, job, (pipeline) => pipeline.fill(count).then(() => savedWithin(ms, job, pipeline.run))),
    )
  const streams = Object.entries({ effect: 0, 'effect with a buffer': SAVES_AT_ONCE * BATCH.size }).flatMap(
    ([name, capacity]) =>
      effect ? [{ name, run: () => savedWithin(ms, job, effectStream(effect, job, count, capacity)) }] : [],
  )
  return {
    title: 'a slow save: enrich 50 ms, save 1 s, 8 lanes',
    contenders: [...ours, ...streams],
    baseline: effect ? 'effect' : LAST_RELEASE,
    goal: effect && { contender: 'millrace', ratio: 1 },
    rounds: 1,
    isCold: true,
  }
}

// An interrupted bench stops its server too.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
installPeers()
installServers()
const peer = await bullmq()
const effect = await importPeer<EffectModule>('effect')
const load = importRelease(LAST_RELEASE)
const builds: readonly Build[] = [
  { name: 'millrace', millrace, redisBackend },
  { name: WITH_PREFETCH, millrace, redisBackend, options: { prefetch: PREFETCH } },
  { name: LAST_RELEASE, millrace: await load('.'), ...(await load<Pick<Build, 'redisBackend'>>('sources/redis')) },
]
const server = await Server.start()
const atOnce = { enrich: async (payload: Payload) => payload, save: async () => {} }
const slowly = { enrich: (payload: Payload) => sleep(2, payload), save: () => sleep(5) }

await runBench({
  title: `Redis: enrich, then save in batches of ${BATCH.size}, ${SAVES_AT_ONCE} at once`,
  payload: '200 bytes of JSON',
  durability: 'none: redis-server without snapshots and without a log, on this host',
  packages: ['millrace', 'rxjs', 'ioredis', 'bullmq', 'effect'],
  notes: [
    'BullMQ has no batches. Its processor enriches under a p-queue, and waits for a batcher by hand.',
    "Effect's stream reads an array, so it has no store, no lease and no ack.",
  ],
  rounds: ROUNDS,
  scenarios: chosen([
    besideBullmq('no waits, 8 lanes', { ...atOnce, lanes: 8 }, 20_000),
    besideBullmq('no waits, 64 lanes', { ...atOnce, lanes: 64 }, 20_000),
    besideBullmq('enrich 2 ms, save 5 ms, 8 lanes', { ...slowly, lanes: 8 }, 5_000),
    besideBullmq('enrich 2 ms, save 5 ms, 64 lanes', { ...slowly, lanes: 64 }, 20_000),
    withSlowSave(),
  ]),
})
await server.stop()
// A peer may leave timers behind that would keep the process alive.
process.exit()
