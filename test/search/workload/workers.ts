/** The worker, which meets faults and stops, and the finisher, which must complete all work once the faults have ended. */
import { consume, type Queue } from 'millrace'
import { type Actor, type Queues, sleep } from './actor.ts'
import { noteEvents, runConsumer } from './consumer.ts'
import { handlerOf, type Job } from './handler.ts'
import { finishRuns } from './runs/finishing.ts'
import { workOnRuns } from './runs/script.ts'

/** Runs consumers side by side on the same queue objects, for `lifeMs` at most. Fulfils when all have ended. */
export async function runWorker(actor: Actor, queues: Queues, consumers: number, lifeMs: number): Promise<void> {
  const abort = new AbortController()
  const background = workInBackground(actor, queues, abort.signal)
  actor.stopBackground = () => abort.abort()
  const lifeOf = (index: number) => (index === 0 ? lifeMs : actor.random.below(lifeMs))
  await Promise.all(Array.from({ length: consumers }, (_, index) => runConsumer(actor, queues, lifeOf(index))))
  abort.abort()
  await background
}

/** Works from now on. When `calm` has fulfilled, waits until all work is done, and notes what the store holds then. */
export async function runFinisher(actor: Actor, queues: Queues, calm: Promise<void>, pollMs: number): Promise<void> {
  const { jobs, next, news, flow } = queues
  const abort = new AbortController()
  const { signal } = abort
  const working = [
    workInBackground(actor, queues, signal),
    ...[jobs, next].map((queue) => succeedWithAll(actor, queue, signal)),
    news && consume(news.source({ group: 'all' }), () => {}, { signal }).catch(actor.onConsumerError),
  ]
  await calm
  // A producer may have died between its pause and its resume.
  if (actor.plan.verbs.includes('pause')) await jobs.resume()
  for (const queue of [jobs, next]) await awaitEmpty(actor, queue, pollMs)
  if (flow) await finishRuns(actor, flow, pollMs / 5)
  abort.abort()
  await Promise.all(working)
}

function succeedWithAll(actor: Actor, queue: Queue<string>, signal: AbortSignal): Promise<unknown> {
  const leaseMs = actor.random.pick(actor.plan.leases) + actor.nextLeaseOffset()
  const lanes = 8
  actor.note({ type: 'consuming', leaseMs, face: 'consume', lanes, prefetch: 0, timeoutMs: null })
  const source = queue.source({ leaseMs })
  noteEvents(actor, source, leaseMs)
  const handler = handlerOf(actor, leaseMs, ['rush'], queue)
  return consume(source, (job: Job) => handler(job), { signal, concurrency: lanes }).catch(actor.onConsumerError)
}

async function awaitEmpty({ note }: Actor, queue: Queue<string>, pollMs: number): Promise<void> {
  let stats = await queue.stats()
  while (stats.ready + stats.delayed + stats.claimed > 0) {
    await sleep(pollMs)
    stats = await queue.stats()
  }
  const deadIds: string[] = []
  for await (const { id } of queue.deadLetters) deadIds.push(id)
  note({ type: 'drained', queue: queue.name, stats, deadIds })
}

/** Works on the schedule, the workflow and its task, where the plan has them. */
function workInBackground(actor: Actor, queues: Queues, signal: AbortSignal): Promise<unknown> {
  const options = { signal, graceMs: actor.random.pick([0, 2_000]) }
  const working = [queues.schedules?.work(options), ...workOnRuns(actor, queues, options)]
  return Promise.all(working.map((each) => each?.catch(actor.onConsumerError)))
}
