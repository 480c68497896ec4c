/**
 * The checks that `copyStore` runs before it starts copying: the source must be idle, and the target must be a
 * different store without messages of its own. Each check throws an error that tells the user what to do.
 */
import type { Backend, ExportedMessage, ExportedQueue } from '../contract/driver/driver.ts'
import { ATTEMPTS, holdsRecords, isPlaceOfRun, TURNS, WORKFLOW } from '../contract/reserved/names.ts'
import { shellWord } from '../contract/text/safe-text.ts'
import { Comparison, describe, type OnPage } from './comparing.ts'
import { isMarked, isSameStore } from './mark.ts'
import type { Queues, Side } from './side.ts'

/**
 * In a workflow's queue, a running `run.do` step shows as a delayed message that is due soon. A delayed message that is
 * due this far in the future only stores data.
 */
const FAR_MS = 365 * 86_400_000
const USE_EMPTY_TARGET = 'Copy to an empty store'

export async function checkStores(source: Backend, target: Backend, queues: Queues): Promise<void> {
  if (!target.features.durable)
    throw new Error('the target is in memory, so the copy would be lost when this command exits. Name a file')
  if (await isMarked(source)) throw new Error('a copy to the source has not finished. Run that copy again first')
  if (queues.size === 0) throw new Error('the source has no queues. Check its URL')
  const apart = [...queues.keys()].find((name) => holdsRecords(name) && target.canReach?.(name, `${name}/`) === false)
  if (apart)
    throw new Error(`on a cluster, ${shellWord(apart)} needs a hash tag. Add ?hashTag=NAME to the target's URL`)
}

/**
 * Throws if the source and the target are the same store. The test writes to the target, so it is skipped when the
 * answer is clear: if they share no queue name, or if the target has the unfinished-copy marker, which the source is
 * known not to have.
 */
export async function checkSecondStore(source: Backend, target: Backend, shareNames: boolean): Promise<void> {
  if (shareNames && !(await isMarked(target)) && (await isSameStore(source, target)))
    throw new Error('the source and the target are the same store')
}

export async function checkSource(from: Side, { now, hasInbox }: ExportedQueue): Promise<void> {
  const queue = `the queue ${shellWord(from.name)} of the source`
  const refuseLive = (work: string, leases: readonly ExportedMessage[]): void => {
    const leftMs = Math.max(...leases.map(({ dueAt = 0 }) => dueAt - now))
    const advice = `Stop its workers. If they were killed, wait ${Math.ceil(leftMs / 1_000)} s for the end of the lease`
    if (leftMs > 0) throw new Error(`${queue} has ${work}. ${advice}`)
  }
  const isOfWorker = ({ dueAt = 0 }: ExportedMessage): boolean => !isPlaceOfRun(dueAt - now)
  for await (const claims of from.pages(['claimed']))
    refuseLive('a live claim', from.name.startsWith(TURNS) ? claims.filter(isOfWorker) : claims)
  for await (const delayed of from.pages(from.name.startsWith(WORKFLOW) ? ['delayed'] : [])) {
    const leases = delayed.filter(({ id }) => id.startsWith(ATTEMPTS))
    refuseLive('a step at work', leases)
    // Stop once the due times are too far ahead to belong to running steps. The remaining delayed messages store the
    // histories of all runs.
    if (delayed.some(({ dueAt = 0 }) => dueAt - now >= FAR_MS)) break
  }
  if (!hasInbox) return
  const advice = 'Run `npx millrace status` on the source once to apply them. Then copy again'
  throw new Error(`${queue} has committed enqueues or acks in its inbox that have not been applied yet. ${advice}`)
}

/**
 * Throws unless a queue of the target is unused. It may contain messages of the source, which an interrupted run of
 * this copy has stored.
 */
export async function checkTarget(from: Side, to: Side, present: ExportedQueue, onPage: OnPage): Promise<void> {
  const queue = `the queue ${shellWord(to.name)} of the target`
  // Copying again would restore the messages that workers have processed since the first copy, so they would run twice.
  if (present.handled > 0) throw new Error(`workers have handled messages in ${queue}. ${USE_EMPTY_TARGET}`)
  if (present.hasInbox) throw new Error(`${queue} has other messages. ${USE_EMPTY_TARGET}`)
  if (present.settings.ephemeral) throw new Error(`${queue} is ephemeral. ${USE_EMPTY_TARGET}`)
  const { difference } = await (await Comparison.of(from, to, onPage)).survey(to, from)
  if (difference) throw new Error(`${queue} has other messages: ${describe(difference, 'source')}. ${USE_EMPTY_TARGET}`)
}
