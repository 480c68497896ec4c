/**
 * Takes a run from its first record to its begin. In between it may wait for its delay and its turn: see `places.ts`.
 */
import type { Delivery } from '../../contract/delivery.js'
import type { Activation } from '../activation/activation.js'
import { markEndOfWait } from '../steps/waits.js'
import { isQueued, openMarker } from '../stored/record.js'
import { isStartAgain } from './again.js'
import { setInput } from './ending.js'

/** The first activation. It begins a run that has nothing to wait for. */
export async function takeIn(activation: Activation, { id, enqueuedAt }: Delivery<unknown>): Promise<void> {
  const { record, editor, host, run, now, context } = activation
  const { signal } = context
  activation.carry(openMarker(host.records, run))
  if (!isQueued(record) && !host.turns.isOn && !isStartAgain(id))
    return beginRun(activation, id === run ? enqueuedAt : now)
  // This message has overtaken the record, whose own message has the headers and the end of the delay.
  const own =
    id === run ? undefined : await host.records.queue.request(async (driver) => driver.inspect?.(run), { signal })
  const beginsAt = own?.state === 'delayed' ? own.dueAt : record.beginsAt
  editor.holdBack(own?.enqueuedAt ?? enqueuedAt, { beginsAt, ...(own?.headers && { headers: own.headers }) })
}

export function beginRun(activation: Activation, startedAt: number): void {
  const { record } = activation
  activation.editor.begin(startedAt)
  setInput(activation, { result: record.input, isEncoded: record.isInputEncoded })
}

export function beginHistory(activation: Activation): void {
  const { editor, run } = activation
  editor.beginHistory()
  for (const event of editor.takeOldPast(run)) {
    activation.append(event)
    if (event.type === 'ended') markEndOfWait(activation, event.step)
  }
}
