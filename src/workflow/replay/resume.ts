/**
 * Brings the function of a run up to its history. A suspended function gets only the new entries.
 */
import type { AsyncCodec } from '../../contract/codec.js'
import type { End, Report } from '../../engine/claims/report.js'
import type { Reporter } from '../../engine/reporting/reporter.js'
import type { Draft } from '../runs/draft.js'
import type { History } from '../runs/history.js'
import { readInput } from '../runs/record.js'
import { readEnds } from '../steps/results.js'
import { hasMessages, type Step } from '../steps/step.js'
import { loadEnd, loadValue } from '../values.js'
import { type Answer, Replay } from './replay.js'
import { runObject } from './run-object.js'

/** Rejects only if the store fails. */
export async function resume(draft: Draft): Promise<Replay> {
  const history = await draft.history()
  const replay = draft.replay && !draft.replay.isSpoilt ? draft.replay : await start(draft, history)
  draft.replay = replay
  draft.mustReplay = false
  const entries = history.entries.slice(replay.entries)
  const ends = await readEnds(
    draft,
    entries.flatMap((entry) => (entry.type === 'ended' ? entry.step : [])),
  )
  const answerTo = (step: Step) => {
    const call = replay.callOf(step)
    return call && answerOf(step, ends.get(step) as Report[], hasMessages(step) ? call.codec : draft.host.codec)
  }
  try {
    for (const entry of entries)
      await replay.goOn(entry, entry.type === 'ended' ? await answerTo(entry.step) : undefined)
  } catch (error) {
    replay.unreadable = { error }
  }
  return replay
}

async function start(draft: Draft, history: History): Promise<Replay> {
  const { record, run, host, turn } = draft
  const { startedAt = 0, restartedAt = startedAt, tag = '' } = record
  const replay = new Replay(run, history, restartedAt, reportingTo(turn.delivery.held.reporter, run))
  if (record.isLethal) return replay
  const stored = await readInput(draft)
  try {
    const input = loadValue(stored, host.codec) as never
    await replay.start(() => host.work(runObject(replay, host, tag), input))
  } catch (error) {
    replay.unreadable = { error }
  }
  return replay
}

function reportingTo(reporter: Reporter, id: string): (error: Error) => void {
  return (error) => reporter.onFailed({ id, attempt: 1, error, next: 'none', delayMs: 0 })
}

/** The function may change its results, so they are copies. */
async function answerOf(
  { name, failedAt }: Step,
  reports: readonly Report[],
  codec: AsyncCodec<unknown> | undefined,
): Promise<Answer> {
  const ends: End[] = []
  for (const report of reports) {
    if (report.state === 'done' && report.isEncoded)
      ends.push({ state: 'done', result: await loadValue(report, codec) })
    else ends.push(loadEnd(report, undefined))
  }
  const index = failedAt ?? ends.findIndex(({ state }) => state !== 'done')
  return { name, ends, index, cause: reports[index]?.cause }
}
