/**
 * The entry point `millrace/http`, which exposes queues over HTTP to programs in any language. The files of this
 * folder, in reading order:
 *
 *   options.ts           the public option types
 *   server.ts            `serve()`: routes and authorizes requests
 *   gateway.ts           runs the actions of requests, and aborts them on close
 *   input/access.ts      reads a request's route and credentials, and handles CORS
 *   input/arguments.ts   reads and validates the arguments of an action
 *   input/body.ts        reads a body within its limits, and decodes its text
 *   input/json.ts        splits a JSON body into its members
 *   input/taken-body.ts  recovers a body that the application's parser has already read
 *   queues.ts            finds the queue or the group of a request
 *   actions.ts           the table of actions
 *   push.ts              enqueues a payload without changing its numbers
 *   reads.ts             listings and outcomes
 *   claims.ts            hands claimed messages to clients, and settles them by token
 *   batch/               pushes, receives and settles many messages in one request
 *   stream.ts            delivers messages as server-sent events
 *   run-events.ts        `runEvents()`: the event stream of a run
 *   message-events.ts    `messageEvents()`: the event stream of a message
 *   watcher-events.ts    the code that those two functions share
 *   http-call.ts         writes the response to one request
 *   transport/           adapters for Node's HTTP server and the Fetch API
 *   budget.ts            enforces `maxBufferedBytes`
 *   wire.ts              the JSON format of messages and claim tokens
 *   errors.ts            converts errors to responses and warnings
 *   dashboard/           `dashboard()`: the web UI and the management API. Read dashboard.ts first
 */
export { dashboard } from './dashboard/dashboard.ts'
export type {
  Dashboard,
  DashboardAccess,
  DashboardAction,
  DashboardOptions,
} from './dashboard/options.ts'
export { type MessageEventsOptions, messageEvents } from './message-events.ts'
export type { HttpAccess, HttpAction, HttpOptions, HttpServer, Served } from './options.ts'
export { type RunEventsOptions, runEvents } from './run-events.ts'
export { serve } from './server.ts'
