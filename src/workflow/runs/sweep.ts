/**
 * Deletes the results and the other messages of a run that has ended. Only its record stays.
 */
import type { CarriedMessage } from '../../contract/driver.js'
import { PORTION, type Records } from '../records.js'
import type { Draft } from './draft.js'
import { hasMessages, OPEN, SWEEPS, sentId, series, turnMessage } from './record.js'

/** The first turn deletes few messages, and a pause follows it. */
const FIRST_PORTION = 32
const PAUSE_MS = 100

export interface Sweep {
  /** The first turn deletes these, because a later run with the same id uses them again. */
  readonly ids: readonly string[]
  /** Ids that consist of a prefix and an index below `count`. */
  readonly series: readonly { readonly prefix: string; readonly count: number }[]
}

export function sweepMessage({ ids, run, record, host }: Draft): CarriedMessage {
  const { steps, received = [], isInputApart, tag = run } = record
  const sweep: Sweep = {
    ids: [OPEN + run, ...received.map((name) => sentId(run, name)), ...(isInputApart ? [ids.input] : [])],
    series: steps
      .filter(hasMessages)
      .flatMap((step) => [
        ...(step.end ? [] : [{ prefix: ids.reportPrefix(step), count: step.sent }]),
        ...(step.feeds ? [{ prefix: ids.feedPrefix(step), count: step.feeds }] : []),
      ]),
  }
  return { queue: host.records.name, message: turnMessage(run, SWEEPS + tag, sweep) }
}

/** Deletes one portion. Fulfils with the message for the rest, if any is left. */
export async function sweepSome(
  records: Records,
  run: string,
  id: string,
  sweep: Sweep,
  signal: AbortSignal,
): Promise<CarriedMessage[]> {
  const portion = [...sweep.ids]
  // Callers of `outcome` wake at the end of the open mark. Many deletes would keep their reads waiting.
  const isFirst = portion.length > 0
  const room = isFirst ? FIRST_PORTION : PORTION
  const rest = sweep.series.flatMap(({ prefix, count }) => {
    const left = Math.max(0, count - Math.max(0, room - portion.length))
    portion.push(...series(prefix, left, count))
    return left > 0 ? { prefix, count: left } : []
  })
  // If the claim ends first, the next worker repeats the whole portion.
  await Promise.all(
    portion.map((each) => records.queue.request((driver, token) => driver.cancel(each, token), { signal })),
  )
  if (rest.length === 0) return []
  const message = turnMessage(run, id, { ids: [], series: rest } satisfies Sweep)
  return [{ queue: records.name, message: { ...message, delayMs: isFirst ? PAUSE_MS : 0 } }]
}
