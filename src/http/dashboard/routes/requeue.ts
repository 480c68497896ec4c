/**
 * The routes `count-dead`, `requeue-dead` and `purge-dead`. With `from` they work on the letters that have moved to another
 * queue, and with `payload` they repair one letter. `dead-steps.ts` does the rest.
 */
import { Encoded, textOf } from '../../../contract/codec.js'
import { describeValue } from '../../../contract/errors.js'
import { withoutQuotes } from '../../../contract/hidden-quotes.js'
import { LETTER_STATES } from '../../../diagnosis/dead/routed.js'
import { fitsError } from '../../../diagnosis/matching.js'
import type { OpenQueue } from '../../../engine/store/open-queue.js'
import { changeLetters } from '../../../queue/dead-scan.js'
import { encodePayload, repairOwn } from '../../../queue/repair.js'
import { type RoutedLetter, routedLetterOf } from '../../../queue/routed-letters.js'
import { SendBack } from '../../../queue/send-back.js'
import { Scan, type Stored } from '../../../steering/scan.js'
import { type Position, startOf, Walk } from '../../../steering/walk.js'
import { Refusal } from '../../errors.js'
import { insideOf } from '../../queues.js'
import type { DeadRequeue, DeadStep, RoutedSelection } from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { MAX_STEP_LETTERS, takeStep } from './dead-steps.js'
import { readsOf } from './shared-reads.js'

/** The work of one step on the letters of the queue `holder`. */
interface Job {
  readonly verb: 'count' | 'requeue' | 'purge'
  readonly holder: OpenQueue<unknown>
  take(letters: readonly RoutedLetter[]): unknown
  hasChanged(): boolean
}

export async function countDead(context: RouteContext, selection: RoutedSelection): Promise<DeadStep> {
  const { from } = selection
  if (from === undefined) return takeStep(context, selection)
  await context.authorize('count-dead', from)
  let [count, lastDeadAt] = [0, 0]
  const take = (letters: readonly RoutedLetter[]): void => {
    count += letters.filter(({ origin }) => origin.part === undefined).length
    lastDeadAt = Math.max(lastDeadAt, ...letters.map(({ enqueuedAt }) => enqueuedAt))
  }
  const holder = insideOf(await context.queue(from))
  const rest = await stepThrough(context, selection, { verb: 'count', holder, take, hasChanged: () => false })
  return { count, ...(count > 0 && { lastDeadAt }), ...rest }
}

export async function purgeDead(context: RouteContext, selection: RoutedSelection): Promise<DeadStep> {
  const { from } = selection
  if (from === undefined) return takeStep(context, selection, 'purgeDead')
  await context.authorize('purge-dead', from)
  const holder = insideOf(await context.queue(from))
  let count = 0
  const take = async (letters: readonly RoutedLetter[]): Promise<void> => {
    const purged = await Promise.all(letters.map((letter) => purgeLetter(holder, letter)))
    count += purged.filter(Boolean).length
  }
  const job = { verb: 'purge', holder, take, hasChanged: () => count > 0 } as const
  const rest = await changeHeld(context, selection, job)
  return { count, ...rest }
}

/** Leaves a row, as the count does, and a letter on which a handler works. */
async function purgeLetter(holder: OpenQueue<unknown>, letter: RoutedLetter): Promise<boolean> {
  const { id, origin } = letter
  if (origin.part !== undefined || letter.state === 'claimed') return false
  if (letter.state === 'dead') return (await changeLetters(holder, 'purgeDead', [id], letter.deadAt)) > 0
  return (await holder.calls.change((driver, token) => driver.cancel(id, token))) === 'cancelled'
}

export async function requeueDead(context: RouteContext, given: DeadRequeue): Promise<DeadStep> {
  // Many clients write `null` for a field that they leave out.
  const isNull = !given.hasPayload && given.payload instanceof Encoded && textOf(given.payload.bytes) === 'null'
  const request = isNull ? { ...given, payload: undefined } : given
  const { from, payload, ids: [id = ''] = [] } = request
  if (from === undefined && payload === undefined) return takeStep(context, request, 'requeueDead')
  // The queue gets a payload from outside, because any producer of `from` can write the headers of a letter.
  await context.authorize('push')
  if (from !== undefined) return sendBack(context, request, from)
  const bytes = await encodeRepair(context, request)
  return { count: Number(await repairOwn(insideOf(await context.queue()), id, bytes, request.diedUntil)), isDone: true }
}

