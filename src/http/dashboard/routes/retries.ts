/**
 * Groups, lists, runs and gives up the messages that wait for a retry.
 *
 * A change names each retry with its `dueAt`, and takes no cursor. A retry that fails again could come once more behind any cursor.
 */
import type { StoredMessage } from '../../../contract/driver.js'
import { InvalidOptionError } from '../../../contract/errors.js'
import { withoutQuotes } from '../../../contract/hidden-quotes.js'
import { duration, integer, name, type Rule } from '../../../contract/options.js'
import type { RetryEnd, SeenRetry } from '../../../contract/waiting-retries.js'
import { LetterGroups } from '../../../diagnosis/dead/groups.js'
import { fitsError } from '../../../diagnosis/matching.js'
import { seenOf } from '../../../queue/retries.js'
import { endConfirmed, readLetterLimit } from '../../../steering/confirmed-retries.js'
import { Scan } from '../../../steering/scan.js'
import { insideOf } from '../../queues.js'
import type { EndedRetries, ListedRetries, Message, RetryGroups, RetryList, RetryQuery } from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { MAX_STEP_LETTERS } from './dead-steps.js'
import { MAX_ROWS, shareScan, statsOf } from './messages.js'
import { readsOf } from './shared-reads.js'
import { lastErrorOf, showListed, type View } from './show.js'

type StoredRetry = StoredMessage & SeenRetry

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
    const { endedRetriesTotal = 0 } = await statsOf(scan)
    const all = new LetterGroups<Message>()
    // A retry that fails again during the scan comes a second time.
    const ids = new Set<string>()
    let after: string | undefined
    do {
      const { items, next } = await scan.read<StoredRetry>('retries', { after })
      for (const retry of items)
        if (!ids.has(retry.id) && ids.add(retry.id))
          all.add({ reason: lastErrorOf(retry) ?? '', deadAt: retry.dueAt }, showListed(retry, view))
      after = next
    } while (after !== undefined && !scan.isSpent)
    const { groups: largest, ...rest } = all.largest(MAX_ROWS)
    const groups = largest.map(({ error, count, firstDeadAt, lastDeadAt, newest }) => {
      return { error, count, firstDueAt: firstDeadAt, lastDueAt: lastDeadAt, example: newest }
    })
    return { groups, ...rest, count: all.count, isCut: after !== undefined, endedRetriesTotal }
  }
  return shareScan(context, ['retry-groups'], read, () => ['delayed', 'ready', 'failedTotal', 'endedRetriesTotal'])
}

export function listRetries(context: RouteContext, query: RetryQuery): Promise<RetryList> {
  return readsOf(context).admit(async () => {
    const scan = new Scan(insideOf(await context.queue()), context.signal, context.hidePayloads)
    const letterLimit = query.after === undefined && (await readLetterLimit(scan.open))
    const step = { ...(await listStep(scan, query)), ...(letterLimit && { letterLimit }) }
    // The count comes after the scan, so that no listed retry can stem from a colleague's click.
    const seen = query.endedRetriesTotal
    if (seen === undefined || seen === ((await statsOf(scan)).endedRetriesTotal ?? 0)) return step
    readsOf(context).invalidate(context.name)
    context.monitor.invalidate(context.name)
    return { retries: [], isOutdated: true }
  })
}

async function listStep(scan: Scan, { error, after: cursor }: RetryQuery): Promise<RetryList> {
  const listing = [scan.open.name, 'retries', error]
  const retries: Required<SeenRetry>[] = []
  let after = cursor === undefined ? undefined : decodeCursor<string>(listing, cursor)
  do {
    const limit = MAX_STEP_LETTERS - retries.length
    const { items, next } = await scan.read<StoredRetry>('retries', { after, limit, withoutPayloads: true })
    for (const retry of items) if (fitsError(lastErrorOf(retry), { error })) retries.push(seenOf(retry))
    after = next
  } while (after !== undefined && retries.length < MAX_STEP_LETTERS && !scan.isSpent)
  const others = scan.messages - retries.length
  return { retries, ...(others > 0 && { others }), ...(after !== undefined && { after: encodeCursor(listing, after) }) }
}

/** Returns the route that ends the waits of the given retries in this state. */
export function endingAs(end: RetryEnd) {
  return async (context: RouteContext, { retries, error, endedRetriesTotal }: ListedRetries): Promise<EndedRetries> => {
    const queue = insideOf(await context.queue())
    const fits = (retry: StoredMessage): boolean =>
      fitsError(lastErrorOf(context.hidePayloads ? withoutQuotes(retry) : retry), { error })
    const limit = end === 'dead' ? await readLetterLimit(queue) : undefined
    const count = await endConfirmed(queue, { retries, fits, endedRetriesTotal }, end)
    const deleted = limit && count > 0 ? limit.dead + count - limit.maxDead : 0
    return { count, ...(deleted > 0 && { deleted }) }
  }
}
