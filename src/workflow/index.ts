/**
 * `millrace/workflow`: workflows and schedules. Both keep their state in queues, as `records.ts` explains.
 */
export type { End } from '../engine/claims/report.js'
export { type Run, StepError, type StepOptions, type StepTarget, type WaitOptions } from './run.js'
export type { RunState } from './runs/record.js'
export type { RunStatus, RunSummary, StepStatus } from './runs/status.js'
export type { RunOutcome } from './runs/watch.js'
export type { ScheduleOptions } from './schedules/options.js'
export { type ListedSchedule, Schedules, type SchedulesOptions, type ScheduleTarget } from './schedules/schedules.js'
export type { ScheduleEvent } from './schedules/tick.js'
export { Task, type TaskOutcome } from './task.js'
export { type Started, Workflow, type WorkflowOptions, type WorkflowWorkOptions } from './workflow.js'
