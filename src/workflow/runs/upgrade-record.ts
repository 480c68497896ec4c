/**
 * Converts a record of the release without a history. Such a record holds all its steps, and the order of their ends.
 *
 * The converted record has no `journal`. So the turn of an old worker throws, and its message waits for a new worker.
 */
import type { Report } from '../../engine/claims/report.js'
import { isOver, type Step } from '../steps/step.js'
import type { HistoryEvent, NewEvent } from './events.js'
import { CANCEL_REASON, type RunRecord, sentId } from './record.js'

interface OldRecord extends RunRecord {
  steps: (Step & { readonly endedAs?: Report })[]
  /** The names of the steps that are over, in that order. An empty name stands for the cancel. */
  journal?: string[]
  undos?: string[]
  received?: string[]
}

/** Takes the past out of the record, and returns it as events. The record kept no instants, so all get that of the start. */
export function upgradeRecord(run: string, record: OldRecord): HistoryEvent[] {
  const { journal = [], undos = [], received = [], startedAt: at = 0 } = record
  const steps = new Map(record.steps.map((step, index) => [step.name, upgradeStep(run, step, index)]))
  const events: NewEvent[] = [
    ...received.map((name) => ({ type: 'received', id: sentId(run, name), name, kind: 'wait' }) as const),
    ...undos.map((name) => ({ type: 'undo-named', name }) as const),
  ]
  for (const name of new Set([...journal, ...steps.keys()])) {
    const step = steps.get(name)
    events.push(step ? { type: 'began', step } : { type: 'cancelled', reason: CANCEL_REASON })
    if (step && isOver(step)) events.push({ type: 'ended', step })
  }
  if (record.steps.some(({ isUndo }) => isUndo)) record.hasUndone = true
  record.steps = []
  delete record.journal
  delete record.undos
  delete record.received
  return events.map((event) => ({ ...event, at }))
}

function upgradeStep(run: string, { endedAs, ...old }: OldRecord['steps'][number], index: number): Step {
  const step = { ...old, index, ...(endedAs && { end: endedAs }) }
  if (step.kind !== 'wait') return step
  return { ...step, valueName: step.name, ...(step.sent > 0 && { valueId: sentId(run, step.name) }) }
}
