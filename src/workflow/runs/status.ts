/**
 * Shows runs. Needs no code of the workflow, and creates nothing in the store.
 */
import { json } from '../../contract/codec.js'
import type { StoredMessage } from '../../contract/driver.js'
import { partsOfStep, WORKFLOW } from '../../contract/names.js'
import type { End } from '../../engine/claims/report.js'
import { pages } from '../../queue/paging.js'
import { PORTION, type Records } from '../records.js'
import { unreported } from './checks.js'
import {
  CANCELS,
  endIn,
  hasMessages,
  Ids,
  isOver,
  OPEN,
  type RunRecord,
  type RunState,
  type Step,
  sentId,
} from './record.js'

/** A run as `list` shows it. Instants are epoch milliseconds by the store's clock. */
export interface RunSummary<O = unknown> {
  readonly id: string
  readonly state: RunState
  readonly end: End<O> | undefined
  /** Absent until a worker has begun the run. */
  readonly startedAt: number | undefined
  readonly endedAt: number | undefined
  /** The step of another run that has started this one. */
  readonly parent: { readonly workflow: string; readonly id: string; readonly step: string } | undefined
  /** Why the run cannot go on: it waits for its old code, say. A worker tries again at `retryAt`. */
  readonly blocked: { readonly error: string; readonly retryAt: number } | undefined
  /** The undos that have failed, or that the code did not name any more when the run was cancelled. */
  readonly undoFailed: readonly string[]
  /** Why each of them has failed, by its name, in 200 characters at most. */
  readonly undoReasons: Readonly<Record<string, string>>
}

export interface RunStatus<O = unknown> extends RunSummary<O> {
  /** The steps that have begun, in that order. */
  readonly steps: readonly StepStatus[]
  /** A cancel is stored, and no worker has seen it yet. */
  readonly isCancelPending: boolean
  /** The names of the values that a worker has received, and that no `waitFor` has taken: they are early, or misspelt. */
  readonly unusedValues: readonly string[]
}

export interface StepStatus {
  /** A step of the kind `'wait'` waits for a `send` with this name. */
  readonly name: string
  readonly kind: 'queue' | 'workflow' | 'sleep' | 'wait'
  /** The queue of its messages, or the workflow of its child runs. Absent for a sleep and a wait. */
  readonly queue: string | undefined
  /** It has `total` inputs. So many of them were sent, and so many have ended. The others wait for room in the queue. */
  readonly total: number
  readonly sent: number
  readonly ended: number
  readonly isOver: boolean
  readonly isUndo: boolean
  /** Its oldest open message, for `queue.explain()`, or its oldest open child run. Absent if none is open. */
  readonly openId: string | undefined
  /** When a sleep ends, or a wait times out. */
  readonly until: number | undefined
  /** The value of this wait is stored, and no worker has seen it yet. */
  readonly isValuePending: boolean
}

/** How many runs a listing remembers, so that it does not show them twice. */
const MAX_REMEMBERED = 10_000

export async function statusOf(records: Records, id: string, record: RunRecord): Promise<RunStatus> {
  const ids = new Ids(records.name, id, record)
  const { end, steps, received = [] } = record
  const waits = steps.filter(({ kind }) => kind === 'wait')
  const openWaits = waits.filter((step) => !isOver(step))
  const [cancel, ...values] = end
    ? []
    : await records.read([CANCELS + id, ...openWaits.map(({ name }) => sentId(id, name))])
  const show = async (step: Step): Promise<StepStatus> => {
    const { name, kind, total, sent, ended, isUndo = false, until } = step
    const queue = kind === 'workflow' ? step.queue.slice(WORKFLOW.length) : step.queue || undefined
    const isOpen = !end && !isOver(step)
    const openId = isOpen && hasMessages(step) ? await oldestOpen(records, ids, step) : undefined
    const isValuePending = values[openWaits.indexOf(step)] !== undefined
    return { name, kind, queue, total, sent, ended, isOver: !isOpen, isUndo, openId, until, isValuePending }
  }
  return {
    ...summaryOf(id, record),
    steps: await Promise.all(steps.map(show)),
    isCancelPending: cancel !== undefined,
    unusedValues: received.filter((value) => !waits.some(({ name }) => name === value)),
  }
}

async function oldestOpen(records: Records, ids: Ids, step: Step): Promise<string | undefined> {
  const reader = { ids, read: records.read.bind(records) }
  for (let from = step.checked ?? 0; from < step.sent; from += PORTION) {
    const [first] = await unreported(reader, step, from, Math.min(step.sent, from + PORTION))
    if (first) return first.id
  }
  return undefined
}

export function summaryOf(id: string, record: RunRecord): RunSummary {
  const { state, end, startedAt, endedAt, error, timers, undoFailed = [], undoReasons = {} } = record
  const step = record.parent === undefined ? undefined : partsOfStep(record.parent)
  const parent = step && { workflow: step.workflow, id: step.run, step: step.step }
  const blocked = error === undefined ? undefined : { error, retryAt: timers.replay?.at ?? 0 }
  return { id, state, end: end && endIn(end), startedAt, endedAt, parent, blocked, undoFailed, undoReasons }
}

/**
 * Each turn moves the record of a run, so a listing could miss it. An open run is found by its mark instead, which never
 * moves. The record counts only before the first turn and after the last.
 */
export async function* listRuns(records: Records): AsyncGenerator<RunSummary, undefined> {
  const shown = new Set<string>()
  for await (const page of pagesWithRuns(records)) {
    for (const [id, record] of await runsIn(records, page)) {
      if (shown.has(id)) continue
      if (shown.size < MAX_REMEMBERED) shown.add(id)
      yield summaryOf(id, record)
    }
  }
}

async function* pagesWithRuns({ queue }: Records): AsyncGenerator<readonly StoredMessage[], undefined> {
  for (const state of ['ready', 'claimed', 'delayed'] as const) {
    for await (const page of pages((next) => queue.request((driver) => driver.list(state, next)))) {
      yield page
      // Results, inputs and feeds have no key. They have the longest delay, so no run follows them.
      if (page.some(({ id, key }) => key === undefined && !id.startsWith(OPEN))) return
    }
  }
}

/** The runs that a page of the queue stands for. */
export async function runsIn(records: Records, page: readonly StoredMessage[]): Promise<[string, RunRecord][]> {
  const stored = page
    .filter(({ id, key }) => id === key)
    .map(({ id, bytes }) => [id, json<RunRecord>().decode(bytes)] as const)
  const marked = page.filter(({ id }) => id.startsWith(OPEN)).map(({ id }) => id.slice(OPEN.length))
  const open = await records.read<RunRecord>(marked)
  const runs = [...stored.filter(([, { tag, end }]) => !tag || end), ...marked.map((id, at) => [id, open[at]] as const)]
  return runs.flatMap(([id, record]) => (record ? [[id, record]] : []))
}
