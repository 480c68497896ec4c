/**
 * The monitor's state for one workflow: its findings and its run counts. They are expensive to read, so they are cached
 * across polls. `sampler.ts` updates them.
 */
import type { Backend } from '../../../contract/driver/driver.ts'
import type { WorkflowFinding } from '../../../contract/monitoring/finding.ts'
import { WORKFLOW } from '../../../contract/reserved/names.ts'
import { onRecords } from '../../../diagnosis/open.ts'
import { unreadable } from '../../../diagnosis/unchecked.ts'
import { diagnoseWorkflow } from '../../../diagnosis/workflow-findings.ts'
import type { Records } from '../../../workflow/records.ts'
import type { RunTally, WorkflowSummary } from '../answers.ts'
import { countRuns, type RunCount, tallyRuns } from './run-counts.ts'
import type { Watchdog } from './watchdog.ts'

const FINDINGS_MS = 10_000
const COUNTS_MS = 30_000
/**
 * The overview's run counts are cached for this long per counted run. So a small workflow is live, and a large one
 * causes little load.
 */
const TALLY_MS_PER_RUN = 3

export class WatchedWorkflow {
  readonly name: string
  talliedAt = 0
  /** The run counts for the metrics. Empty until the first scrape, and while they cannot be read. */
  counts: readonly RunCount[] = []
  readonly #backend: Backend
  #findings: readonly WorkflowFinding[] | undefined
  #tally: RunTally | undefined
  /**
   * The counters of the workflow's queue at the last count. If they are unchanged, no run has changed, so the count is
   * reused.
   */
  #talliedCounters: string | undefined
  #readAt = -Infinity
  #countedAt = -Infinity

  /** `name` is the name of the workflow's internal queue, including its `@workflow/` prefix. */
  constructor(name: string, backend: Backend) {
    this.name = name
    this.#backend = backend
  }

  get summary(): WorkflowSummary | undefined {
    const name = this.name.slice(WORKFLOW.length)
    return this.#findings && { name, findings: this.#findings, ...(this.#tally && { runs: this.#tally }) }
  }

  needsTally(now: number): boolean {
    const runs = Object.values(this.#tally?.counts ?? {}).reduce((sum, count) => sum + count, 0)
    return Math.abs(now - this.talliedAt) >= runs * TALLY_MS_PER_RUN
  }

  /**
   * Counts the runs for the overview. It never rejects. After a failure it clears the counts, because old numbers would
   * look current.
   */
  async tally(watchdog: Watchdog, now: number): Promise<void> {
    const read = async (records: Records) => {
      const { ready, delayed, claimed, enqueuedTotal, ackedTotal, forwardedTotal } = await records.queue.driver.stats()
      const counters = [ready, delayed, claimed, enqueuedTotal, ackedTotal, forwardedTotal].join()
      return { counters, tally: counters === this.#talliedCounters ? this.#tally : await tallyRuns(records) }
    }
    const name = this.name.slice(WORKFLOW.length)
    const reading = await watchdog.guard(() => onRecords(this.#backend, name, read)).catch(() => undefined)
    this.#tally = reading?.tally
    this.#talliedCounters = reading?.counters
    this.talliedAt = now
  }

  needsCounts(now: number): boolean {
    return Math.abs(now - this.#countedAt) >= COUNTS_MS
  }

  /**
   * Counts the runs for the metrics, if that is due. It ignores failures, because `update` reports a workflow that
   * cannot be read.
   */
  async count(watchdog: Watchdog, now: number): Promise<void> {
    if (!this.needsCounts(now)) return
    const name = this.name.slice(WORKFLOW.length)
    this.counts = await onRecords(this.#backend, name, (records) => countRuns(records, watchdog, now)).catch(() => [])
    this.#countedAt = now
  }

  /**
   * Refreshes the findings if they are old or the workflow has changed. A read error becomes a finding, because a
   * workflow without findings counts as healthy.
   */
  async update(watchdog: Watchdog, now: number, isChanged: boolean): Promise<void> {
    if (!isChanged && Math.abs(now - this.#readAt) < FINDINGS_MS) return
    const name = this.name.slice(WORKFLOW.length)
    try {
      this.#findings = await watchdog.guard(() => diagnoseWorkflow(this.#backend, name))
      this.#readAt = now
    } catch (error) {
      this.#findings = [{ ...unreadable('The runs', error), severity: 'alarm' }]
      this.#readAt = -Infinity
    }
  }
}
