/**
 * Ends sleeps, and gives values to the steps that wait for them.
 *
 * The message of a value stays as the result of its step. So its id stays taken, and the store refuses a repeat.
 */
import { failure, type Report } from '../../engine/claims/report.js'
import type { Draft } from '../runs/draft.js'
import type { Received } from '../runs/events.js'
import type { History } from '../runs/history.js'
import { sentId } from '../runs/record.js'
import type { Step } from './step.js'

/** The payload of the message that `send` or `post` stores. */
export type SentValue = Report & { readonly name: string }

const NO_VALUE: Report = { state: 'done', result: undefined }
const TIMED_OUT = failure('no value was sent before its timeout')

/** Ends the sleeps and the waits whose time was up at an instant. */
export function endSleeps(draft: Draft, at: number): void {
  const due = draft.openSteps.filter(({ until }) => until !== undefined && until <= at)
  for (const step of due.sort((a, b) => Number(a.until) - Number(b.until)))
    endWithoutValue(draft, step, step.kind === 'wait' ? TIMED_OUT : NO_VALUE)
}

export function endWithoutValue(draft: Draft, step: Step, end: Report): void {
  draft.endStep(step, end)
  refuseLateValue(draft, step)
}

/** If a `waitFor` has ended without a value, its end takes the place of the value. So `send` sees that it comes too late. */
export function refuseLateValue(draft: Draft, { kind, name, end }: Step): void {
  if (kind !== 'wait' || !end) return
  // A value for a stopped wait has come in time, and a retry may need it.
  const ifExists = end.state === 'cancelled' ? 'keep' : 'replace'
  draft.carry(draft.host.records.put(sentId(draft.run, name), end, { ifExists }))
}

export async function onValue(draft: Draft, id: string, kind: Received['kind'], value: SentValue): Promise<void> {
  const { name } = value
  const history = await draft.history()
  const ended = history.ended.get(name)
  if (kind === 'wait' && ended?.kind === 'wait' && ended.end?.state !== 'cancelled') return
  draft.keepResult(id, value)
  draft.append({ type: 'received', id, name, kind })
  const waiting = draft.openSteps.find((step) => isFor(step, { kind, name }))
  if (waiting) takeValue(draft, history, waiting)
}

/** Ends a step with the oldest value that the run has for it, if there is one. */
export function takeValue(draft: Draft, history: History, step: Step): void {
  for (const value of history.unread.values()) {
    if (isFor(step, value)) return draft.endStep(Object.assign(step, { sent: 1, ended: 1, valueId: value.id }))
  }
}

/** `send` addresses one step, such as `vote#2`. A posted value is for any step of its name. */
export function isFor(step: Step, { kind, name }: Pick<Received, 'kind' | 'name'>): boolean {
  return step.kind === kind && (step.valueName === name || (kind === 'wait' && step.name === name))
}
