/**
 * The routes for messages that are waiting for a retry. They list these messages, group them by error, retry them now,
 * or give them up as dead letters.
 *
 * To change messages, the client names each one with its `dueAt`, instead of letting the server page through the queue.
 * A message that is retried and fails again gets a later due time, so paging could meet it again, and change it twice.
 */

import type { RetryEnd } from '../../../contract/driver/waiting-retries.ts'
import { InvalidOptionError } from '../../../contract/errors/errors.ts'
import { duration, integer, name, type Rule } from '../../../contract/validation/check-options.ts'
import { readLetterLimit } from '../../../steering/confirmed-retries.ts'
import { chooseRetries, countRunning, endChosenRetries } from '../../../steering/retries.ts'
import type { Scan } from '../../../steering/scan.ts'
import type { EndedRetries, ListedRetries, RetryGroups, RetryList, RetryQuery } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { decodeCursor, encodeCursor } from './cursor.ts'
import { MAX_STEP_LETTERS } from './dead-steps.ts'
import { ALL_GROUPS, MAX_ROWS, scanOf, shareScan } from './messages.ts'
import { readsOf } from './shared-reads.ts'
import { showListed, type View } from './show.ts'

export const seenRetries: Rule = (value, field) => {
  if (!Array.isArray(value) || value.length > MAX_STEP_LETTERS)
    throw new InvalidOptionError(field, value, `an array of at most ${MAX_STEP_LETTERS} retries`)
  for (const [index, retry] of value.entries()) {
    name(retry?.id, `${field}[${index}].id`)
    duration(0)(retry.dueAt, `${field}[${index}].dueAt`)
    if (retry.attempt !== undefined) integer(2)(retry.attempt, `${field}[${index}].attempt`)
  }
}

export function groupRetries(context: RouteContext): Promise<RetryGroups> {
  const read = async (scan: Scan, view: View): Promise<RetryGroups> => {
    const { endedRetriesTotal = 0 } = await scan.stats()
    const { groups: all, next } = await chooseRetries(scan, {}, { grouping: ALL_GROUPS })
    const { groups: largest, ...rest } = all.largest(MAX_ROWS)
    const groups = await Array.fromAsync(largest, async ({ error, count, firstAt, lastAt, sample }) => {
      const example = showListed(await scan.withPayload(sample), view)
      return { error, count, firstDueAt: firstAt, lastDueAt: lastAt, example }
    })
    return { groups, ...rest, count: all.count, isCut: next !== undefined, endedRetriesTotal }
  }
  return shareScan(context, ['retry-groups'], read, () => ['delayed', 'ready', 'failedTotal', 'endedRetriesTotal'])
}

export function listRetries(context: RouteContext, query: RetryQuery): Promise<RetryList> {
  return readsOf(context).admit(async () => {
    const scan = await scanOf(context)
    const letterLimit = query.after === undefined && (await readLetterLimit(scan.open))
    const running = query.after === undefined && (await countRunning(scan, { error: query.error }))
    const step = { ...(await listStep(scan, query)), ...(letterLimit && { letterLimit }), ...(running && { running }) }
    // Compare the counter after the scan, so that no listed retry can result from another operator's concurrent action.
    const seen = query.endedRetriesTotal
    if (seen === undefined || seen === ((await scan.stats()).endedRetriesTotal ?? 0)) return step
    readsOf(context).invalidate(context.name)
    context.monitor.invalidate(context.name)
    return { retries: [], isOutdated: true }
  })
}

async function listStep(scan: Scan, { error, after: cursor }: RetryQuery): Promise<RetryList> {
  const listing = [scan.open.name, 'retries', error]
  const after = cursor === undefined ? undefined : decodeCursor<string>(listing, cursor)
  const { retries, others, next } = await chooseRetries(scan, { error }, { after, limit: MAX_STEP_LETTERS })
  return { retries, ...(others > 0 && { others }), ...(next !== undefined && { after: encodeCursor(listing, next) }) }
}

/**
 * Returns the handler of the route that ends the wait of the listed messages. Depending on `end`, they are retried now,
 * or become dead letters.
 */
export function endingAs(end: RetryEnd) {
  return async (context: RouteContext, { retries, error, endedRetriesTotal }: ListedRetries): Promise<EndedRetries> =>
    endChosenRetries(await scanOf(context), { retries, choice: { error }, endedRetriesTotal }, end)
}
