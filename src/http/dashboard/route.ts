/**
 * The type of a route that shows or steers a store. The server has checked the request before `run` begins: its host and
 * origin, `authorize`, `readOnly`, and its arguments.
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
  /** Below `basePath`. Its one parameter is `:name`, as in `/queues/:name/pause`. */
  readonly path: string
  /** `authorize` sees it. No two routes have the same. */
  readonly action: OperatingAction
  /** One line for the OpenAPI file. */
  readonly summary: string
  /** The route writes to the store, so `readOnly` refuses it. A POST that only counts does not. */
  readonly changes: boolean
  /** The route writes events to the `httpCall`, and fulfils with no body. It must hide quotes in errors itself. */
  readonly streams?: true
  /** Fulfils with the JSON body of a 200. An `Encoded` in it keeps its text. Throw a `Refusal` for another status. */
  run(context: RouteContext, args: never): Promise<object | undefined>
}

export interface RouteContext {
  readonly backend: Backend
  readonly monitor: Pick<Monitor, 'overview' | 'history' | 'invalidate' | 'forget'>
  /**
   * The decoded `:name`, or `''` if the path has none. Below `/queues` it is the name in the store, such as `orders` or
   * `@topic/news/mail`, and never that of the records of a workflow or of schedules. The store may not have it.
   */
  readonly name: string
  readonly httpCall: HttpCall
  readonly readOnly: boolean
  /** No payload, header, cursor, progress, log or result may leave, and no search may read one. */
  readonly hidePayloads: boolean
  /** The streams of a workflow use one object, because its watchers share their reads. */
  readonly workflows: SharedByKey<Workflow>
  /** Aborts when the client goes away, or the dashboard closes. */
  readonly signal: AbortSignal
  /**
   * Opens the queue `name` or an `other`, whatever its codec. Rejects with status 404 if the store does not have it,
   * and creates none. Requests share the object, so do not close it.
   */
  queue(other?: string): Promise<Queue>
  /** Rejects with status 403 unless the client may also use this action, on the queue `name` or on an `other`. */
  authorize(action: DashboardAction, other?: string): Promise<void>
}
