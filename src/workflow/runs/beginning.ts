/**
 * Takes a run from its first record to its begin. In between it may wait for its delay and its turn: see `places.ts`.
 */
import type { Delivery } from '../../contract/api/delivery.ts'
import type { Claim } from '../../contract/driver/driver.ts'
import type { Activation } from '../activation/activation.ts'
import { markEndOfWait } from '../steps/waits.ts'
import type { Host } from '../stored/host.ts'
import { isQueued, openMarker, type RunRecord } from '../stored/record.ts'
import { isStartAgain } from './again.ts'
import { setInput } from './ending.ts'

/** Adds what only the message of a first record knows: its headers, and the end and the bound of its delay. */
export async function completeFirstRecord(
  { records }: Host,
  record: RunRecord,
  claim: Claim,
  signal: AbortSignal,
): Promise<RunRecord> {
  const { id, key: run = '' } = claim
  if (id !== run && !isQueued(record)) return record
  const stored = id === run ? undefined : await records.queue.request((driver) => driver.inspect(run), { signal })
  const { headers, enqueuedAt } = (id === run ? claim : stored) ?? {}
  const { maxDelayMs } = record
  return {
    ...record,
    ...(headers && { headers }),
    ...(stored?.state === 'delayed' && { beginsAt: stored.dueAt }),
    ...(maxDelayMs !== undefined && enqueuedAt !== undefined && { latestBeginAt: enqueuedAt + maxDelayMs }),
  }
}

/** The first activation. It begins a run that has nothing to wait for. */
export function takeIn(activation: Activation, { id, enqueuedAt }: Delivery<unknown>): void {
  const { record, editor, host, run, now } = activation
  const startedAt = id === run ? enqueuedAt : now
  if (isQueued(record) || host.turns.isOn || isStartAgain(id)) editor.holdBack(startedAt)
  else beginRun(activation, startedAt)
  activation.carry(openMarker(host.records, run))
}

export function beginRun(activation: Activation, startedAt: number): void {
  const { record } = activation
  activation.editor.begin(startedAt)
  setInput(activation, { result: record.input, isEncoded: record.isInputEncoded })
}

export function beginHistory(activation: Activation): void {
  const { editor, run } = activation
  editor.beginHistory()
  for (const value of editor.takeInherited()) activation.append({ ...value, type: 'received' })
  for (const event of editor.takeOldPast(run)) {
    activation.append(event)
    if (event.type === 'ended') markEndOfWait(activation, event.step)
  }
}
