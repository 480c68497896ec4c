/**
 * Groups, lists, runs and gives up the messages that wait for a retry.
 *
 * A change names each retry with its `dueAt`, and takes no cursor. A retry that fails again could come once more behind any cursor.
 */
import type { StoredMessage } from '../../../contract/driver.js'
import { InvalidOptionError } from '../../../contract/errors.js'
import { duration, name, type Rule } from '../../../contract/options.js'
import type { RetryEnd, SeenRetry } from '../../../contract/waiting-retries.js'
import { LetterGroups } from '../../../diagnosis/dead/groups.js'
import { fitsError } from '../../../diagnosis/matching.js'
import { endRetries } from '../../../queue/retries.js'
import { insideOf } from '../../queues.js'
import type { Message, RetryGroups, RetryList, RetryQuery } from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { MAX_STEP_LETTERS } from './dead-steps.js'
import { MAX_ROWS, shareScan } from './messages.js'
import { Scan } from './scan.js'
import { readsOf } from './shared-reads.js'
import { showListed, type View } from './show.js'

type StoredRetry = StoredMessage & SeenRetry

export const seenRetries: Rule = (value, field) => {
  if (!Array.isArray(value) || value.length > MAX_STEP_LETTERS)
    throw new InvalidOptionError(field, value, `an array of at most ${MAX_STEP_LETTERS} retries`)
  for (const [index, retry] of value.entries()) {
    name(retry?.id, `${field}[${index}].id`)
    duration(0)(retry.dueAt, `${field}[${index}].dueAt`)
  }
}

export function groupRetries(context: RouteContext): Promise<RetryGroups> {
  const read = async (scan: Scan, view: View): Promise<RetryGroups> => {
    const all = new LetterGroups<Message>()
    let after: string | undefined
    do {
      const { items, next } = await scan.read<StoredRetry>('retries', { after })
      for (const retry of items)
        all.add({ reason: retry.lastError ?? '', deadAt: retry.dueAt }, showListed(retry, view))
      after = next
    } while (after !== undefined && !scan.isSpent)
    const { groups: largest, ...rest } = all.largest(MAX_ROWS)
    const groups = largest.map(({ error, count, firstDeadAt, lastDeadAt, newest }) => {
      return { error, count, firstDueAt: firstDeadAt, lastDueAt: lastDeadAt, example: newest }
    })
    return { groups, ...rest, count: all.count, isCut: after !== undefined }
  }
  return shareScan(context, ['retry-groups'], read, () => ['delayed', 'failedTotal'])
}

export function listRetries(context: RouteContext, query: RetryQuery): Promise<RetryList> {
  const { error, dueUntil = Number.POSITIVE_INFINITY } = query
  const listing = [context.name, 'retries', error]
  return readsOf(context).admit(async () => {
    const scan = new Scan(insideOf(await context.queue()), context.signal, context.hidePayloads)
    const retries: SeenRetry[] = []
    let after = query.after === undefined ? undefined : decodeCursor<string>(listing, query.after)
    do {
      const { items, next } = await scan.read<StoredRetry>('retries', {
        after,
        limit: MAX_STEP_LETTERS - retries.length,
      })
      for (const { id, dueAt, lastError } of items)
        if (dueAt <= dueUntil && fitsError(lastError, { error })) retries.push({ id, dueAt })
      after = next
    } while (after !== undefined && retries.length < MAX_STEP_LETTERS && !scan.isSpent)
    return { retries, ...(after !== undefined && { after: encodeCursor(listing, after) }) }
  })
}

/** Returns the route that ends the waits of the given retries in this state. */
export function endingAs(end: RetryEnd) {
  return async (context: RouteContext, { retries }: Pick<RetryList, 'retries'>): Promise<{ count: number }> => {
    const seen = retries.map(({ id, dueAt }) => ({ id, dueAt }))
    return { count: await endRetries(insideOf(await context.queue()), seen, end) }
  }
}
