/** Three processes run the webhook sender and the import for 10,000 tenants, of which 2 % are down. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { backendOf } from '../../../support/campaign-target.ts'
import { Random } from '../../../support/random.ts'
import { HANG_MS, pause, within } from '../../../support/real-time.ts'
import { PROGRAMS } from '../../workload/readme-programs.ts'
import { type BackendName, DEPLOYMENTS, type Deployment } from '../deployments.ts'
import { keepIfBroken, notesIn, type Round } from '../record.ts'
import { Endpoints } from './endpoints.ts'
import { Producer } from './producer.ts'
import { judge, type Span, waitsOf } from './rules.ts'
import type { Effect, Orders } from './worker.ts'

export const TENANTS_WORKER = new URL('worker.ts', import.meta.url)
export const TENANTS_STORES = ['redis', 'postgres']

export interface TenantsPlan {
  /** How long the waits are measured. */
  readonly ms: number
  /** Kills all workers three times and restarts the store before that time, instead of a deploy during it. */
  readonly hasKills: boolean
}

const [PROCESSES, KILLS, HANGING_AT_KILLS] = [3, 3, 6]
const LEASE_MS = 30_000
/** The leases of the last kill end, and then each message that has met two kills runs alone once. */
const RECOVERY_MS = 90_000
const AFTER_DEPLOY_MS = 120_000

export async function playTenants(
  store: BackendName,
  seed: number,
  program: string,
  plan: TenantsPlan,
): Promise<Round> {
  const random = new Random(seed)
  const folder = mkdtempSync(join(tmpdir(), 'millrace-tenants-'))
  const deployment: Deployment = await DEPLOYMENTS[store](folder)
  const target = deployment.targetOf((port) => port)
  const backend = backendOf(target)
  const endpoints = new Endpoints()
  const producers = PROGRAMS.map((name) => new Producer(name, backend, endpoints, random.split()))
  const workers: ReturnType<typeof startWorker>[] = []
  const faults: string[] = []

  async function startWorkers(): Promise<void> {
    for (let left = PROCESSES; left > 0; left--)
      workers.push(startWorker(program, { target, notes: join(folder, `${workers.length}.jsonl`) }))
    await Promise.all(workers.map(({ connected }) => connected))
  }

  /** The old workers stop when the new ones have connected, as in a rolling deploy. */
  async function playDeploy(): Promise<Record<string, Span>> {
    const endAt = Date.now() + plan.ms
    await pause((2 * plan.ms) / 3)
    const deployAt = Date.now()
    await startWorkers()
    await Promise.all(workers.slice(0, PROCESSES).map(({ end }) => end('SIGTERM')))
    faults.push('deploy')
    await pause(endAt - Date.now())
    return { 'in all': [0, Infinity], 'after the deploy': [deployAt, deployAt + AFTER_DEPLOY_MS] }
  }

  /** Each kill comes when the hanging messages are back from the previous one, so the same messages lose several leases. */
  async function playKills(): Promise<Record<string, Span>> {
    for (const producer of producers) producer.sendHanging(HANGING_AT_KILLS)
    for (let kill = 0; kill < KILLS; kill++) {
      await within(HANG_MS, 'a call hangs', () => endpoints.hanging > 0)
      await pause(2_000)
      await Promise.all(workers.map(({ end }) => end('SIGKILL')))
      faults.push('kill of all workers')
      await Promise.all([startWorkers(), pause(LEASE_MS)])
    }
    await deployment.faults['server restart'](random)
    faults.push('server restart')
    await pause(RECOVERY_MS + plan.ms)
    return { 'after the faults': [Date.now() - plan.ms, Infinity] }
  }

  try {
    await endpoints.listen()
    for (const { queue } of producers) await queue.stats()
    await startWorkers()
    for (const producer of producers) producer.start()
    const spans = await (plan.hasKills ? playKills() : playDeploy())
    await Promise.all(producers.map((producer) => producer.stop()))
    const isDone = () => producers.every((producer) => waitsOf(producer, notesIn(folder)).every(Number.isFinite))
    // A rule reports the messages that are left.
    await within(LEASE_MS, 'the healthy messages are done', isDone).catch(() => {})
    const ends = await Promise.all(workers.map(({ end }) => end('SIGTERM')))
    const verdicts = await Promise.all(producers.map((producer) => judge(producer, notesIn<Effect>(folder), spans)))
    const violations = [
      ...verdicts.flatMap((each) => each.violations),
      ...ends
        .filter(({ hasCrashed }) => hasCrashed)
        .map(({ errors }) => ({ rule: 'no process crashes', detail: errors.slice(-500) })),
    ]
    return {
      counts: {
        'healthy messages': producers.reduce((sum, { sentAt }) => sum + sentAt.size, 0),
        'failed calls': endpoints.failedCalls,
      },
      peaks: Object.assign({}, ...verdicts.map(({ peaks }) => peaks)),
      faults,
      violations,
      history: keepIfBroken(folder, violations, () => ends.map(({ errors }) => errors)),
    }
  } finally {
    await Promise.all([...producers.map((producer) => producer.stop()), ...workers.map(({ end }) => end('SIGKILL'))])
    endpoints.close()
    await backend.close()
    await deployment.stop()
  }
}

function startWorker(program: string, orders: Orders) {
  const child = spawn(process.execPath, [program, JSON.stringify(orders)])
  const ended = Promise.all([text(child.stderr), once(child, 'close')])
  return {
    connected: Promise.race([once(child.stdout, 'data'), ended]),
    /** You can call it again. */
    async end(signal: NodeJS.Signals) {
      child.kill(signal)
      const [errors, [code, endedBy]] = await ended
      return { errors, hasCrashed: !child.killed || (code !== 0 && endedBy !== 'SIGKILL') }
    },
  }
}
