/**
 * Lists the keys of a queue or a workflow that have limits of their own.
 */
import { TURNS } from '../../../contract/reserved/names.js'
import { onDriver } from '../../../diagnosis/open.js'
import type { KeyLimitsPage } from '../answers.js'
import type { RouteContext } from '../route.js'
import { MAX_ROWS } from './messages.js'

interface Query {
  readonly key?: string
  readonly after?: string
  readonly limit?: number
}

export async function keyLimitsOfQueue(context: RouteContext, query: Query): Promise<KeyLimitsPage> {
  return readPage(context, (await context.queue()).name, query)
}

export function keyLimitsOfWorkflow(context: RouteContext, query: Query): Promise<KeyLimitsPage> {
  return readPage(context, TURNS + context.name, query)
}

function readPage(
  { backend }: RouteContext,
  queue: string,
  { key, after, limit = MAX_ROWS }: Query,
): Promise<KeyLimitsPage> {
  return onDriver(backend, queue, async (driver) => {
    if (key === undefined) return driver.listKeyLimits({ limit, ...(after && { after }) })
    const limits = await driver.keyLimits(key)
    return { items: limits ? [{ key, limits }] : [] }
  })
}
