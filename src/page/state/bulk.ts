/**
 * Counts, requeues or purges many dead letters, one bounded step after the other. The server keeps no job, so the work ends
 * with the dashboard's last request.
 */
import type { DeadStep, RoutedSelection } from '../../http/dashboard/answers.ts'

/** At a rate, a second has so many steps. One step a second would arrive as a burst. */
const STEPS_PER_SECOND = 4
/** The most letters of one step that changes them. A stop waits for the step that is under way. */
const MAX_STEP = 200
/** A busy server has changed nothing, so the step is repeated after this pause. Otherwise it could end a requeue of hours. */
const BUSY_PAUSE_MS = 1000

export interface Bulk {
  readonly selection: RoutedSelection
  readonly send: (selection: RoutedSelection) => Promise<DeadStep>
  /** Ends the work after the step that is under way, so the total stays true. */
  readonly signal: AbortSignal
  readonly onProgress: (total: number) => void
}

export interface Counted extends Pick<DeadStep, 'isHomeGone'> {
  readonly total: number
  readonly selection: RoutedSelection
}

/** Fulfils with the count, and with a selection that leaves out the letters that die from now on. */
export async function countLetters(bulk: Bulk): Promise<Counted> {
  let diedUntil = 0
  let total = 0
  let home = {}
  for await (const { count, lastDeadAt = 0, isHomeGone } of steps(bulk)) {
    if (isHomeGone) home = { isHomeGone }
    total += count
    diedUntil = Math.max(diedUntil, lastDeadAt)
    bulk.onProgress(total)
  }
  return { total, selection: { ...bulk.selection, diedUntil }, ...home }
}

/** Changes `counted` letters at most. Fulfils with false if the signal has stopped it early. */
export async function changeLetters(
  bulk: Bulk,
  counted: number,
  perSecond = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  const most = Math.max(1, Math.min(MAX_STEP, Math.floor(perSecond / STEPS_PER_SECOND)))
  let total = 0
  let stepAt = performance.now()
  const send = (step: RoutedSelection) => bulk.send({ ...step, limit: Math.min(most, counted - total) })
  for await (const { count, isDone } of steps({ ...bulk, send })) {
    total += count
    bulk.onProgress(total)
    if (isDone || total >= counted) return true
    // Each wait counts from its own step. Otherwise a tab that has slept would catch up in a burst.
    await sleep(stepAt + (count / perSecond) * 1000 - performance.now(), bulk.signal)
    stepAt = performance.now()
  }
  return false
}

async function* steps({ selection, send, signal }: Bulk): AsyncGenerator<DeadStep> {
  let after: string | undefined
  while (!signal.aborted) {
    const step = await send(after === undefined ? selection : { ...selection, after }).catch((error) => {
      if (error.code !== 'ERR_MILLRACE_BUSY') throw error
      return sleep(BUSY_PAUSE_MS, signal)
    })
    if (!step) continue
    yield step
    if (step.isDone) return
    after = step.after
  }
}

function sleep(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (ms <= 0 || signal.aborted) return resolve()
    const wake = () => {
      clearTimeout(timer)
      signal.removeEventListener('abort', wake)
      resolve()
    }
    const timer = setTimeout(wake, ms)
    signal.addEventListener('abort', wake)
  })
}
