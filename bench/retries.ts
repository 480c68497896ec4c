// The retries of a queue that also holds a million other messages: their first page, and `runAll` against `requeueAll`, and their count.
// Words choose scenarios: `Redis`, `PostgreSQL`, `count` or `backlog`.
import { consume, type Delivery, Queue } from 'millrace'
import { BACKENDS } from './support/backends.ts'
import { installServers } from './support/peers.ts'
import { runBench } from './support/runner.ts'
import { type Contender, type Sample, type Scenario, timed } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'
import { postgres, redis, type Started } from './support/waking/stores.ts'

const STORES = { Redis: redis, PostgreSQL: postgres }
const [REMINDERS, FAILED] = [scaled(1_000_000), scaled(10_000)]
const [PAGE, BATCH] = [Math.min(100, FAILED), 5_000]
const COUNTS = scaled(300)
const DAY_MS = 86_400_000
const PAYLOAD = { text: 'x'.repeat(189) }

type StoreName = keyof typeof STORES
type Jobs = Queue<typeof PAYLOAD>

/** One server with the reminders. `operator` and `producer` have a connection each. */
class Site {
  readonly store: StoreName
  readonly reminders: typeof REMINDERS
  #server: Started | undefined
  #queues: readonly [operator: Jobs, producer: Jobs] | undefined

  constructor(store: StoreName, reminders = REMINDERS) {
    this.store = store
    this.reminders = reminders
  }

