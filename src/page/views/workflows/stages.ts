import type { StepStatus } from '../../../workflow/index.ts'

/**
 * Groups a run's steps into stages, which the timeline draws side by side. The steps of one stage were all open at the
 * same time, and stages are in the order in which they began.
 *
 * A step that overlapped with an earlier step may still be placed in a later stage.
 */
export function stagesOf<Step extends Pick<StepStatus, 'name' | 'isOver'>>(
  steps: readonly Step[],
  alongside: readonly string[],
): Step[][] {
  const stages: Step[][] = []
  for (const step of steps) {
    const last = stages.at(-1)
    if (last && (alongside.includes(step.name) || [step, ...last].every(({ isOver }) => !isOver))) last.push(step)
    else stages.push([step])
  }
  return stages
}
