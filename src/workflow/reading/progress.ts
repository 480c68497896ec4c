/**
 * The progress of maps, for one watcher. The record has the counts of each open step, so the history needs no event for them.
 */
import type { HistoryEvent } from '../stored/events.ts'
import { countsOf, type Step } from '../stored/step.ts'

export const MIN_PROGRESS_MS = 250

/**
 * How far a map of two or more inputs is. `ended` includes the `failures`, which are the inputs that have failed or were cancelled.
 * It comes at most four times a second while the counts change, and the last one before `step-ended` has the final counts. It is not
 * stored, so it repeats the `number` of the event before it, and a late watcher gets only the last one.
 */
export interface MapProgress {
  readonly type: 'progress'
  readonly step: string
  readonly ended: number
  readonly failures: number
  readonly total: number
}

export class Progress {
  /** What the watcher has been told about each map. After the end of a map, a record behind its checkpoints may still have it. */
  readonly #told = new Map<string, { readonly ended: number; readonly at: number } | 'ended'>()

  /** Returns the news about the open steps of a record. */
  ofOpenSteps(steps: readonly Step[], at: number): MapProgress[] {
    return steps.filter(isMap).flatMap((step) => {
      const told = this.#told.get(step.name)
      const progress = progressOf(step)
      if (told === 'ended' || (told && (told.ended === progress.ended || at - told.at < MIN_PROGRESS_MS))) return []
      this.#told.set(step.name, { ended: progress.ended, at })
      return progress
    })
  }

  /** Returns the final counts, if the event ends a map. */
  before(event: HistoryEvent): MapProgress[] {
    if (event.type === 'began') this.#told.delete(event.step.name)
    if (event.type !== 'ended' || !isMap(event.step)) return []
    this.#told.set(event.step.name, 'ended')
    return [progressOf(event.step)]
  }
}

/** A number that changes when an open map goes on. */
export function endedInputsOf(steps: readonly Step[]): number {
  return steps.filter(isMap).reduce((sum, { ended }) => sum + ended, 0)
}

function isMap({ total }: Step): boolean {
  return total > 1
}

function progressOf(step: Step): MapProgress {
  const { ended, failures } = countsOf(step)
  return { type: 'progress', step: step.name, ended, failures, total: step.total }
}
