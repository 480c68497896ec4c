/**
 * The public types of the dashboard. They name no type of hono or of Node, so a program compiles without them.
 */

/** The actions that only `dashboard()` has. */
export type OperatingAction =
  | 'page'
  | 'about'
  | 'metrics'
  | 'openapi'
  | 'queues'
  | 'diagnose'
  | 'history'
  | 'messages'
  | 'search'
  | 'message'
  | 'dead-groups'
  | 'count-dead'
  | 'pause'
  | 'resume'
  | 'cancel'
  | 'retry'
  | 'requeue-dead'
  | 'purge-dead'
  | 'workflows'
  | 'runs'
  | 'run'
  | 'cancel-run'
  | 'retry-step'
  | 'send'
  | 'schedules'
  | 'run-now'
