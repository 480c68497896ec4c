/** Runs one service on its own server, first with one job a second and then idle, and counts what it costs. */
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../test/support/wait.js'
import type { Amounts } from '../scenario.js'
import { scaled } from '../trial.js'
import { numbers } from '../workflows/flows.js'
import { METERS, type Meter, type StoreName, type Totals } from './meters.js'
import { type Enqueue, QUEUES, type Service } from './services.js'

export const WORKERS = 3
export const HANDLER_MS = 10
/** A multiple of the periods of all polls and reports. */
export const WINDOW_SECONDS = scaled(120)
/** Each queue gets a job, and each worker makes its first report. */
const WARM_UP_SECONDS = scaled(QUEUES.length)
const SECONDS_A_DAY = 86_400

/** The title of each total, and the factor from its growth in a second to that unit. */
const COLUMNS: Record<keyof Totals, readonly [title: string, factor: number]> = {
  requests: ['requests/s', 1],
  commands: ['commands/s', 1],
  newConnections: ['new connections/min', 60],
  trafficBytes: ['traffic, MB/day', SECONDS_A_DAY / 1e6],
  walBytes: ['WAL, MB/day', SECONDS_A_DAY / 1e6],
  storedBytes: ['growth, MB/day', SECONDS_A_DAY / 1e6],
}

export const LOADS = ['one job a second', 'idle'] as const
export type Bill = Record<(typeof LOADS)[number], Amounts>

/** Starts the server, the producer and the workers. Returns the function that measures. */
export async function startService(store: StoreName, service: Service): Promise<() => Promise<Bill>> {
  const meter = await METERS[store]()
  const enqueue = await service.startProducer(meter.url)
  let handled = 0
  async function handle(): Promise<void> {
    await sleep(HANDLER_MS)
    handled += 1
  }
  for (const _ of numbers(WORKERS)) await service.startWorker(meter.url, handle)
  return async () => {
    await sendJobs(enqueue, WARM_UP_SECONDS)
    const working = await costOf(meter, () => sendJobs(enqueue, WINDOW_SECONDS))
    await until('the workers have handled each job', () => handled >= WARM_UP_SECONDS + WINDOW_SECONDS)
    // Lets the last acks arrive, and the unused connections of a pool close.
    await sleep(scaled(15_000))
    return { 'one job a second': working, idle: await costOf(meter, () => sleep(1_000 * WINDOW_SECONDS)) }
  }
}

/** Sends one job a second, to the queues in turn. A slow enqueue does not delay the later ones. */
async function sendJobs(enqueue: Enqueue, seconds: number): Promise<void> {
  const sending = numbers(seconds).map(async (second) => {
    await sleep(1_000 * second)
    await enqueue(QUEUES[second % QUEUES.length] as string)
  })
  await Promise.all([...sending, sleep(1_000 * seconds)])
}

async function costOf(meter: Meter, wait: () => Promise<void>): Promise<Amounts> {
  const before = await meter.read()
  const beganAt = performance.now()
  await wait()
  const seconds = (performance.now() - beganAt) / 1_000
  const connections = meter.openConnections()
  const after = await meter.read()
  const rates = Object.entries(COLUMNS).flatMap(([total, [title, factor]]) => {
    const [from, to] = [before[total as keyof Totals], after[total as keyof Totals]]
    return from === undefined || to === undefined ? [] : [[title, (factor * (to - from)) / seconds]]
  })
  return { connections, ...Object.fromEntries(rates) }
}
