/**
 * Carries out a start with `ifExists: 'again'` whose id was taken. The start is a message, so the lock of the run orders it:
 *
 *   the run has not begun   it gets the new input and options, and keeps the values that it has received
 *   the run is open         the start waits as the message `NEXT`, and a later start replaces it
 *   the run has ended       it is deleted, and the new run takes its id
 */
import type { Delivery } from '../../contract/delivery.js'
import type { CarriedMessage } from '../../contract/driver.js'
import type { Activation } from '../activation/activation.js'
import { deleteRun } from '../activation/cleanup.js'
import type { Records } from '../records.js'
import { AGAIN, againMessage, hasBegun, messageForRun, NEXT, type RunRecord } from '../stored/record.js'
import { leavePlace, RECHECK_MS } from './places.js'

export function isStartAgain(id: string): boolean {
  return id.startsWith(AGAIN) || id.startsWith(NEXT)
}

export function onStartAgain(activation: Activation, delivery: Delivery<unknown>): void {
  const { record, editor } = activation
  const first = firstRecordIn(delivery)
  if (hasBegun(record)) {
    editor.setHasNext(true)
    // A worker of version 0.4.0 ends the run without a look at `hasNext`. So the message also comes by itself.
    carryNext(activation, first, RECHECK_MS)
  } else {
    leavePlace(activation)
    editor.replaceStart(first)
  }
}

/** Fulfils with the messages that replace an ended run. */
export async function replaceEndedRun(activation: Activation, delivery: Delivery<unknown>): Promise<CarriedMessage[]> {
  if (delivery.id.startsWith(AGAIN)) await dropNext(activation)
  return [...(await deleteRun(activation)), newRun(activation.host.records, delivery)]
}

export function newRun(records: Records, delivery: Delivery<unknown>): CarriedMessage {
  const { key: run = '' } = delivery
  return { queue: records.name, message: { ...messageForRun(run, run, firstRecordIn(delivery)), ifExists: 'replace' } }
}

/** Call it when the run has ended. */
export async function wakeNext(activation: Activation): Promise<void> {
  const [first] = await activation.read<RunRecord>([NEXT + activation.run])
  if (first) carryNext(activation, first, 0)
}

export async function dropNext({ record, editor, host, run, context }: Activation): Promise<void> {
  if (!record.hasNext) return
  await host.records.deleteAll([NEXT + run], context)
  editor.setHasNext(false)
}

function carryNext(activation: Activation, first: RunRecord, delayMs: number): void {
  const { host, run } = activation
  const message = { ...againMessage(run, first), id: NEXT + run, delayMs, ifExists: 'replace' as const }
  activation.carry({ queue: host.records.name, message })
}

/** The delay counts from the start, however long that has waited. */
function firstRecordIn({ payload, enqueuedAt, headers }: Delivery<unknown>): RunRecord {
  const { delayMs, ...first } = payload as RunRecord
  return {
    ...first,
    ...(delayMs && { beginsAt: enqueuedAt + delayMs }),
    ...(Object.keys(headers).length > 0 && { headers }),
  }
}
