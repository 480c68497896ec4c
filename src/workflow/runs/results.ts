/**
 * Counts the reports of steps, keeps their results, and reads them for a replay.
 */
import { partsOfStep } from '../../contract/names.js'
import { type End, failure } from '../../engine/claims/report.js'
import { PORTION } from '../records.js'
import { postponeCheck, stopStep } from './checks.js'
import type { Draft } from './draft.js'
import { MAX_INLINE_BYTES, MAX_MAP_BYTES } from './limits.js'
import { endIn, isOver, type Step, sentId } from './record.js'
import type { Answer } from './replay.js'

/** A turn reads at least so many reports beside its own, and about so many bytes at most. */
const MIN_AHEAD = 16
const MAX_AHEAD_BYTES = 512 * 1024

type Report = End & { readonly isCounted?: true }

/** Ignores the report of a step that is over, or of an earlier run with the same id. */
export async function onReport(draft: Draft, id: string, report: Report): Promise<void> {
  const { tag, step: name, index } = partsOfStep(id)
  const step = draft.openSteps.find((each) => each.name === name)
  if (!step || tag !== draft.record.tag) return
  postponeCheck(draft)
  const size = JSON.stringify(report).length
  if (step.total === 1 && size <= MAX_INLINE_BYTES) return draft.endStep(step, report)
  count(draft, step, id, index, report)
  await countAhead(draft, step, index + 1, Math.floor(MAX_AHEAD_BYTES / size))
  if (isOver(step)) draft.record.journal.push(name)
}

/** The next reports most likely wait behind this one. To count them now saves their turns. No other worker can claim them. */
async function countAhead(draft: Draft, step: Step, from: number, fitting: number): Promise<void> {
  const ids = draft.ids.reports(step, from, Math.min(step.sent, from + Math.min(step.ahead ?? MIN_AHEAD, fitting)))
  const before = step.ended
  for (const [at, report] of (await draft.read<Report>(ids)).entries())
    if (report && !report.isCounted) count(draft, step, ids[at] as string, from + at, report)
  step.ahead = Math.min(MIN_AHEAD + 4 * (step.ended - before), PORTION)
}

/** The counted report takes the place of the one that waits. Its id stays taken, so the store refuses a second one. */
function count(draft: Draft, step: Step, id: string, index: number, report: Report): void {
  const bytes = (step.bytes ?? 0) + JSON.stringify(report).length
  const end = bytes > MAX_MAP_BYTES ? failure('the results of its map have more than 32 MiB') : report
  draft.keep(id, { ...end, isCounted: true })
  step.bytes = bytes
  step.ended += 1
  if (index === (step.checked ?? 0)) step.checked = index + 1
  if (end.state === 'done' || !step.stopsAtFailure || step.stopped !== undefined) return
  step.failedAt = index
  stopStep(draft, step)
}

/** The answers to all steps that are over. The function may change them, so they are copies. */
export async function answersOf(draft: Draft): Promise<Map<string, Answer>> {
  const over = draft.record.steps.filter(isOver)
  const stored = (await draft.read<End>(over.flatMap((step) => resultIds(draft, step)))).values()
  const endOf = ({ end, sent }: Step, index: number): End => {
    if (end) return endIn(JSON.parse(JSON.stringify(end)))
    if (index >= sent) return { state: 'cancelled', reason: 'it was not begun' }
    return endIn(stored.next().value ?? failure('its result was deleted from the store'))
  }
  const endsOf = (step: Step) => Array.from({ length: step.total }, (_, index) => endOf(step, index))
  return new Map(over.map((step) => [step.name, { ends: endsOf(step), failedAt: step.failedAt }]))
}

function resultIds({ ids, run }: Draft, step: Step): string[] {
  if (step.end) return []
  return step.kind === 'wait' ? [sentId(run, step.name)] : ids.reports(step, 0, step.sent)
}

/** Ends a wait whose value the run has received. */
export function endWait({ record }: Draft, step: Step): void {
  step.sent = 1
  step.ended = 1
  record.journal.push(step.name)
}
