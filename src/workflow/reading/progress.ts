/**
 * Produces the `progress` events that `workflow.watch()` emits for a `run.map` step. `stream.ts` uses it for each
 * watcher. Progress is not stored in the run's history, so the events are derived from the counters in the run's
 * current state.
 */
import type { HistoryEvent } from '../stored/events.ts'
import { countsOf, type Step } from '../stored/step.ts'

export const MIN_PROGRESS_MS = 250

/**
 * An event of `workflow.watch()` that reports the progress of a `run.map()` or `run.mapSettled()` step with two or more
 * inputs. `ended` counts all finished inputs, including the `failures`, which are the inputs that failed or were
 * cancelled.
 *
 * The event is emitted at most four times a second while the counts change. The last progress event before `step-ended`
 * has the final counts. Progress is not stored, so the event repeats the `number` of the previous event, and a watcher
 * that starts late gets only the latest progress.
 */
export interface MapProgress {
  readonly type: 'progress'
  readonly step: string
  readonly ended: number
  readonly failures: number
  readonly total: number
}

export class Progress {
  /**
   * The last progress that was emitted for each map. `'ended'` suppresses further events, because the run's stored
   * state can lag behind its history, and may still list the map as unfinished.
   */
  readonly #told = new Map<string, { readonly ended: number; readonly at: number } | 'ended'>()

  /** Returns a progress event for each open map whose count has changed, at most once in `MIN_PROGRESS_MS`. */
  ofOpenSteps(steps: readonly Step[], at: number): MapProgress[] {
    return steps.filter(isMap).flatMap((step) => {
      const told = this.#told.get(step.name)
      const progress = progressOf(step)
      if (told === 'ended' || (told && (told.ended === progress.ended || at - told.at < MIN_PROGRESS_MS))) return []
      this.#told.set(step.name, { ended: progress.ended, at })
      return progress
    })
  }

  /** Returns the final progress of a map if `event` ends that map. It must be emitted before the event. */
  before(event: HistoryEvent): MapProgress[] {
    if (event.type === 'began') this.#told.delete(event.step.name)
    if (event.type !== 'ended' || !isMap(event.step)) return []
    this.#told.set(event.step.name, 'ended')
    return [progressOf(event.step)]
  }
}

/** The total number of finished inputs in these maps. A poll compares it with the previous total to detect progress. */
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