async function sendBack(context: RouteContext, request: DeadRequeue, from: string): Promise<DeadStep> {
  await context.authorize('requeue-dead', from)
  const bytes = request.payload === undefined ? undefined : await encodeRepair(context, request)
  const holder = insideOf(await context.queue(from))
  const back = new SendBack(insideOf(await context.queue()), holder)
  const take = (letters: readonly RoutedLetter[]) => back.send(letters, bytes)
  const job = { verb: 'requeue', holder, take, hasChanged: () => back.report.requeued > 0 } as const
  const rest = await changeHeld(context, request, job)
  return {
    count: back.report.requeued,
    left: back.report.left,
    ...(back.warning && { warning: back.warning }),
    ...rest,
  }
}

function changeHeld(
  context: RouteContext,
  selection: RoutedSelection,
  job: Job,
): Promise<Pick<DeadStep, 'after' | 'isDone'>> {
  return stepThrough(context, { limit: MAX_STEP_LETTERS, ...selection }, job).finally(() => {
    readsOf(context).invalidate(job.holder.name)
    context.monitor.invalidate(job.holder.name)
  })
}

async function encodeRepair(context: RouteContext, { ids, payload }: DeadRequeue): Promise<Uint8Array> {
  if (context.hidePayloads) throw new Refusal('FORBIDDEN', 'this server hides payloads, so it cannot change one')
  if (ids?.length !== 1) throw new Refusal('INVALID_OPTION', 'payload needs ids with exactly one id')
  const home = insideOf(await context.queue())
  if (home.codec?.name === 'json') return encodePayload(home, payload)
  const cause = `this server writes only JSON, but the queue has the codec ${describeValue(home.codec?.name)}`
  throw new Refusal('PAYLOAD', `${cause}. Call deadLetters.requeue() in a program with that codec`)
}

/** Gives the job the next selected letters. Fulfils with the place where the next step goes on. */
async function stepThrough(
  context: RouteContext,
  selection: RoutedSelection,
  { verb, holder, take, hasChanged }: Job,
): Promise<Pick<DeadStep, 'after' | 'isDone'>> {
  const { ids, error, text, after, limit = Number.POSITIVE_INFINITY } = selection
  const home = (await context.queue()).name
  const listing = [home, holder.name, verb, ids, error, text]
  // A store in memory stamps its messages by the queue's clock, and the other stores by the wall clock.
  const now = Math.max(holder.clock.now(), Date.now())
  // A letter that fails again comes back later, so a series that ends at its own start cannot go on for ever.
  const [start, beganAt] =
    after === undefined ? [startOf(LETTER_STATES), now] : decodeCursor<[Position, number]>(listing, after)
  const { diedUntil = verb === 'count' || ids ? Number.POSITIVE_INFINITY : beganAt } = selection
  const isSelected = ({ id, origin, enqueuedAt }: RoutedLetter): boolean =>
    origin.queue === home &&
    enqueuedAt <= diedUntil &&
    (!ids || ids.includes(id) || ids.includes(origin.id)) &&
    fitsError(context.hidePayloads ? withoutQuotes(origin.reason) : origin.reason, selection)
  const fits = (stored: Stored) => lettersOf([stored]).some(isSelected)

  const named = ids?.length === 1 && (await holder.request((driver) => driver.inspect(ids[0] as string)))
  if (named && fits(named)) {
    await take(lettersOf([named]))
    return { isDone: true }
  }
  // This scan hides nothing, because the letters must return with their true headers.
  const walk = new Walk(new Scan(holder, context.signal), { limit, fits, take: (all) => take(lettersOf(all)) }, start)
  try {
    await readsOf(context).admit(() => walk.run())
  } catch (failure) {
    // The client must learn of the letters that have moved. Its next step meets the error again.
    if (!hasChanged() || context.signal.aborted) throw failure
  }
  return { ...(!walk.isDone && { after: encodeCursor(listing, [walk.position, beganAt]) }), isDone: walk.isDone }
}

function lettersOf(messages: readonly Stored[]): RoutedLetter[] {
  return messages.flatMap((stored) => {
    if ('endedAt' in stored) return []
    return routedLetterOf('deadAt' in stored ? { ...stored, state: 'dead' } : stored) ?? []
  })
}
