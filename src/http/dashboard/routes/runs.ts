/**
 * Shows the runs of a workflow. The store lists ended runs oldest first, and may keep a million. So a listing goes straight to
 * the open runs, and then back in time through ever wider windows. `diagnosis/run-sample.ts` draws the order of the records.
 */
import type { StoredMessage } from '../../../contract/driver.js'
import { WORKFLOW } from '../../../contract/names.js'
import { firstLine } from '../../../diagnosis/errors.js'
import { keepMsOf } from '../../../diagnosis/run-sample.js'
import type { RunState, RunSummary } from '../../../workflow/index.js'
import { runsIn } from '../../../workflow/reading/run-index.js'
import { summaryOf } from '../../../workflow/reading/status.js'
import { Records } from '../../../workflow/records.js'
import { MAX_RECORD_DELAY_MS, OPEN } from '../../../workflow/runs/record.js'
import type { RunList } from '../answers.js'
import type { RouteContext } from '../route.js'
import { DEFAULT_ROWS } from './messages.js'
import { Scan } from './scan.js'
import { readsOf } from './shared-reads.js'

const OPEN_STATES = ['running', 'stopping', 'undoing'] as const
export const RUN_STATES = [...OPEN_STATES, 'done', 'failed', 'cancelled'] as const satisfies RunState[]

/** Without a worker, reports pile up among the runs that have not begun. They must not use up the scan. */
const MAX_TURNS_READ = 1_000
/** Each mark costs the read of a record, which may have megabytes. */
const MARKS_A_PAGE = 20
const FIRST_WINDOW_MS = 10_000
const WINDOW_GROWTH = 8
const MAX_LISTED_UNDOS = 10

export function listRuns(context: RouteContext, query: { state?: RunState; limit?: number }): Promise<RunList> {
  const { state, limit = DEFAULT_ROWS } = query
  return readsOf(context).share(context, ['runs', state, limit], async (signal) => {
    const records = new Records(WORKFLOW + context.name, { backend: context.backend }, 'workflow')
    try {
      return await new RunSearch(records, new Scan(records.queue, signal), state, limit).run()
    } finally {
      await records.queue.close()
    }
  })
}

class RunSearch {
  readonly #found = new Map<string, RunSummary>()
  readonly #seen = new Set<string>()
  #isWhole = true

  constructor(
    readonly records: Records,
    readonly scan: Scan,
    readonly state: RunState | undefined,
    readonly limit: number,
  ) {}

  async run(): Promise<RunList> {
    const { state, limit } = this
    const isOpen = OPEN_STATES.some((each) => each === state)
    if (isOpen || !state) await this.#findOpen()
    if (!isOpen) await this.#findEnded()
    const runs = [...this.#found.values()].sort(byUrgency)
    return { runs: runs.slice(0, limit), hasMore: runs.length > limit || !this.#isWhole, searched: this.#seen.size }
  }

  get #hasEnough(): boolean {
    return this.#found.size > this.limit
  }

  async #findOpen(): Promise<void> {
    const marks = { dueFrom: Date.now() + 1.5 * MAX_RECORD_DELAY_MS, limit: MARKS_A_PAGE }
    // Results, inputs and feeds have no key, and follow the marks.
    await this.#read('delayed', marks, ({ id, key }) => this.#hasEnough || (!key && !id.startsWith(OPEN)))
    for (const state of ['claimed', 'ready'] as const) {
      const most = this.scan.messages + MAX_TURNS_READ
      if (await this.#read(state, {}, () => this.#hasEnough || this.scan.messages >= most)) this.#isWhole = false
    }
  }

  async #findEnded(): Promise<void> {
    const { items } = await this.scan.read<StoredMessage>('delayed', {})
    const first = (await runsIn(this.records, items.filter(isRecord))).map(([id, record]) => ({ id, record }))
    const latest = Date.now() + keepMsOf(first)
    let dueUntil = latest + MAX_RECORD_DELAY_MS / 2
    for (let ms = FIRST_WINDOW_MS; !this.#hasEnough && dueUntil > (items[0]?.dueAt ?? dueUntil); ms *= WINDOW_GROWTH) {
      const dueFrom = Math.max(0, Math.floor(latest - ms))
      await this.#read('delayed', { dueFrom }, ({ dueAt = 0 }) => dueAt >= dueUntil, isRecord)
      dueUntil = dueFrom
    }
  }

  /** Reads until the last message of a page is far enough. Fulfils with whether the listing goes on behind it. */
  async #read(
    state: StoredMessage['state'],
    from: { readonly dueFrom?: number; readonly limit?: number },
    isFarEnough: (last: StoredMessage) => boolean,
    isWanted: (message: StoredMessage) => boolean = () => true,
  ): Promise<boolean> {
    let after: string | undefined
    while (!this.scan.isSpent) {
      const { items, next } = await this.scan.read<StoredMessage>(state, { ...from, after })
      for (const [id, record] of await runsIn(this.records, items.filter(isWanted))) {
        this.#seen.add(id)
        if (record.state === (this.state ?? record.state)) this.#found.set(id, shortened(summaryOf(id, record)))
      }
      if (next === undefined || items.slice(-1).some(isFarEnough)) return next !== undefined
      after = next
    }
    this.#isWhole = false
    return true
  }
}

function isRecord({ id, key }: StoredMessage): boolean {
  return id === key
}

/** Open runs first, the oldest first. Then the ended ones, the latest first. */
function byUrgency(one: RunSummary, other: RunSummary): number {
  const last = Number.MAX_SAFE_INTEGER
  return (other.endedAt ?? last) - (one.endedAt ?? last) || (one.startedAt ?? last) - (other.startedAt ?? last)
}

function shortened(run: RunSummary): RunSummary {
  const { end, blocked, undoFailed, undoReasons } = withoutResult(run)
  return {
    ...run,
    end: end && end.state !== 'done' ? { ...end, reason: firstLine(end.reason) } : end,
    blocked: blocked && { ...blocked, error: firstLine(blocked.error) },
    undoFailed: undoFailed.slice(0, MAX_LISTED_UNDOS),
    undoReasons: Object.fromEntries(Object.entries(undoReasons).slice(0, MAX_LISTED_UNDOS)),
  }
}

export function withoutResult<R extends RunSummary>(run: R): R {
  return run.end?.state === 'done' ? { ...run, end: { state: 'done', result: undefined } } : run
}
