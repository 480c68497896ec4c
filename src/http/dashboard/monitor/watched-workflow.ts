/**
 * One workflow under watch. Its diagnosis reads a sample of the runs, so it serves for several rounds.
 */
import type { Backend } from '../../../contract/driver.js'
import type { WorkflowFinding } from '../../../contract/finding.js'
import { WORKFLOW } from '../../../contract/names.js'
import { diagnoseWorkflow } from '../../../diagnosis/workflow-findings.js'
import { describeSafely } from '../../errors.js'
import type { WorkflowSummary } from '../answers.js'
import type { Watchdog } from './watchdog.js'

const FINDINGS_MS = 10_000

export class WatchedWorkflow {
  summary: WorkflowSummary | undefined
  readonly #backend: Backend
  #readAt = -Infinity

  /** `name` is that of the workflow's queue. */
  constructor(
    readonly name: string,
    backend: Backend,
  ) {
    this.#backend = backend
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
