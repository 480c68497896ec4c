/**
 * A campaign runs the workload of `../workload` in real processes on a real store, under faults that a seed draws:
 *
 *   main.ts              `npm run campaign`: plays rounds until its time is over
 *   round.ts             one round: a new store, a new plan, each fault, and the check of the history
 *   deployments.ts       the stores, and the faults of their servers
 *   pooler.ts            one more store: PostgreSQL behind a pooler
 *   host.ts              one process with its proxies, and the faults of both
 *   children/program.ts  what such a process runs
 *
 * A seed repeats the plan and the faults. It cannot repeat how the processes interleave, so a round that breaks a rule keeps its
 * history.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { pause } from '../support/real-time.js'
import { check, type Violation } from '../workload/checker/check.js'
import { type Entry, lineOf, type Note } from '../workload/history.js'
import { PLAN_FIELDS, type Plan } from '../workload/plan.js'
import { Random } from '../workload/random.js'
import { type BackendName, DEPLOYMENTS, type ServerFault } from './deployments.js'
import { Host, type Stage } from './host.js'

export const PROGRAM = new URL('children/program.ts', import.meta.url)

/** All processes read the clock of one machine. A busy one may hold any of them up for seconds. */
const TOLERANCES = { isExact: false, isNetworkSound: false, clockErrorMs: 50, slackMs: 15_000 }

/** etcd limits no claims, and so has no workflows. It has no topics either. */
const WITHOUT_LIMITS = { maxClaimed: null, perKey: null, rate: null, hasRuns: false }

export interface Round {
  readonly messages: number
  readonly claims: number
  readonly runs: number
  /** The kind of each fault. */
  readonly faults: readonly string[]
  readonly violations: readonly Violation[]
  /** The file with the plan and the history, if a rule was broken. */
  readonly history: string | undefined
}

/** Plays each fault of the backend `times` times. `program` is the bundle of `PROGRAM`. */
export async function playRound(backend: BackendName, seed: number, program: string, times: number): Promise<Round> {
  const folder = mkdtempSync(join(tmpdir(), `millrace-campaign-${backend}-${seed}-`))
  const notes: Entry[] = []
  const note = (each: Note, at = Date.now()) => void notes.push({ at, process: 'outside', ...each })
  const deployment = await DEPLOYMENTS[backend](folder)
  const plan = planOf(seed, backend)
  const stage = { program, folder, plan, deployment, note }
  await play(stage, new Random(seed), times).finally(() => deployment.stop())

  const history = [...notes, ...notesIn(folder)].sort((one, other) => one.at - other.at)
  const { violations, ledger } = check(history, { plan, ...TOLERANCES })
  const file = join(folder, 'history.txt')
  if (violations.length === 0) rmSync(folder, { recursive: true })
  else writeFileSync(file, [JSON.stringify(plan), ...history.map(lineOf)].join('\n'))
  return {
    messages: ledger.messages.length,
    claims: ledger.claims.length,
    runs: ledger.notes('run-ended').length,
    faults: ledger.notes('fault').map(({ kind }) => kind),
    violations,
    history: violations.length === 0 ? undefined : file,
  }
}

/** Draws a plan that the backend supports. Its times are short and its rate is high, so that a round drains in seconds. */
function planOf(seed: number, backend: BackendName): Plan {
  const plan = fc.sample(fc.record(PLAN_FIELDS), { seed, numRuns: 1, unbiased: true })[0] as Plan
  return {
    ...plan,
    leases: [1_000, 2_000],
    waitMs: 4_000,
    rate: plan.rate && { ...plan.rate, limit: 5 * plan.rate.limit },
    ...(backend === 'etcd' && { ...WITHOUT_LIMITS, verbs: plan.verbs.filter((verb) => verb !== 'publish') }),
  }
}

async function play(stage: Stage, random: Random, times: number): Promise<void> {
  const roles = ['producer', 'producer', 'worker', 'worker', 'worker', 'finisher'] as const
  const all = roles.map((role, index) => new Host(stage, role, index, random.below(2 ** 30)))
  const [hosts, finisher] = [all.slice(0, -1), all.at(-1) as Host]
  try {
    await Promise.all(hosts.map((host) => host.start()))
    for (let left = times; left > 0; left--) await strike(stage, hosts, random)
    await Promise.all(hosts.map((host) => host.end()))
    await finisher.start()
    await finisher.end()
  } finally {
    await Promise.all(all.map((host) => host.dispose()))
  }
}

/** Plays each fault once. Those of the hosts run beside those of the servers, so that the two overlap by chance. */
async function strike({ deployment, note }: Stage, hosts: readonly Host[], random: Random): Promise<void> {
  async function inTurn(
    kinds: readonly string[],
    own: Random,
    aim: (kind: string) => [string, ServerFault | undefined],
  ) {
    for (const kind of own.shuffled(kinds)) {
      await pause(own.below(6_000 / kinds.length))
      const [[target, fault], beganAt] = [aim(kind), Date.now()]
      await fault?.(own)
      note({ type: 'fault', kind, target, ms: Date.now() - beganAt }, beganAt)
    }
  }
  const atServers = (faults: Readonly<Record<string, ServerFault>> = {}) =>
    inTurn(Object.keys(faults), random.split(), (kind) => ['servers', faults[kind]])
  const chooser = random.split()
  const atHosts = inTurn(Object.keys(hosts[0]?.faults ?? {}), chooser, (kind) => {
    const host = chooser.pick(hosts)
    return [host.name, host.faults[kind]]
  })
  await Promise.all([atHosts, atServers(deployment.faults)])
  await atServers(deployment.faultsAlone)
}

function notesIn(folder: string): Entry[] {
  const files = readdirSync(folder).filter((name) => name.endsWith('.jsonl'))
  // The last line is empty, or a kill has cut it.
  const lines = files.flatMap((name) => readFileSync(join(folder, name), 'utf8').split('\n').slice(0, -1))
  return lines.map((line) => JSON.parse(line))
}
