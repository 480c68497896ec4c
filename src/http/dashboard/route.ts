/**
 * The types of the dashboard's management routes, which `routes/table.ts` lists. Before `dispatcher.ts` calls a route's
 * `run`, it has checked the host, the origin, `authorize`, `readOnly` and the arguments.
 */

import type { Backend } from '../../contract/driver/driver.ts'
import type { SharedByKey } from '../../engine/async/shared-by-key.ts'
import type { Queue } from '../../queue.ts'
import type { Workflow } from '../../workflow/index.ts'
import type { HttpCall } from '../http-call.ts'
import type { Signature } from '../input/arguments.ts'
import type { Monitor } from './monitor/monitor.ts'
import type { DashboardAction, OperatingAction } from './options.ts'

export interface Route extends Signature {
  /** The path relative to `basePath`. Its only parameter is `:name`, as in `/queues/:name/pause`. */
  readonly path: string
  /** The action name that `authorize` receives. It is unique to this route. */
  readonly action: OperatingAction
  /** One line for the OpenAPI file. */
  readonly summary: string
  /**
   * `true` if the route writes to the store, so that `readOnly` refuses it. It is `false` for a POST that only counts.
   */
  readonly changes: boolean
  /**
   * The route streams events to `httpCall` instead of returning a body. With `hidePayloads`, it must redact quoted
   * values in errors itself.
   */
  readonly streams?: true
  /**
   * Resolves to the JSON body of a 200 response. `Encoded` values in it are written verbatim. Throw a `Refusal` for any
   * other status.
   */
  run(context: RouteContext, args: never): Promise<object | undefined>
}

export interface RouteContext {
  readonly backend: Backend
  readonly monitor: Pick<Monitor, 'overview' | 'history' | 'invalidate' | 'forget'>
  /**
   * The decoded `:name`, or `''` if the path has none. Under `/queues` it is the queue's name in the store, such as
   * `orders` or `@topic/news/mail`, and never the internal queue of a workflow or of schedules. The queue may not
   * exist.
   */
  readonly name: string
  readonly httpCall: HttpCall
  readonly readOnly: boolean
  /** If `true`, the route must not return or search any payload, header, cursor, progress, log or result. */
  readonly hidePayloads: boolean
  /**
   * The shared `Workflow` objects by name. Event streams use them, because the watchers of one object share their store
   * reads.
   */
  readonly workflows: SharedByKey<Workflow>
  /** Aborts when the client disconnects, or the dashboard closes. */
  readonly signal: AbortSignal
  /**
   * Opens the queue `name`, or the queue `other`, whatever its codec. Rejects with status 404 if it does not exist, and
   * never creates it. Requests share the object, so do not close it.
   */
  queue(other?: string): Promise<Queue>
  /**
   * Rejects with status 403 unless `authorize` also allows this action, on the queue `name` or on the queue `other`.
   */
  authorize(action: DashboardAction, other?: string): Promise<void>
}
