/**
 * Counts, requeues or purges many dead letters for `dialogs/bulk.tsx`, one bounded batch ("step") per request. The
 * server keeps no job, so closing the tab stops the work.
 */
import type { DeadStep, RoutedSelection } from '../../http/dashboard/answers.ts'

/**
 * With a rate limit, each second is split into this many requests, because one request per second would arrive as a
 * burst.
 */
const STEPS_PER_SECOND = 4
/**
 * The maximum number of dead letters that one request changes. It is small, because Stop waits for the running request.
 */
const MAX_STEP = 200
/**
 * The delay before a request that the server refused as busy is repeated. Without the repeat, one refusal could end an
 * hours-long requeue.
 */
const BUSY_PAUSE_MS = 1000

export interface Bulk {
  readonly selection: RoutedSelection
  readonly send: (selection: RoutedSelection) => Promise<DeadStep>
  /** Stops the work after the running request has finished, so that the reported total stays correct. */
  readonly signal: AbortSignal
  readonly onProgress: (total: number) => void
}

export interface Counted extends Pick<DeadStep, 'isHomeGone'> {
  readonly total: number
  readonly selection: RoutedSelection
}

/**
 * Counts the selected dead letters. Also resolves to a selection that excludes messages which are dead-lettered later.
 */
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

/** Requeues or purges at most `counted` dead letters. Resolves to `false` if the signal stopped it early. */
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
    // Measure each wait from its own request. Otherwise a tab that was suspended would catch up in a burst.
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
