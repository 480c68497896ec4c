/**
 * `dashboard()`: serves all queues of a store over HTTP, with management routes, Prometheus metrics and the web UI. The
 * files of this folder:
 *
 *   options.ts       the public option types
 *   dashboard.ts     validates the options, and returns the `fetch` and `listener` handlers
 *   dispatcher.ts    applies the security checks and `authorize`, and calls the route
 *   mount-path.ts    finds a request's path relative to the dashboard's mount point
 *   guards.ts        blocks requests from other websites
 *   store-queues.ts  opens and caches the queues that requests name
 *   route.ts         the type of a route
 *   answers.ts       the request and response types
 *   routes/          the routes that inspect and manage queues
 *   monitor/         polls the store for the overview and the metrics
 *   page-files.ts    the static files of the web UI
 *   documents.ts     adds gzip and an ETag to a response
 */

import { boolean, callable, checkOptions, type Rules, record } from '../../contract/validation/check-options.ts'
import * as rules from '../../contract/validation/known-options.ts'
import { LIMIT_RULES } from '../gateway.ts'
import { FetchTransport } from '../transport/fetch.ts'
import { listenerOf } from '../transport/node.ts'
import { Dispatcher } from './dispatcher.ts'
import { hostsRule } from './guards.ts'
import { basePathRule } from './mount-path.ts'
import type { Dashboard, DashboardOptions } from './options.ts'

const RULES = {
  backend: rules.backend,
  authorize: callable,
  basePath: basePathRule,
  readOnly: boolean,
  hidePayloads: boolean,
  allowHosts: hostsRule,
  middleware: rules.middleware,
  ...LIMIT_RULES,
} satisfies Rules<DashboardOptions>

/**
 * Creates the request handlers that show and manage all queues of a store: the dashboard, `/metrics`, and the HTTP API.
 * It does no I/O before the first request that `authorize` allows.
 *
 * Throws `InvalidOptionError` for a bad option. `push`, `receive` and `stream` create a queue that the store does not
 * have, and so does `requeue-dead` with `from` and `create`. No other route does. The queues that hold workflows and
 * schedules get status 403.
 *
 * The dashboard reads the store only while a browser tab or a scrape requests data, and all of them share the reads:
 * the counters of each queue every 2 s, and its details every 10 to 30 s, or more often while the queue's page is
 * open. The data of the charts lives in this process, and covers one hour. So a chart has a gap for each period without
 * such requests.
 *
 * The dashboard has a strict Content-Security-Policy, so no other page can show it in a frame.
 *
 * @example
 * ```ts
 * const ops = dashboard({ backend, authorize: ({ request, changes }) => isStaff(request) && (!changes || isAdmin(request)) })
 * app.use('/ops', ops.listener) // Express
 * app.all('/ops/*', mount(ops.fetch)) // Hono, with mount from hono/mount
 * ```
 */
export function dashboard(options: DashboardOptions): Dashboard {
  record(options, 'dashboard')
  const checked = checkOptions(options, 'dashboard', RULES)
  for (const required of ['backend', 'authorize'] as const) RULES[required](options[required], `dashboard.${required}`)
  const dispatcher = new Dispatcher({ ...checked })
  const close = () => dispatcher.close()
  const listener = listenerOf((request, transport) =>
    dispatcher.answer(request, transport, transport.request.originalUrl),
  )
  return {
    async fetch(request, environment) {
      const transport = new FetchTransport(request)
      // On Node, Hono passes the original `IncomingMessage`, whose URL still includes the mount path.
      const original = (environment as { incoming?: { url?: string } } | undefined)?.incoming?.url
      void dispatcher.answer(request, transport, original)
      return transport.response
    },
    listener: listener as Dashboard['listener'],
    close,
    [Symbol.asyncDispose]: close,
  }
}
