/** The calls of a producer. It makes each call without waiting for the one before, as a busy service does. */
import { type Actor, type Queues, sleep } from './actor.ts'
import type { Verb } from './plan.ts'
import { steerRun } from './runs/steering.ts'

/** A request or a wait for an outcome may take this much longer than its timeout. */
const ANSWER_MS = 1_000

/** Makes `calls` calls with pauses of up to `pauseMs`. Fulfils when all of them have ended. */
export async function runProducer(actor: Actor, queues: Queues, calls: number, pauseMs: number): Promise<void> {
  const { random, plan } = actor
  const verbs = verbsOf(actor, queues)
  const open: Promise<unknown>[] = []
  const begin = (call: Promise<unknown> | undefined) => call && open.push(call.catch(actor.onCallError))
  begin(queues.slots && queues.schedules?.set('tick', queues.slots, 'slot', { everyMs: 5_000 }))
  for (let left = calls; left > 0; left--) {
    begin(verbs[random.pick<Verb>(['enqueue', 'enqueue', 'enqueue', ...plan.verbs])]())
    if (random.chance(0.2)) begin(queues.flow && steerRun(actor, queues.flow, pauseMs))
    if (random.chance(0.7)) await sleep(random.span(pauseMs))
  }
  await Promise.all(open)
}

function verbsOf(actor: Actor, { jobs, news }: Queues): Record<Verb, () => Promise<unknown> | undefined> {
  const { random, note } = actor
  const ids: string[] = []
  const recentId = () => ids.at(-1 - random.span(8)) ?? 'none'

  function newEntry() {
    const id = `${actor.name}-${actor.nextNumber()}`
    ids.push(id)
    const times = { delayMs: random.chance(0.2) ? random.span(2_000) : 0, ...(random.chance(0.05) && { ttlMs: 500 }) }
    return { id, payload: id, priority: random.pick([0, 0, 5]), key: random.pick(['a', 'b', 'c']), ...times }
  }

  async function enqueue(count: number): Promise<void> {
    const place = actor.nextNumber()
    const stored = await jobs.enqueueAll(Array.from({ length: count }, newEntry))
    note({ type: 'enqueued', place, ids: stored.map(({ id }) => id), statuses: stored.map(({ status }) => status) })
  }

  function withTimeout(what: string, call: (options: { timeoutMs: number }) => Promise<unknown>): Promise<unknown> {
    const timeoutMs = 1 + random.span(5_000)
    return actor.bounded(what, timeoutMs + ANSWER_MS, () => call({ timeoutMs }))
  }

  return {
    enqueue: () => enqueue(1),
    batch: () => enqueue(Math.min(2 + random.span(40), actor.backend.features.maxBatch)),
    cancel: () => jobs.cancel(recentId()),
    retry: () => jobs.retry(recentId()),
    purge: () => jobs.purge(),
    request: () => withTimeout('a request', (options) => jobs.request('question', options)),
    outcome: () => withTimeout('a wait for an outcome', (options) => jobs.outcome(recentId(), options)),
    publish: () => news?.publish('item'),
    pause: () =>
      jobs
        .pause()
        .finally(() => sleep(random.pick([0, 3_000]) + random.span(500)))
        .finally(() => jobs.resume()),
    stats: () => jobs.stats(),
  }
}
