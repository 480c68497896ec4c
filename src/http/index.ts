/**
 * `millrace/http`: queues for programs in other languages. Its parts, in reading order:
 *
 *   options.ts           what the application decides
 *   server.ts            `serve()`: routes and authorizes
 *   gateway.ts           runs the actions of requests, and ends them at a close
 *   input/access.ts      reads the path and the key of a request, and answers for browsers
 *   input/arguments.ts   reads and checks the arguments of an action
 *   input/body.ts        reads a body within its limits, and decodes its text
 *   input/json.ts        splits a JSON body into its members
 *   input/taken-body.ts  a body that the application's parser has read
 *   queues.ts            finds and opens the queue or the group of a request
 *   actions.ts           the table of the actions
 *   push.ts              stores a payload as the client has written it
 *   reads.ts             listings and outcomes
 *   claims.ts            hands claims over to clients, and settles them by their tokens
 *   batch/               pushes, receives and settles many messages in one request
 *   stream.ts            the event stream
 *   run-events.ts        `runEvents()`: the event stream of a run
 *   message-events.ts    `messageEvents()`: the event stream of a message
 *   watcher-events.ts    what those two share
 *   http-call.ts         writes the response to one request
 *   transport/           Node's response or a `Response` below an `HttpCall`, and a server of our own
 *   budget.ts            bounds the bytes that all requests hold together
 *   wire.ts              messages and tokens as clients see them
 *   errors.ts            errors as clients and logs see them
 *   dashboard/           `dashboard()`: all queues of a store, and the dashboard. Read dashboard.ts first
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
