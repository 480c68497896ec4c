/**
 * Lets a run wait for its delay and for its turn. `../turns.ts` explains tickets and places, and `record.turn` has the state:
 *
 *     no ticket ──the run needs a place──▶ queued ──an offer──▶ has a place
 *         ▲                                  │                      │
 *         └───────the run ends, restarts or steps aside─────────────┘
 *
 * The run takes its place before the ack that lets it work, and frees the place after the ack that ends its work. So a crash
 * between the two never lets a run work without a place. `lending.ts` decides when a run steps aside.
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

/** A waiting run wakes so often. It then replaces a deleted ticket. */
export const RECHECK_MS = 3_600_000

export function wantsTicket(record: RunRecord | undefined, { ticket }: Offer): boolean {
  return record?.turn?.ticket === ticket && !record.end
}

/** Returns whether a run that has not begun may do so now. Otherwise makes it wait. */
export function mayBegin(activation: Activation): boolean {
  const { record, editor, host, now } = activation
  const delayMs = Math.max(0, (record.beginsAt ?? now) - now)
  const needsTurn = record.turn !== undefined || host.turns.isOn
  if (needsTurn ? record.turn?.hasPlace : delayMs === 0) return true
  if (needsTurn) queueUp(activation, delayMs)
  editor.waitToBegin(now + (delayMs || RECHECK_MS), delayMs > 0)
  return false
}

/** Returns whether the steps of these calls may begin now. Otherwise queues the run. */
export function mayBeginSteps(activation: Activation, calls: readonly Call[]): boolean {
  const { record, editor, host, now } = activation
  if (!record.turn || record.turn.hasPlace) return true
  if (!calls.some((call) => host.whenWaiting === 'keep' || hasEffects(call))) return true
  queueUp(activation, 0)
  editor.setTimer('replay', { at: now + RECHECK_MS, pauseMs: 0 })
  return false
}

/** Call it only for an offer of the run's present ticket. */
export async function onOffer(activation: Activation, { ticket, token }: Offer): Promise<void> {
  const { record, editor, host, context } = activation
  const isHeld = token !== undefined && (await host.turns.hold(ticket, token, context))
  if (record.turn?.hasPlace) return
  if (isHeld) editor.setTurn({ ticket, hasPlace: true })
  // The place is held, but a worker of version 0.4.0 has dropped its offer. The run needs a new ticket.
  else if (token === undefined) leavePlace(activation, record.turn?.isUnderWay)
  else return
  // The place may be the last one, so the parent now holds back the next child.
  wakeParent(activation)
  activation.mustReplay = true
  // The closures take their lane in this activation, so the worker knows its room before it makes the next offer.
  activation.closureMode = 'background'
}

/** Gives up the ticket of the run. The offer finds the ticket unwanted, and frees it. */
export function leavePlace(activation: Activation, stepsAside?: true): void {
  const { record, editor, host, run } = activation
  const ticket = record.turn?.ticket
  // The place may be that of the parent, which must choose the next holder first.
  const to = (stepsAside ? undefined : parentOf(host, record)?.run) ?? run
  if (ticket !== undefined) activation.carry({ queue: host.records.name, message: offerMessage(to, { ticket }) })
  if (record.turn || host.turns.isOn) editor.setTurn({ isUnderWay: stepsAside })
}

/**
 * Frees a ticket that its run does not want. The ticket of a child may carry the place of an ancestor, also when the child has ended
 * before its offer. So such a ticket goes up to the parent, which chooses the next holder first.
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

/** Whether a run has a place, or has stepped aside. */
export function isUnderWay({ turn }: RunRecord): boolean {
  return Boolean(turn?.hasPlace || turn?.isUnderWay)
}

/** The store keeps a ticket that exists, in its position. */
export function queueUp(activation: Activation, delayMs: number): void {
  const { record, editor, host, run } = activation
  if (record.turn?.ticket === undefined) editor.setTurn({ ...record.turn, ticket: newSecret() })
  const goesFirst = record.turn?.isUnderWay && (host.whenWaiting === 'keep' || host.resumesFirst)
  // A bound may have moved the begin.
  const readyAt = delayMs > 0 && record.beginsAt === record.runAt ? record.runAt : undefined
  const message = goesFirst ? passedPlaceMessage(run, record) : ticketMessage(run, record, delayMs, readyAt)
  activation.carry({ queue: host.turns.queue.name, message })
  if (delayMs === 0) wakeParent(activation)
}

/** Lets the parent look at the places of its children. The later children of a large map leave that to the reports of the first. */
export function wakeParent(activation: Activation): void {
  const { host, record } = activation
  const parent = record.turn && host.turns.hasPlaceLimit ? parentOf(host, record) : undefined
  if (parent && (hasBegun(record) || record.isWatched || parent.index < CHILDREN_WATCHED))
    activation.carry({ queue: host.records.name, message: childQueuedMessage(parent.run) })
}

/** The step of a parent that may lend its place to this run. */
function parentOf(host: Host, record: RunRecord): { readonly run: string; readonly index: number } | undefined {
  const step = record.parent === undefined || host.whenWaiting === 'free' ? undefined : partsOfStep(record.parent)
  return step && WORKFLOW + step.workflow === host.records.name ? step : undefined
}
