/**
 * One workflow under watch. Its diagnosis reads a sample of the runs, so it serves for several polls.
 */
import type { Backend } from '../../../contract/driver.js'
import type { WorkflowFinding } from '../../../contract/finding.js'
import { WORKFLOW } from '../../../contract/names.js'
import { onRecords } from '../../../diagnosis/open.js'
import { diagnoseWorkflow } from '../../../diagnosis/workflow-findings.js'
import { describeSafely } from '../../errors.js'
import type { WorkflowSummary } from '../answers.js'
import { countRuns, type RunCount } from './run-counts.js'
import type { Watchdog } from './watchdog.js'

const FINDINGS_MS = 10_000
const COUNTS_MS = 30_000

export class WatchedWorkflow {
  summary: WorkflowSummary | undefined
  /** Empty until a scrape wants them, and while they cannot be read. */
  counts: readonly RunCount[] = []
  readonly #backend: Backend
  #readAt = -Infinity
  #countedAt = -Infinity

  /** `name` is that of the workflow's queue. */
  constructor(
    readonly name: string,
    backend: Backend,
  ) {
    this.#backend = backend
  }

  needsCounts(now: number): boolean {
    return Math.abs(now - this.#countedAt) >= COUNTS_MS
  }

  /** Never rejects, because `update` reports a workflow that cannot be read. */
  async count(watchdog: Watchdog, now: number): Promise<void> {
    if (!this.needsCounts(now)) return
    const name = this.name.slice(WORKFLOW.length)
    this.counts = await onRecords(this.#backend, name, (records) => countRuns(records, watchdog, now)).catch(() => [])
    this.#countedAt = now
  }

  /** Never rejects: a failure becomes a finding, because a workflow without one counts as healthy. */
  async update(watchdog: Watchdog, now: number, isChanged: boolean): Promise<void> {
    if (!isChanged && Math.abs(now - this.#readAt) < FINDINGS_MS) return
    const name = this.name.slice(WORKFLOW.length)
    try {
      this.summary = { name, findings: await watchdog.guard(() => diagnoseWorkflow(this.#backend, name)) }
      this.#readAt = now
    } catch (error) {
      this.summary = { name, findings: [unreadable(error)] }
      this.#readAt = -Infinity
    }
  }
}

function unreadable(error: unknown): WorkflowFinding {
  return {
    code: 'failing',
    severity: 'alarm',
    sentence: `The runs cannot be read: ${describeSafely(error, undefined)}`,
    remedy: { text: 'Check the store, and the rights of this server in it.' },
  }
}
