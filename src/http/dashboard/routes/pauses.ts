/** The dashboard's routes that pause and resume a queue, a key or a workflow. */
import { onRecords, onWorkflow } from '../../../diagnosis/open.ts'
import { endWaits } from '../../../queue/one-key.ts'
import { resumeSeen, type SeenPauses } from '../../../queue/resume.ts'
import { wakeRuns } from '../../../workflow/pause.ts'
import type { Resumed, ResumeRequest } from '../answers.ts'
import type { RouteContext } from '../route.ts'

export async function pause({ queue }: RouteContext, options: { key?: string }): Promise<{ paused: true }> {
  await (await queue()).pause(options)
  return { paused: true }
}

export async function resume(
  context: RouteContext,
  { keepPause, pausesTotal, pausedCount, ...options }: ResumeRequest & SeenPauses & { key?: string },
): Promise<Resumed> {
  const queue = await context.queue()
  if (keepPause) return endWaits(queue, options.key).then(() => ({}))
  if (pausesTotal === undefined) return queue.resume(options).then(() => ({ paused: false }))
  const result = await resumeSeen(queue, options.key, { pausesTotal, pausedCount })
  return { ...answerOfResume(result !== 'paused-again'), ...(result === 'not-paused' && { wasNotPaused: true }) }
}

export async function pauseWorkflow({ backend, name }: RouteContext): Promise<{ paused: true }> {
  await onWorkflow(backend, name, (workflow) => workflow.pause())
  return { paused: true }
}

export async function resumeWorkflow(
  { backend, name }: RouteContext,
  { keepPause, pausesTotal }: ResumeRequest,
): Promise<Resumed & { woken: number }> {
  if (keepPause) return { woken: await onRecords(backend, name, wakeRuns) }
  const resumed = await onWorkflow(backend, name, (workflow) => workflow.resumeUnlessPausedAgain(pausesTotal))
  return { ...answerOfResume(resumed !== undefined), woken: resumed?.woken ?? 0 }
}

export function answerOfResume(isResumed: boolean): Resumed {
  return isResumed ? { paused: false } : { wasPausedAgain: true }
}
