/** The scenarios that count the jobs of running workers for a fixed time. */
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import type { Contender, Sample, Scenario } from '../scenario.js'
import { isTrial, scaled } from '../trial.js'
import type { ProductName } from './products.js'
import { DEPTH, type Shape, type Workers } from './workers.js'

const WINDOW_MS = scaled(1_200)
const WARM_UP_MS = scaled(5_000)
export const QUEUES = [
  'millrace',
  'millrace with prefetch',
  'pg-boss',
  'graphile-worker',
  'graphile-worker with batches',
] as const
/** graphile-worker fetches its next job before the last is completed, so its one lane holds two jobs. */
const WITH_ONE_LANE = [...QUEUES, 'millrace with prefetch 1'] as const
const DURABLE = ['millrace run.do', 'millrace run.step', 'DBOS'] as const
const MATRIX = [1, 4].flatMap((processes) => [1, 10, 100].map((lanes) => ({ processes, lanes })))
const DURABLE_SHAPES: readonly Shape[] = [
  { processes: 1, lanes: 1 },
  { processes: 1, lanes: 10 },
  { processes: 4, lanes: 10 },
]

/** A trial scales all shapes down to about the same, so one is enough. */
function distinct(shapes: readonly Shape[]): readonly Shape[] {
  return isTrial ? shapes.slice(0, 1) : shapes
}

export function rateScenarios(workers: Workers): Scenario[] {
  const warmed = new Set<ProductName>()

  async function run(product: ProductName, shape: Shape, ms = WINDOW_MS): Promise<Sample> {
    await workers.begin(product, shape)
    // The window ends before the queue is empty.
    const sample = await workers.measure(ms, 0.8 * DEPTH)
    await workers.stop()
    return sample
  }

  /** The processes stay for all scenarios, so each product needs one warm-up. */
  async function warmOnce(product: ProductName): Promise<void> {
    if (!warmed.has(product) && !isTrial) await run(product, { processes: 4, lanes: 10 }, WARM_UP_MS)
    warmed.add(product)
  }

  function beside(part: string, products: readonly [ProductName, ...ProductName[]], shape: Shape): Scenario {
    const { processes, lanes } = shape
    return {
      title: `${part}: ${processes} process${processes > 1 ? 'es' : ''}, ${lanes} lane${lanes > 1 ? 's' : ''}`,
      baseline: products[0],
      isCold: true,
      contenders: products.map((name) => ({ name, setUp: () => warmOnce(name), run: () => run(name, shape) })),
    }
  }

  return [
    ...distinct(MATRIX).map((shape) => beside('matrix', shape.lanes === 1 ? WITH_ONE_LANE : QUEUES, shape)),
    beside('a tenth failing', QUEUES, { processes: 1, lanes: 10, failsEach: 10 }),
    ...distinct(DURABLE_SHAPES).map((shape) => beside('durable functions of 10 steps', DURABLE, shape)),
  ]
}

export function snapshotScenarios(workers: Workers, minutes: number): Scenario[] {
  return [
    underSnapshot(workers, 'plain', 'millrace, refilled', minutes),
    underSnapshot(workers, 'keys', 'millrace, refilled with keys', minutes),
  ]
}

/** One worker runs without a pause. The contenders are its time before the transaction, and the end of each fifth of it. */
function underSnapshot(workers: Workers, kind: string, product: ProductName, minutes: number): Scenario {
  const holder = new pg.Client(workers.server.url)
  const fifthMs = scaled(minutes * 60_000) / 5
  const windowMs = Math.min(fifthMs, 10_000)
  const nameOf = (fifth: number) => `open for ${Math.round((fifth * fifthMs) / 1_000)} s (${fifth}/5)`
  const before: Contender = {
    name: 'before',
    async setUp() {
      await holder.connect()
      await workers.begin(product, { processes: 1, lanes: 10 })
      await sleep(windowMs)
    },
    run: () =>
      workers
        .measure(windowMs)
        .finally(() => holder.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_current_xact_id()')),
    tearDown: () => holder.end().then(() => workers.stop()),
  }
  const run = () => sleep(fifthMs - windowMs).then(() => workers.measure(windowMs))
  return {
    title: `an old snapshot, ${kind}: 1 process, 10 lanes, and each handler enqueues a message`,
    baseline: before.name,
    goal: { contender: nameOf(5), ratio: 0.5 },
    rounds: 1,
    isCold: true,
    contenders: [before, ...[1, 2, 3, 4, 5].map((fifth) => ({ name: nameOf(fifth), run }))],
  }
}
