// How late `queue.watch` shows a progress and an end, what 10,000 watchers ask of the store, and the heap of a watcher over a day.
// Words choose scenarios: `delays`, `requests` or `heap`, and `Redis` or `PostgreSQL`.
import { randomUUID } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'
import { Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { firstValueFrom, timer } from 'rxjs'
import { BACKENDS } from './support/backends.ts'
import { grown } from './support/heap-growth.ts'
import { installServers } from './support/peers.ts'
import { now } from './support/redis/store.ts'
import { Remote } from './support/remote.ts'
import { runBench } from './support/runner.ts'
import type { Amounts, Sample, Scenario } from './support/scenario.ts'
import { quantile } from './support/statistics.ts'
import { chosen, scaled } from './support/trial.ts'
import { type Metered, postgres, redis } from './support/waking/stores.ts'
import type { Verbs } from './support/watch-worker.ts'

const STORES = { Redis: redis, PostgreSQL: postgres }
const WORKER = new URL('support/watch-worker.ts', import.meta.url)
const [MESSAGES, STEPS, WATCHERS] = [scaled(100), scaled(10), scaled(10_000)]
const METERED_MS = scaled(10_000)
const DAY_SECONDS = scaled(86_400)

type StoreName = keyof typeof STORES

async function filled(store: StoreName, url: string, count: number): Promise<[Queue<number>, string[]]> {
  const queue = new Queue<number>(randomUUID(), { backend: BACKENDS[store](url) })
  const enqueued = await queue.enqueueAll(Array.from({ length: count }, (_, payload) => ({ payload })))
  return [queue, enqueued.map(({ id }) => id)]
}

/** `watch` and `outcome` follow the same messages at the same time. */
async function delays(store: StoreName, { url }: Metered): Promise<Amounts> {
  const [queue, ids] = await filled(store, url, MESSAGES)
  const [progressMs, watchMs, outcomeMs]: [number[], number[], number[]] = [[], [], []]
  const following = ids.flatMap((id) => [
    queue.watch(id).forEach(({ progress, result }) => {
      if (progress) progressMs.push(now() - Number(progress))
      if (result) watchMs.push(now() - Number(result))
    }),
    queue.outcome(id).then((outcome) => 'result' in outcome && outcomeMs.push(now() - Number(outcome.result))),
  ])

  const worker = new Remote<Verbs>(WORKER, 'the worker')
  await Promise.all([worker.ask('work', store, url, queue.name, MESSAGES, STEPS), ...following])
  await Promise.all([worker.end(), queue.close()])
  return {
    'progress seen, %': (100 * progressMs.length) / (MESSAGES * STEPS),
    'progress, median ms': quantile(progressMs, 0.5),
    'progress, most ms': Math.max(...progressMs),
    'end by watch, median ms': quantile(watchMs, 0.5),
    'end by outcome, median ms': quantile(outcomeMs, 0.5),
  }
}

async function requests(store: StoreName, server: Metered, messages: number): Promise<Amounts> {
  const [queue, ids] = await filled(store, server.url, messages)
  const watchers = Array.from({ length: WATCHERS }, (_, n) =>
    queue.watch(`${ids[n % messages]}`)[Symbol.asyncIterator](),
  )
  await Promise.all(watchers.map((watcher) => watcher.next()))
  // The first reads end with a request for a hint, and this call comes behind those.
  await queue.stats()
  await setTimeout(METERED_MS / 5)

  const [before, beganAt] = [await server.read(), now()]
  await setTimeout(METERED_MS)
  const [after, seconds] = [await server.read(), (now() - beganAt) / 1_000]
  await queue.close()
  return {
    'requests a second': (after.calls - before.calls) / seconds,
    'CPU of the server, %': (after.cpuUs - before.cpuUs) / seconds / 10_000,
  }
}

/** The progress changes each second. */
async function day(): Promise<Sample> {
  let sample: Sample = { amounts: {} }
  await marbles(
    async ({ scheduler }) => {
      await using queue = new Queue<number>('day', { backend: memoryBackend({ scheduler }) })
      const { id } = await queue.enqueue(0)
      const delivery = await queue.receive()
      const watching = queue.watch(id).forEach(() => {})
      sample = await grown(10 * Math.ceil(DAY_SECONDS / 10), (second) => {
        delivery?.progress(second)
        return firstValueFrom(timer(1_000, scheduler))
      })
      await Promise.all([delivery?.ack(), watching])
    },
    { maxFrames: 2_000 * DAY_SECONDS },
  )
  return sample
}

function onServer(store: StoreName, title: string, measure: (server: Metered) => Promise<Amounts>): Scenario {
  async function run(): Promise<Sample> {
    const server = await STORES[store].startMetered()
    return { amounts: await measure(server).finally(() => server.stop()) }
  }
  return { title: `${store}, ${title}`, baseline: 'millrace', contenders: [{ name: 'millrace', run }], isCold: true }
}

const scenarios = (['Redis', 'PostgreSQL'] as const).flatMap((store) => [
  onServer(store, `delays: ${MESSAGES} watched messages`, (server) => delays(store, server)),
  onServer(store, `requests: ${WATCHERS} watchers of one id`, (server) => requests(store, server, 1)),
  onServer(store, `requests: ${WATCHERS} watchers of as many ids`, (server) => requests(store, server, WATCHERS)),
])
const heap: Scenario = {
  title: `heap: one watcher for ${DAY_SECONDS} s of virtual time`,
  baseline: 'millrace',
  contenders: [{ name: 'millrace', run: day }],
  isCold: true,
  rounds: 1,
}

installServers()
await runBench({
  title: 'Watching messages',
  payload: 'a number',
  durability: 'no commit waits for a disk',
  packages: ['millrace'],
  notes: ['The worker is a second process. All calls pass a proxy, which counts the round trips.'],
  rounds: 3,
  scenarios: chosen([...scenarios, heap]),
})
