/**
 * Gets and frees a run's *place*, its concurrency slot under the workflow's limits, and makes a new run wait for its
 * start delay. The other files of this folder call it while a worker processes a message for the run.
 *
 * To get a place, the run enqueues a message (its *ticket*) in the queue that enforces the limits: see `../turns.ts`. A
 * worker claims the ticket, and sends the run an *offer* to take over that claim. The state is in `record.turn`:
 *
 *     no ticket ──the run needs a place──▶ queued ──an offer──▶ has a place
 *         ▲                                  │                      │
 *         └───────the run ends, restarts or steps aside─────────────┘
 *
 * The place is taken before the run is stored as working, and is freed only after the run is stored as no longer
 * working. So even after a crash between two such writes, a run never works without a place. `lending.ts` decides when
 * a run temporarily gives up its place.
 */
import type { CarriedMessage } from '../../contract/driver/driver.ts'
import { partsOfStep, WORKFLOW } from '../../contract/reserved/names.ts'
import { newSecret } from '../../contract/runtime/secret.ts'
import type { Activation } from '../activation/activation.ts'
import type { WorkerCallOptions } from '../records.ts'
import type { Call } from '../replay/calls.ts'
import type { Host } from '../stored/host.ts'
import { CHILDREN_WATCHED } from '../stored/limits.ts'
import { childQueuedMessage, hasBegun, type RunRecord } from '../stored/record.ts'
import { hasEffects } from '../stored/step.ts'
import { type Offer, offerMessage, passedPlaceMessage, ticketMessage } from '../turns.ts'

/**
 * How often a queued run wakes up by itself, in order to replace the message with which it waits for a concurrency slot
 * (its *ticket*), in case that message was deleted.
 */
export const RECHECK_MS = 3_600_000

export function wantsTicket(record: RunRecord | undefined, { ticket }: Offer): boolean {
  return record?.turn?.ticket === ticket && !record.end
}

/** Returns whether a run that has not begun may begin now. If not, queues the run or schedules the end of its delay. */
export function mayBegin(activation: Activation): boolean {
  const { record, editor, host, now } = activation
  const delayMs = Math.max(0, (record.beginsAt ?? now) - now)
  const needsTurn = record.turn !== undefined || host.turns.isOn
  if (needsTurn ? record.turn?.hasPlace : delayMs === 0) return true
  if (needsTurn) queueUp(activation, delayMs)
  editor.waitToBegin(now + (delayMs || RECHECK_MS), delayMs > 0)
  return false
}

/**
 * Returns whether the run may begin these steps now. If it first needs a concurrency slot, queues the run and returns
 * `false`.
 */
export function mayBeginSteps(activation: Activation, calls: readonly Call[]): boolean {
  const { record, editor, host, now } = activation
  if (!record.turn || record.turn.hasPlace) return true
  if (!calls.some((call) => host.whenWaiting === 'keep' || hasEffects(call))) return true
  queueUp(activation, 0)
  editor.setTimer('replay', { at: now + RECHECK_MS, pauseMs: 0 })
  return false
}

/**
 * Accepts an offered concurrency slot. Call it only if the offer names the run's current *ticket* (the message with
 * which it waits for a slot).
 */
export async function onOffer(activation: Activation, { ticket, token }: Offer): Promise<void> {
  const { record, editor, host, context } = activation
  const isHeld = token !== undefined && (await host.turns.hold(ticket, token, context))
  if (record.turn?.hasPlace) return
  if (isHeld) editor.setTurn({ ticket, hasPlace: true })
  // An offer without a claim token comes from `#checkPlaces` in `admission.ts`. It means that a slot is reserved for
  // this run, but a worker of version 0.4.0 dropped the message with the token. The run must free that slot, and queue
  // again.
  else if (token === undefined) leavePlace(activation, record.turn?.isUnderWay)
  else return
  // This run may have taken the last free slot, so the parent must check whether its own slot now blocks the next
  // child.
  wakeParent(activation)
  activation.mustReplay = true
  // Start the callbacks right after this ack, instead of at the run's next message. The worker then knows its remaining
  // capacity before it admits the next queued run.
  activation.closureMode = 'background'
}

