/**
 * Answers or cancels an open run for a person, whose view of the run may be old. Each call checks and acts on one read of the record.
 */
import { isStuckInCancel, postValue, requestCancel, sendValue } from '../workflow/messaging.js'
import { isCancelPending, readRecord } from '../workflow/reading/read-record.js'
import type { Records } from '../workflow/records.js'
import { isFor } from '../workflow/steps/waits.js'
import { isOver } from '../workflow/stored/step.js'
import { storeValue } from '../workflow/values.js'

interface Answer {
  readonly kind: 'wait' | 'receive'
  readonly step: string
  readonly name: string
  readonly value: unknown
}

/** Gives a value to one open step. Only the first value for that step counts, and none goes to a later step. */
export async function answerStep(
  records: Records,
  id: string,
  { kind, step: stepName, name, value }: Answer,
): Promise<'sent' | 'duplicate' | 'finished' | 'unknown'> {
  const found = await readRecord(records, id)
  if (!found) return 'unknown'
  const step = found.steps.find((each) => each.name === stepName && !isOver(each) && each.stopped === undefined)
  if (found.end || !step || !isFor(step, { kind, name }) || (await isCancelPending(records, id))) return 'finished'
  // Otherwise a second value would be kept for the next start of this id.
  const { nextGeneration: _, ...record } = found
  const sent = { name, state: 'done', ...storeValue(value, 'value', undefined) } as const
  if (kind === 'wait') return sendValue(records, id, record, sent)
  return postValue(records, id, record, sent, `step ${step.index}`, step.valueName)
}

/** As `workflow.cancel`, but never gives undos up. `'blocked'`: the run was cancelled before, and only a second cancel ends it. */
export async function cancelOnce(
  records: Records,
  id: string,
): Promise<'cancelling' | 'blocked' | 'finished' | 'unknown'> {
  const record = await readRecord(records, id)
  if (!record || record.end) return record ? 'finished' : 'unknown'
  if (isStuckInCancel(record)) return 'blocked'
  await requestCancel(records, id, record)
  return 'cancelling'
}
