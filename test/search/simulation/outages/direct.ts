/** Enqueues messages, replaces workers, and records what is in the store when the queues are empty. */
import { type Backend, type MillraceWarning, Queue, type SinkOptions } from 'millrace'
import { Random } from '../../../support/random.ts'
import { sleep } from '../../workload/actor.ts'
import { Fleet, type Worker } from '../fleet/fleet.ts'
import { SECOND } from '../units.ts'
import { EPOCH, world } from '../world.ts'
import { idOf, Journal } from './journal.ts'
import type { Deploy, FleetScenario, Item } from './scenario.ts'

/** A play with more events goes round in circles. */
const MAX_STEPS = 2_000_000

/** What the program of one worker gets. */
export interface Surroundings {
  readonly backend: Backend
  readonly queues: readonly Queue<Item>[]
  readonly aside: Queue<Item>
  readonly journal: Journal
}

type Program = (around: Surroundings, options: SinkOptions) => Promise<unknown>

/** The play ends at `lastCallMs` at the latest. */
export async function record(scenario: FleetScenario, lastCallMs: number, program: Program): Promise<Journal> {
  const { seed, messages, hasKeys, deploys, workers = 1, latencyMs = 0 } = scenario
  const journal = new Journal()
  const fleet = new Fleet(new Random(seed), (backend) => open(scenario, backend, journal), { latencyMs })
  const { queues, aside } = fleet.connect({ latencyMs: 0 })
  const onCrash = (error: unknown) => void journal.crashes.push(String(error))
  const onWarning = ({ message }: Error) => void journal.warningsOfNode.push(message)
  let started = 0

  function startWorker(): Worker {
    return fleet.start(`worker${++started}`, async (around, signal) => {
      signal.onabort = () => journal.note(() => 'is told to stop')
      await program(around, {
        signal,
        onFailure: ({ id, attempt, next, delayMs }) =>
          journal.note(() => `onFailure ${id}, attempt ${attempt}: ${next} in ${delayMs} ms`),
      }).catch(onCrash)
      journal.note(() => 'has stopped')
    })
  }

  async function stopAll(): Promise<void> {
    const since = world.now
    await fleet.stopAll()
    journal.stopsMs.push(world.now - since)
    for (const queue of queues) journal.claimsAfterStops.push((await queue.stats()).claimed)
  }

  async function deploy({ atMs, isRolling, gapMs }: Deploy): Promise<void> {
    await sleep(atMs - world.elapsedMs)
    if (gapMs === undefined) {
      if (!isRolling) await stopAll()
      for (const [at, worker] of fleet.workers.entries()) fleet.workers[at] = await worker.stop().then(startWorker)
    } else {
      const stopped = isRolling ? fleet.stopAll() : stopAll()
      await sleep(gapMs)
      fleet.workers = fleet.workers.map(startWorker)
      await stopped
    }
  }

  async function direct(): Promise<void> {
    for (const message of messages) {
      const options = { id: idOf(message), ...(hasKeys && { key: `tenant${message.tenant}` }) }
      setTimeout(() => void queues[message.n % queues.length].enqueue(message, options), message.atMs)
    }
    fleet.workers = Array.from({ length: workers }, startWorker)
    for (const each of deploys) await deploy(each)
    await sleep(Math.max(...messages.map(({ atMs }) => atMs)) + SECOND - world.elapsedMs)
    for (const queue of queues)
      while (world.elapsedMs < lastCallMs && !(await isEmpty(queue))) await sleep(Math.ceil(world.elapsedMs / 20))
    await stopAll()
    await readStore({ queues, aside, journal })
  }

  process.on('warning', onWarning)
  const hasEnded = await fleet.play(direct, { onCrash, isTooLong: () => world.steps > MAX_STEPS })
  process.off('warning', onWarning)
  if (!hasEnded) onCrash(`the play has not ended after ${world.steps} events`)
  return journal
}

function open({ perKey, isMerged }: FleetScenario, backend: Backend, journal: Journal): Surroundings {
  const onWarning = ({ code, message }: MillraceWarning) => {
    if (code === 'MILLRACE_OUTAGE') journal.outageWarnings.push(message)
    journal.note(() => `${code} ${message}`)
  }
  // With the default attempts, a message would survive also if an outage counted against it.
  const options = { backend, onWarning, maxDeliveries: 5, ...(perKey && { perKey }) }
  const queues = (isMerged ? ['jobs', 'more'] : ['jobs']).map((name) => new Queue<Item>(name, options))
  return { backend, queues, journal, aside: new Queue<Item>('aside', { backend, onWarning }) }
}

async function isEmpty(queue: Queue<Item>): Promise<boolean> {
  const { ready, delayed, claimed } = await queue.stats()
  return ready + delayed + claimed === 0
}

async function readStore({ queues, aside, journal }: Omit<Surroundings, 'backend'>): Promise<void> {
  const { deadLetters, setAside, left } = journal
  for await (const { payload, enqueuedAt } of aside.peek()) setAside.push({ item: payload, atMs: enqueuedAt - EPOCH })
  for (const queue of queues) {
    for await (const { payload, deadAt } of queue.deadLetters) deadLetters.push({ item: payload, atMs: deadAt - EPOCH })
    for (const state of ['ready', 'delayed', 'claimed'] as const)
      for await (const { payload } of queue.peek({ state })) left.push(payload)
  }
}
