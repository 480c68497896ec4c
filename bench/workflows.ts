/**
 * Workflows beside the flows of BullMQ, DBOS and OpenWorkflow, and the bytes that an agent moves.
 *
 * Each step adds 1 to a number. A run lasts until its caller has the result, and all callers and workers share one process.
 *
 * - With `run.step` and with BullMQ, a step is a message. In the other rows, the worker of the run calls the step itself.
 * - BullMQ gets the whole tree of jobs at the start, and deletes finished jobs. The others run a function, and keep its finished steps.
 * - DBOS starts a run in the caller, without a queue. The bench skips OpenWorkflow's polling interval.
 * - Millrace's caller reads the result from the store. The others get it in memory, which helps most in short runs.
 */

import { startPostgres } from '../test/support/servers/postgres/server.js'
import { installPeers, installServers } from './support/peers.js'
import { runBench } from './support/runner.js'
import { type Sample, type Scenario, timed } from './support/scenario.js'
import { chosen, scaled, warm } from './support/trial.js'
import { trafficOfAgent } from './support/workflows/agent.js'
import { openBullmq } from './support/workflows/bullmq.js'
import { openDbos } from './support/workflows/dbos.js'
import { type Flow, LANES, numbers, type Product, runChecked } from './support/workflows/flows.js'
import { openMillrace } from './support/workflows/millrace.js'
import { openOpenWorkflow } from './support/workflows/open-workflow.js'

interface Load extends Flow {
  readonly atOnce: number
  /** How often the bench repeats these runs, one batch after the other. */
  readonly times: number
}

const CHAIN: Load = { shape: 'chain', size: 20, atOnce: 1, times: 1 }

installPeers()
installServers()
// A commit waits for no write, because the benches' Redis has no persistence either.
const postgres = await startPostgres({ settings: { synchronous_commit: 'off' } })
const products = [
  await openMillrace('run.do'),
  await openMillrace('run.step'),
  await openBullmq(),
  await openDbos(postgres.url),
  await openOpenWorkflow(postgres.url),
].filter((product) => product !== undefined)

async function measure(product: Product, { atOnce, times, ...flow }: Load): Promise<Sample> {
  const steps = times * atOnce * flow.size
  const callsBefore = (await product.calls?.()) ?? 0
  const sample = await timed(steps, async () => {
    for (let done = 0; done < times; done += 1) await Promise.all(numbers(atOnce).map(() => runChecked(product, flow)))
  })
  if (!product.calls) return sample
  return { ...sample, amounts: { 'calls per step': ((await product.calls()) - callsBefore) / steps } }
}

function beside(title: string, load: Load): Scenario {
  return {
    title,
    baseline: 'millrace run.do',
    contenders: products.map((product) => ({ name: product.name, run: () => measure(product, load) })),
    rounds: 3,
    isCold: true,
    staysWarm: true,
  }
}

const AGENT: Scenario = {
  title: 'an agent',
  baseline: '50 turns',
  contenders: [50, 200].map((turns) => ({ name: `${turns} turns`, run: () => trafficOfAgent(scaled(turns)) })),
  rounds: 1,
  isCold: true,
}

const scenarios = [
  beside('a short chain, of 20 steps', { ...CHAIN, times: scaled(25) }),
  beside('50 chains of 20 steps at once', { ...CHAIN, atOnce: scaled(LANES) }),
  beside('a long chain, of 1,000 steps', { ...CHAIN, size: scaled(1_000) }),
  beside('1,000 children', { ...CHAIN, shape: 'fan', size: scaled(1_000) }),
  AGENT,
]

// The workers stay for all scenarios, so one warm-up is enough.
for (const product of products) await warm(10, (atOnce) => measure(product, { ...CHAIN, atOnce }))

await runBench({
  title: 'workflows',
  payload: 'a number',
  durability: 'none: Redis has no persistence, and PostgreSQL no fsync',
  packages: ['millrace', 'bullmq', 'ioredis', '@dbos-inc/dbos-sdk', 'openworkflow'],
  notes: [
    `An operation is a step, which adds 1 to a number. ${LANES} steps work at once.`,
    `PostgreSQL ${await postgres.version()}.`,
  ],
  scenarios: chosen(scenarios),
})
await Promise.all(products.map((product) => product.close()))
await postgres.stop()
