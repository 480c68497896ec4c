/**
 * Lets a run wait for its delay and for its turn. `../turns.ts` explains tickets and places, and `record.turn` has the state:
 *
 *     no ticket ──the run needs a place──▶ queued ──an offer──▶ has a place
 *         ▲                                  │                      │
 *         └───────the run ends, restarts or steps aside─────────────┘
 *
 * The run takes its place before the ack that lets it work, and frees the place after the ack that ends its work. So a crash
 * between the two never lets a run work without a place.
 */
import { newSecret } from '../../contract/secret.js'
import type { Activation } from '../activation/activation.js'
import type { Call } from '../replay/calls.js'
import type { RunRecord } from '../stored/record.js'
import { hasEffects } from '../stored/step.js'
import { type Offer, offerMessage, ticketMessage } from '../turns.js'
import { waitsForOwnPlace } from './deadlock.js'

/** A waiting run wakes so often. It then replaces a deleted ticket, and a worker of version 0.4.0 lets it go on. */
export const RECHECK_MS = 3_600_000
/** When a run with a place first looks whether its children wait for that place. */
const FIRST_CHECK_MS = 1_000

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
  activation.mustReplay = true
  // The closures take their lane in this activation, so the worker knows its room before it makes the next offer.
  activation.closureMode = 'background'
}

/** Gives up the ticket of the run. The offer finds the ticket unwanted, and frees it. */
export function leavePlace(activation: Activation, isUnderWay?: true): void {
  const { record, editor, host, run } = activation
  const ticket = record.turn?.ticket
  if (ticket !== undefined) activation.carry({ queue: host.records.name, message: offerMessage(run, { ticket }) })
  if (record.turn || host.turns.isOn) editor.setTurn({ isUnderWay })
}

/** Frees the place of a run that only waits: with `whenWaiting: 'free'`, or if a child run needs the place. */
export async function stepAsideIfIdle(activation: Activation, wasCheckDue: boolean): Promise<void> {
  const { record, host, openSteps, sentTo } = activation
  if (!record.turn?.hasPlace) return
  const children = openSteps.filter(({ kind }) => kind === 'workflow')
  if (children.some(({ queue }) => sentTo.has(queue)) && Number(record.timers.check?.pauseMs) > FIRST_CHECK_MS)
    activation.setTimer('check', FIRST_CHECK_MS)
  const isBusy = record.timers.replay || openSteps.some(({ kind }) => kind === 'do' || kind === 'queue')
  if (isBusy || openSteps.length === 0) return
  const isNeeded = host.whenWaiting === 'free' || children.some(({ queue }) => queue === host.records.name)
  if (isNeeded || (wasCheckDue && (await waitsForOwnPlace(activation)))) leavePlace(activation, true)
}

/** The store keeps a ticket that exists, in its position. */
function queueUp(activation: Activation, delayMs: number): void {
  const { record, editor, host, run } = activation
  if (record.turn?.ticket === undefined) editor.setTurn({ ...record.turn, ticket: newSecret() })
  activation.carry({ queue: host.turns.queue.name, message: ticketMessage(run, record, delayMs) })
}
