/**
 * Deletes the messages of a run: its open mark at its end, and all others at a restart or when `keepMs` is over.
 */
import type { CarriedMessage, NewMessage } from '../../contract/driver.js'
import { entryId } from '../reading/run-index.js'
import { PORTION, type Records, type WorkerCallOptions } from '../records.js'
import { hasMessages } from '../steps/step.js'
import type { Draft } from './draft.js'
import type { History } from './history.js'
import { OPEN, SWEEPS, sentId, series, TRIALS, turnMessage } from './record.js'

/** The history before a restart stays for so long, so that the readers of the stream can finish it. */
const READERS_MS = 60_000

/** Ids that consist of a prefix and an index from `from` to below `count`. */
interface Series {
  readonly prefix: string
  readonly from?: number
  readonly count: number
}

export interface Sweep {
  readonly ids: readonly string[]
  readonly series: readonly Series[]
}

export function sweepOpenMark(draft: Draft): void {
  draft.carry(sweepMessage(draft, 'mark', { ids: [OPEN + draft.run], series: [] }))
}

/** Fulfils with the messages for the ack of a record whose `keepMs` is over. */
export async function forget(draft: Draft): Promise<CarriedMessage[]> {
  const { host, run, turn } = draft
  const history = await draft.history()
  // A later run with the same id uses these ids again, so they go before the record does.
  await host.records.deleteAll([entryId(run), OPEN + run, TRIALS + run], turn)
  await host.records.deleteAll(valueIds(draft, history), turn)
  return sweepsOfHistory(draft, history, 0)
}

/** Whether a worker was lost in the middle of `forget`. The entry goes before the values, so the run is whole while it has one. */
export async function isHalfForgotten({ record, run, read }: Draft): Promise<boolean> {
  return record.entryDueAt !== undefined && (await read([entryId(run)]))[0] === undefined
}

/** The message that deletes a part of a history that its run has left behind. */
export function sweepOfPart(draft: Draft, id: string, mayHaveReaders: boolean): NewMessage {
  const delayMs = mayHaveReaders ? readersMs(draft) : 0
  return sweepMessage(draft, `part/${draft.turn.delivery.fence}`, { ids: [id], series: [] }, { delayMs }).message
}

export function sweepBeforeRestart(draft: Draft, history: History): void {
  const taken = valueIds(draft, history).filter((id) => !history.unread.has(id))
  for (const [at, ids] of portionsOf(taken).entries())
    draft.carry(sweepMessage(draft, `values/${at}`, { ids, series: [] }, { priority: 0 }))
  for (const sweep of sweepsOfHistory(draft, history, readersMs(draft))) draft.carry(sweep)
}

function readersMs({ host }: Draft): number {
  return Math.min(READERS_MS, host.keepMs)
}

function valueIds({ run }: Draft, { values, allEnded }: History): string[] {
  const waits = allEnded.filter(({ kind }) => kind === 'wait')
  return [...new Set([...values.map(({ id }) => id), ...waits.map(({ name }) => sentId(run, name))])]
}

function sweepsOfHistory(draft: Draft, { allEnded }: History, delayMs: number): CarriedMessage[] {
  const { ids, record } = draft
  const { firstPart: from = 0, nextPart: count = 0, isInputApart } = record
  const ofSteps = allEnded.filter(hasMessages).flatMap((step) => [
    { prefix: ids.reportPrefix(step), count: step.end ? 0 : step.sent },
    { prefix: ids.feedPrefix(step), count: step.feeds ?? 0 },
  ])
  const all = [{ prefix: ids.partPrefix, from, count }, ...ofSteps].filter((each) => each.count > 0)
  return portionsOf(all).map((series, at) =>
    sweepMessage(draft, String(at), { ids: isInputApart ? [ids.input] : [], series }, { delayMs }),
  )
}

function sweepMessage(
  { host, run, record }: Draft,
  name: string,
  sweep: Sweep,
  more?: Partial<NewMessage>,
): CarriedMessage {
  return {
    queue: host.records.name,
    message: { ...turnMessage(run, `${SWEEPS}${record.tag}/${name}`, sweep), ...more },
  }
}

function portionsOf<T>(all: readonly T[]): T[][] {
  return Array.from({ length: Math.ceil(all.length / PORTION) }, (_, at) => all.slice(at * PORTION, (at + 1) * PORTION))
}

/** Deletes one portion. Fulfils with the message for the rest, if any is left. */
export async function sweepSome(
  records: Records,
  run: string,
  id: string,
  sweep: Sweep,
  turn: WorkerCallOptions,
): Promise<CarriedMessage[]> {
  const portion = [...sweep.ids]
  const rest = sweep.series.flatMap(({ prefix, from = 0, count }) => {
    const left = Math.max(from, count - Math.max(0, PORTION - portion.length))
    portion.push(...series(prefix, left, count))
    return left > from ? { prefix, from, count: left } : []
  })
  // If the claim ends first, the next worker repeats the whole portion.
  await records.deleteAll(portion, turn)
  if (rest.length === 0) return []
  return [{ queue: records.name, message: turnMessage(run, id, { ids: [], series: rest } satisfies Sweep) }]
}
