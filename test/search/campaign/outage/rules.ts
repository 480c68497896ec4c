/** Judges a round of the outage campaign by what the tables and the queues hold at its end. */
import type { Violation } from '../../workload/checker/check.ts'
import type { FailedCall, Order } from './worker.ts'

export const TABLES = ['orders', 'rows'] as const
const MAX_RECOVERY_MS = 60_000

export interface Saved {
  readonly ids: ReadonlySet<number>
  readonly repeats: number
  /** From the end of the outage to the first save. */
  readonly recoveryMs: number
}

export interface Facts {
  readonly orders: readonly Order[]
  readonly rows: readonly number[]
  readonly hasEnded: boolean
  readonly deadOrders: readonly Order[]
  readonly deadFiles: readonly number[][]
  readonly setAside: readonly number[]
  readonly saved: Readonly<Record<(typeof TABLES)[number], Saved>>
  readonly callsInOutage: readonly FailedCall[]
}

export function violationsOf(facts: Facts, exitCodes: readonly unknown[]): Violation[] {
  const { orders, rows, deadOrders, setAside, saved, callsInOutage } = facts
  const dead = deadOrders.map(({ id }) => id)
  const poison = orders.filter(({ id, hangs }) => id < 0 || hangs).map(({ id }) => id)
  const good = orders.map(({ id }) => id).filter((id) => !poison.includes(id))
  const offenders: Record<string, readonly unknown[]> = {
    'no good order dies': dead.filter((id) => !poison.includes(id)),
    'each good order is saved': good.filter((id) => !saved.orders.ids.has(id)),
    'poison dies': poison.filter((id) => !dead.includes(id)),
    'no file dies': facts.deadFiles.map(([first]) => `the file from row ${first}`),
    'no good row is set aside': setAside.filter((id) => id > 0),
    'each good row is saved': rows.filter((id) => id > 0 && !saved.rows.ids.has(id)),
    'each bad row is set aside': rows.filter((id) => id < 0 && !setAside.includes(id)),
    'the outage hits work in progress': TABLES.filter((table) => !callsInOutage.some((call) => call.table === table)),
    'work flows again within a minute': TABLES.filter((table) => saved[table].recoveryMs > MAX_RECOVERY_MS),
    'all work ends': facts.hasEnded ? [] : ['a message is left'],
    'no process crashes': exitCodes.filter((code) => code !== 0).map((code) => `the exit code ${code}`),
  }
  return Object.entries(offenders)
    .filter(([, all]) => all.length > 0)
    .map(([rule, all]) => ({ rule, detail: `${all.length} times, such as ${all.slice(0, 5).join(', ')}` }))
}