/**
 * Gives up the run's concurrency slot, or its position in the line for one. Either is a message (the *ticket*), and an
 * ack cannot delete another message. So the ack enqueues an offer of that ticket. The handler of the offer sees that
 * the run no longer wants the ticket, and deletes it.
 */
export function leavePlace(activation: Activation, stepsAside?: true): void {
  const { record, editor, host, run } = activation
  const ticket = record.turn?.ticket
  // The slot may have been lent by the parent. So send the message that frees the slot to the parent, which chooses the
  // next holder before the slot is freed.
  const to = (stepsAside ? undefined : parentOf(host, record)?.run) ?? run
  if (ticket !== undefined) activation.carry({ queue: host.records.name, message: offerMessage(to, { ticket }) })
  if (record.turn || host.turns.isOn) editor.setTurn({ isUnderWay: stepsAside })
}

/**
 * Handles the offer of a concurrency slot that the run no longer wants, by freeing the slot. For a child run, an
 * ancestor may have lent that slot, even if the child ended before the offer arrived. So if the parent can lend its
 * slot (`parentOf`), the offer is passed up to the parent, which chooses the next holder before the slot is freed. That
 * is skipped if the child holds a slot, or has given one up only temporarily.
 */
export async function onUnwantedOffer(
  host: Host,
  record: RunRecord | undefined,
  { ticket }: Offer,
  context: WorkerCallOptions,
): Promise<CarriedMessage[]> {
  const parent = record && !isUnderWay(record) ? parentOf(host, record) : undefined
  if (parent) return [{ queue: host.records.name, message: offerMessage(parent.run, { ticket }) }]
  await host.turns.free(ticket, context)
  return []
}

/** Whether a run holds a concurrency slot, or has given it up only temporarily. */
export function isUnderWay({ turn }: RunRecord): boolean {
  return Boolean(turn?.hasPlace || turn?.isUnderWay)
}

/**
 * Puts the run in line for a concurrency slot, by enqueuing its *ticket* message. If the ticket already exists, it
 * keeps its position.
 */
export function queueUp(activation: Activation, delayMs: number): void {
  const { record, editor, host, run } = activation
  if (record.turn?.ticket === undefined) editor.setTurn({ ...record.turn, ticket: newSecret() })
  const goesFirst = record.turn?.isUnderWay && (host.whenWaiting === 'keep' || host.resumesFirst)
  // Use `runAt` only if it is still the start time. `maxDelayMs` may have made the start earlier.
  const readyAt = delayMs > 0 && record.beginsAt === record.runAt ? record.runAt : undefined
  const message = goesFirst ? passedPlaceMessage(run, record) : ticketMessage(run, record, delayMs, readyAt)
  activation.carry({ queue: host.turns.queue.name, message })
  if (delayMs === 0) wakeParent(activation)
}

/**
 * Wakes the parent, so that it checks whether a child needs its slot. The later children of a large map skip this,
 * because the results of earlier children wake the parent anyway. A child that has begun or has `isWatched` does not
 * skip it.
 */
export function wakeParent(activation: Activation): void {
  const { host, record } = activation
  const parent = record.turn && host.turns.hasPlaceLimit ? parentOf(host, record) : undefined
  if (parent && (hasBegun(record) || record.isWatched || parent.index < CHILDREN_WATCHED))
    activation.carry({ queue: host.records.name, message: childQueuedMessage(parent.run) })
}

/**
 * Returns the parent's step if the parent can lend its slot to this run. That requires the same workflow, and
 * `whenWaiting: 'keep'`.
 */
function parentOf(host: Host, record: RunRecord): { readonly run: string; readonly index: number } | undefined {
  const step = record.parent === undefined || host.whenWaiting === 'free' ? undefined : partsOfStep(record.parent)
  return step && WORKFLOW + step.workflow === host.records.name ? step : undefined
}
