import type { StepStatus } from '../../../workflow/index.ts'

/**
 * Puts the steps of a run into stages, in the order in which they began. The steps of one stage were all open at one instant.
 *
 * A step that began while an earlier one was open may stand below it.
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
