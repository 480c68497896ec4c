/**
 * The badge text and the tone (a status such as `'alarm'` or `'good'`) for each finding code, message state and run
 * state. Each tone also has an icon, so meaning never depends on colour alone.
 */
import type { Explanation } from '../../contract/driver/driver.ts'
import type { Finding, Severity, WorkflowFinding } from '../../contract/monitoring/finding.ts'
import type { RunState, RunSummary } from '../../workflow/index.ts'

export type Tone = Severity | 'good' | 'busy' | 'idle'
export type Label = readonly [text: string, tone: Tone]
export type AnyFinding = Finding | WorkflowFinding

export const FINDINGS: Record<AnyFinding['code'], string> = {
  'no-consumer': 'No worker',
  'falling-behind': 'Falling behind',
  'catching-up': 'Catching up',
  stuck: 'Stuck',
  failing: 'Failing',
  paused: 'Paused',
  limited: 'Limited',
  'nearly-full': 'Nearly full',
  'not-durable': 'Not durable',
  'may-evict': 'May evict',
  waiting: 'Waiting',
  unchecked: 'Unchecked',
}

export const MESSAGE_STATES: Record<Explanation['state'], Label> = {
  ready: ['Ready', 'idle'],
  paused: ['Paused', 'note'],
  limited: ['Limited', 'note'],
  delayed: ['Delayed', 'idle'],
  claimed: ['Claimed', 'busy'],
  dead: ['Dead', 'alarm'],
  'dead-elsewhere': ['Dead, and moved', 'warning'],
  done: ['Done', 'good'],
  cancelled: ['Cancelled', 'note'],
  expired: ['Expired', 'note'],
  unknown: ['Unknown', 'note'],
}

export const RUN_STATES: Record<RunState | 'queued', Label> = {
  queued: ['Queued', 'idle'],
  running: ['Running', 'busy'],
  stopping: ['Stopping', 'warning'],
  undoing: ['Undoing', 'warning'],
  done: ['Done', 'good'],
  failed: ['Failed', 'alarm'],
  cancelled: ['Cancelled', 'note'],
}

export function labelOfRun(run: RunSummary, isWorkflowPaused = false): Label {
  const { state, queued, outage, blocked, end } = run
  if (run.isDeletePending) return ['Deleting', 'note']
  if (run.failedInputs) return ['Done', 'warning']
  if (blocked && !end) return ['Blocked', 'alarm']
  if (isWorkflowPaused && !end && !queued) return MESSAGE_STATES.paused
  if (outage && state === 'running') return [outage.isBug ? 'Waits for a fix' : 'In outage', 'warning']
  if (state === 'running' && !queued && run.startedAt === undefined) return ['Not started', 'idle']
  return RUN_STATES[queued ? 'queued' : state]
}
