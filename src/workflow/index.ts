/**
 * `millrace/workflow`: workflows and schedules. Both keep their state in queues, as `records.ts` explains.
 */
export type { End } from '../engine/claims/report.js'
export { NonRetryableError, RunError, StepError } from './errors.js'
export type { RunOutcome } from './reading/outcome.js'
export type { RunFilter } from './reading/run-index.js'
export type { RunStatus, RunSummary, StepStatus } from './reading/status.js'
export type { RunEvent, WatchOptions } from './reading/stream.js'
export type { StepFailure } from './reading/timeline.js'
export type { Closure, DoContext, DoOptions, JsonRun, Run, StepOptions, StepTarget, WaitOptions } from './run.js'
export type { RunState } from './runs/record.js'
export type { ScheduleOptions } from './schedules/options.js'
export { type ListedSchedule, Schedules, type SchedulesOptions, type ScheduleTarget } from './schedules/schedules.js'
export type { ScheduleEvent } from './schedules/tick.js'
export { Task, type TaskOutcome } from './task.js'
export type { WorkflowWorkOptions } from './worker.js'
export { type Started, Workflow, type WorkflowOptions } from './workflow.js'
