/**
 * The routes `count-dead`, `requeue-dead` and `purge-dead`. This file handles two special cases: requests with `from`,
 * for dead letters that `deadLetter({ to })` has moved to another queue, and requests with `payload`, which replace one
 * dead letter's payload. `dead-steps.ts` handles all other requests.
 */
import { Encoded, textOf } from '../../../contract/codecs/codec.ts'
import { describeValue } from '../../../contract/errors/errors.ts'
import { exists } from '../../../diagnosis/open.ts'
import { codecOf } from '../../../engine/letters/letter-format.ts'
import { encodePayload, repairOwn } from '../../../queue/repair.ts'
import type { RoutedLetter } from '../../../queue/routed-letters.ts'
import { SendBack } from '../../../queue/send-back.ts'
import {
  purgeLetter,
  type RoutedJob,
  type RoutedPosition,
  remakeHome,
  stepThroughRouted,
} from '../../../steering/routed-letters.ts'
import { Refusal } from '../../errors.ts'
import { insideOf } from '../../queues.ts'
import type { DeadRequeue, DeadStep, RoutedSelection } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { decodeCursor, encodeCursor } from './cursor.ts'
import { MAX_STEP_LETTERS, takeStep } from './dead-steps.ts'
import { readsOf } from './shared-reads.ts'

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
  const isHomeGone = rest.isDone && !(await exists(context.backend, context.name))
  return { count, ...(count > 0 && { lastDeadAt }), ...(isHomeGone && { isHomeGone }), ...rest }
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

export async function requeueDead(context: RouteContext, given: DeadRequeue): Promise<DeadStep> {
  // Treat `payload: null` as absent unless `hasPayload` is set, because many clients serialise an omitted field as
  // `null`.
  const isNull = !given.hasPayload && given.payload instanceof Encoded && textOf(given.payload.bytes) === 'null'
  const request = isNull ? { ...given, payload: undefined } : given
  const { from, payload, ids: [id = ''] = [] } = request
  if (from === undefined && payload === undefined) return takeStep(context, request, 'requeueDead')
  // Require the `push` permission, because this can put arbitrary data into the original queue. Any producer of the
  // queue `from` can enqueue a message with headers that make it look like a dead letter of that original queue.
  await context.authorize('push')
  if (from !== undefined) return sendBack(context, request, from)
  const bytes = await encodeRepair(context, request)
  return { count: Number(await repairOwn(insideOf(await context.queue()), id, bytes, request.diedUntil)), isDone: true }
}

async function sendBack(context: RouteContext, request: DeadRequeue, from: string): Promise<DeadStep> {
  await context.authorize('requeue-dead', from)
  const holder = insideOf(await context.queue(from))
  if (request.create) {
    await remakeHome(context.backend, context.name, codecOf(holder).name)
    context.monitor.forget(context.name)
  }
  const bytes = request.payload === undefined ? undefined : await encodeRepair(context, request)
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
  job: RoutedJob,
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

/** Passes the next batch of selected dead letters to the job. Resolves to the page token for the next request. */
async function stepThrough(
  context: RouteContext,
  selection: RoutedSelection,
  job: RoutedJob,
): Promise<Pick<DeadStep, 'after' | 'isDone'>> {
  const { ids, error, text, after } = selection
  // Use only the original queue's name, and do not open it, because it may have been removed.
  const { name: home, signal, hidePayloads } = context
  const listing = [home, job.holder.name, job.verb, ids, error, text]
  const from = after === undefined ? undefined : decodeCursor<RoutedPosition>(listing, after)
  const next = await readsOf(context).admit(() =>
    stepThroughRouted(job, { home, selection, from, signal, hidePayloads }),
  )
  return { ...(next && { after: encodeCursor(listing, next) }), isDone: !next }
}