  async queues(): Promise<readonly [operator: Jobs, producer: Jobs]> {
    if (this.#queues) return this.#queues
    this.#server = await STORES[this.store].start()
    const { url } = this.#server
    const open = (): Jobs => new Queue('jobs', { backend: BACKENDS[this.store](url) })
    this.#queues = [open(), open()]
    await fill(this.#queues[0], this.reminders, DAY_MS)
    return this.#queues
  }

  async stop(): Promise<void> {
    await Promise.all(this.#queues?.map((queue) => queue.close()) ?? [])
    await this.#server?.stop()
    this.#queues = this.#server = undefined
  }
}

async function fill(queue: Jobs, count: number, delayMs = 0): Promise<void> {
  for (let left = count; left > 0; left -= BATCH)
    await queue.enqueueAll(Array.from({ length: Math.min(left, BATCH) }, () => ({ payload: PAYLOAD, delayMs })))
}

async function settleNew(
  queue: Jobs,
  settle: (delivery: Delivery<typeof PAYLOAD>) => unknown,
  count = FAILED,
): Promise<void> {
  await fill(queue, count)
  await consume(queue.source({ until: 'empty' }), settle, { concurrency: 100 })
}

/** Each way makes its messages, and later makes them ready. All reminders are due before the retries. */
const WAYS = {
  requeueAll: {
    make: (queue: Jobs) => settleNew(queue, (job) => job.deadLetter('TypeError: no')),
    list: (queue: Jobs): AsyncIterable<unknown> => queue.deadLetters,
    end: (queue: Jobs) => queue.deadLetters.requeueAll(),
  },
  runAll: {
    make: (queue: Jobs) => settleNew(queue, (job) => job.requeue({ delayMs: 2 * DAY_MS, reason: 'TypeError: no' })),
    list: (queue: Jobs): AsyncIterable<unknown> => queue.retries,
    end: (queue: Jobs) => queue.retries.runAll(),
  },
}

async function timeFirstPage(messages: AsyncIterable<unknown>): Promise<number> {
  const [began, iterator] = [performance.now(), messages[Symbol.asyncIterator]()]
  for (let read = 0; read < PAGE; read += 1) if ((await iterator.next()).done) throw new Error('the page is short')
  return performance.now() - began
}

/** Enqueues one message after the other until `work` has ended, and resolves to the longest time of one. */
async function slowestEnqueueDuring(producer: Jobs, work: Promise<unknown>): Promise<number> {
  let [isOver, slowestMs] = [false, 0]
  const ended = work.finally(() => {
    isOver = true
  })
  while (!isOver) {
    const began = performance.now()
    await producer.enqueue(PAYLOAD)
    slowestMs = Math.max(slowestMs, performance.now() - began)
  }
  await ended
  return slowestMs
}

function contender(site: Site, name: keyof typeof WAYS): Contender {
  const { make, list, end } = WAYS[name]
  const endAll = async (queue: Jobs): Promise<void> => {
    if ((await end(queue)) !== FAILED) throw new Error(`${name} has missed messages`)
  }
  async function run(): Promise<Sample> {
    const [operator, producer] = await site.queues()
    await make(operator)
    const pageMs = await timeFirstPage(list(operator))
    const sample = await timed(FAILED, () => endAll(operator))
    await operator.purge({ state: 'ready' })

    await make(operator)
    const enqueueMs = await slowestEnqueueDuring(producer, endAll(operator))
    await operator.purge({ state: 'ready' })
    return { ...sample, amounts: { 'first page, ms': pageMs, 'slowest enqueue, ms': enqueueMs } }
  }
  return { name, run, tearDown: () => site.stop() }
}

function scenarioOf(store: StoreName): Scenario {
  const site = new Site(store)
  return {
    title: `${store}: ${FAILED} failed messages beside ${REMINDERS} reminders`,
    baseline: 'requeueAll',
    goal: { contender: 'runAll', ratio: 1 },
    contenders: [contender(site, 'requeueAll'), contender(site, 'runAll')],
  }
}

function timeCounts(queue: Jobs): Promise<Sample> {
  return timed(COUNTS, async () => {
    for (let left = COUNTS; left > 0; left -= 1)
      if ((await queue.retries.count()).count !== PAGE) throw new Error('the count is wrong')
  })
}

function counter(name: string, site: Site): Contender {
  async function run(): Promise<Sample> {
    const [queue] = await site.queues()
    if ((await queue.retries.count()).count === 0)
      await settleNew(queue, (job) => job.requeue({ delayMs: DAY_MS }), PAGE)
    return timeCounts(queue)
  }
  return { name, run, tearDown: () => site.stop() }
}

/** Half of the retries are due, and stand among the ready messages. */
function backlogCounter(name: string, site: Site, backlog: number): Contender {
  async function run(): Promise<Sample> {
    const [queue] = await site.queues()
    if ((await queue.retries.count()).count === 0) {
      await fill(queue, PAGE)
      const jobs = await Promise.all(Array.from({ length: PAGE }, () => queue.receive()))
      await Promise.all(jobs.map((job, index) => job?.requeue({ delayMs: (index % 2) * DAY_MS })))
      await fill(queue, backlog)
    }
    return timeCounts(queue)
  }
  return { name, run, tearDown: () => site.stop() }
}

function backlogScenarioOf(store: StoreName): Scenario {
  const contenderOf = (name: string, backlog: number) => backlogCounter(name, new Site(store, 0), scaled(backlog))
  return {
    title: `${store}: the count of ${PAGE} retries, by the backlog`,
    baseline: 'a thousand',
    goal: { contender: 'a million', ratio: 0.5 },
    contenders: [contenderOf('a thousand', 1_000), contenderOf('a million', 1_000_000)],
  }
}

function countScenarioOf(store: StoreName): Scenario {
  return {
    title: `${store}: the count of ${PAGE} retries, by the number of reminders`,
    baseline: 'a thousand',
    goal: { contender: 'a million', ratio: 0.5 },
    contenders: [counter('a thousand', new Site(store, scaled(1_000))), counter('a million', new Site(store))],
  }
}

installServers()
await runBench({
  title: 'Listing and running retries',
  payload: '200 bytes of JSON',
  durability: 'no commit waits for a disk',
  packages: ['millrace'],
  notes: ['The enqueues come from a second connection of the same process, in a run of their own.'],
  rounds: 5,
  scenarios: chosen(
    (['Redis', 'PostgreSQL'] as const).flatMap((store) => [
      scenarioOf(store),
      countScenarioOf(store),
      backlogScenarioOf(store),
    ]),
  ),
})
