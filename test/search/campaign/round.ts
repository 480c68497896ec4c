/**
 * A campaign runs the workload of `../workload` in real processes on a real store, under faults that a seed draws:
 *
 *   command.ts           `npm run campaign`: plays rounds until its time is over
 *   round.ts             one round: a new store, a new plan, each fault, and the check of the history
 *   deployments.ts       the stores, and the faults of their servers
 *   pooler.ts            one more store: PostgreSQL behind a pooler
 *   host.ts              one process with its proxies, and the faults of both
 *   children/program.ts  what such a process runs
 *   strike.ts            plays the faults
 *   record.ts            the notes and the result of a round
 *   brokers/             a round on a broker, with a generated pipeline as its workload
 *
 * A seed repeats the plan and the faults. It cannot repeat how the processes interleave, so a round that breaks a rule keeps its
 * history.
 */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { Random } from '../../support/random.ts'
import { check } from '../workload/checker/check.ts'
import { type Entry, lineOf, type Note } from '../workload/history.ts'
import { PLAN_FIELDS, type Plan } from '../workload/plan.ts'
import { type BackendName, DEPLOYMENTS, type Deployment } from './deployments.ts'
import { Host, type Stage } from './host.ts'
import { keepIfBroken, notesIn, type Round } from './record.ts'
import { strike } from './strike.ts'

export const PROGRAM = new URL('children/program.ts', import.meta.url)

/** All processes read the clock of one machine. A busy one may hold any of them up for seconds. */
const TOLERANCES = { isExact: false, isNetworkSound: false, clockErrorMs: 50, slackMs: 15_000 }

const ROLES = ['producer', 'producer', 'worker', 'worker', 'worker', 'finisher'] as const

/** Plays each fault of the backend `times` times. `program` is the bundle of `PROGRAM`. */
export async function playRound(backend: BackendName, seed: number, program: string, times: number): Promise<Round> {
  const folder = mkdtempSync(join(tmpdir(), `millrace-campaign-${backend}-${seed}-`))
  const notes: Entry[] = []
  const note = (each: Note, at = Date.now()) => void notes.push({ at, process: 'outside', ...each })
  const deployment = await DEPLOYMENTS[backend](folder)
  const plan = await planOf(seed, backend)
  const stage = { program, folder, ports: deployment.ports, longestLeaseMs: Math.max(...plan.leases), note }
  await play(stage, deployment, plan, new Random(seed), times).finally(() => deployment.stop())

  const history = [...notes, ...notesIn<Entry>(folder)].sort((one, other) => one.at - other.at)
  const { violations, ledger } = check(history, { plan, ...TOLERANCES })
  return {
    counts: { messages: ledger.messages.length, claims: ledger.claims.length, runs: ledger.notes('run-ended').length },
    faults: ledger.notes('fault').map(({ kind }) => kind),
    violations,
    history: keepIfBroken(folder, violations, () => [JSON.stringify(plan), ...history.map(lineOf)]),
  }
}

/** Draws a plan that the backend supports. Its times are short and its rate is high, so that a round drains in seconds. */
async function planOf(seed: number, backend: BackendName): Promise<Plan> {
  const [plan] = (await fc.sample(fc.noBias(fc.record(PLAN_FIELDS)), { seed, numRuns: 1 })) as Plan[]
  return {
    ...plan,
    leases: [1_000, 2_000],
    waitMs: 4_000,
    rate: plan.rate && { ...plan.rate, limit: 5 * plan.rate.limit },
    ...(backend === 'etcd' && { hasRuns: false, verbs: plan.verbs.filter((verb) => verb !== 'publish') }),
  }
}

async function play(stage: Stage, deployment: Deployment, plan: Plan, random: Random, times: number): Promise<void> {
  const all = ROLES.map((role, index) => {
    const ordersOf = (proxyOf: (port: number) => number) => ({ role, plan, target: deployment.targetOf(proxyOf) })
    return new Host(stage, `${role}${index}`, random.below(2 ** 30), ordersOf)
  })
  const [hosts, finisher] = [all.slice(0, -1), all.at(-1) as Host]
  // At each signal, the application leaves a connection of its pool inside a transaction.
  const nudges: Record<string, number> = deployment.sharesPool ? { 'leaked transactions': 10 } : {}
  try {
    await Promise.all(hosts.map((host) => host.start()))
    for (let left = times; left > 0; left--) await strike(stage, hosts, { ...deployment, nudges }, random)
    await Promise.all(hosts.map((host) => host.end()))
    await finisher.start()
    await finisher.exited()
  } finally {
    await Promise.all(all.map((host) => host.dispose()))
  }
}
