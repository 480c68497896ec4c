/**
 * A checkpoint stores the next part of the history in the middle of a turn, without the record. That takes one call.
 *
 * The number of the part is the fence, because the store refuses a second message of an id. The turn after a crash applies the
 * checkpoints to the record, and stores one itself. So the former holder of the run cannot add another.
 */
import { LeaseLostError } from '../../contract/errors.js'
import { cancelled } from '../../engine/async/signals.js'
import type { Draft } from '../runs/draft.js'
import { applyEvent, readParts, sizeOf } from '../runs/events.js'
import type { RunRecord } from '../runs/record.js'
import { sweepOfPart } from '../runs/sweep.js'
import { loseAttempt } from './updates.js'

/** Fulfils only if the turn still holds its run afterwards. So each later turn will see the checkpoint. */
export async function storeCheckpoint(draft: Draft): Promise<void> {
  const { host, turn, run } = draft
  const { held } = turn.delivery
  const isHeld = () => !held.loseIfOverdue() && held.isHeld
  // One part at a time. Otherwise the store could refuse the first part of a former holder, and take its second.
  while (isHeld()) {
    const { message } = draft.takePart()
    try {
      const status = await host.records.insert({ ...message, ifExists: 'keep' }, turn)
      if (status !== 'enqueued') throw new LeaseLostError(run, 'taken')
    } finally {
      if (!isHeld()) await sweepIfStray(draft, message.id).catch(() => {})
    }
    if (!draft.hasNewEvents && isHeld()) return
  }
  await held.whenOver()
  throw cancelled(turn.signal)
}

/** A worker may have been frozen for so long that the history is deleted by now, and with it the fence. */
async function sweepIfStray(draft: Draft, id: string): Promise<void> {
  const { host, run, record } = draft
  const { records, lanes } = host
  const [present] = await records.read<RunRecord>([run], lanes.signal)
  if (present?.tag === record.tag) return
  await records.insert(sweepOfPart(draft, id, present?.historyId === record.historyId), { signal: lanes.signal })
}

/** Begins each turn on a record that allows checkpoints. Only the first delivery of that record can be sure that there are none. */
export async function recoverCheckpoints(draft: Draft): Promise<void> {
  const { record, run, fullQueues, turn } = draft
  const { id, deliveryCount, attempt } = turn.delivery.held.claim
  const isFirst = id === run && deliveryCount === 1 && fullQueues.length === 0
  delete record.allowsCheckpoints
  draft.closuresBegin = isFirst ? 'now' : 'beside'
  if (isFirst) return
  const { nextPart = 0 } = record
  const withLease = new Set(record.steps.map(({ running }) => running?.group))
  const parts = await readParts(draft, nextPart)
  for (const event of parts.flat()) applyEvent(record, event, sizeOf(event))
  record.nextPart = nextPart + parts.length
  const wasReleased = id === run && attempt === 1
  for (const step of draft.openSteps)
    if (step.running && !withLease.has(step.running.group)) loseAttempt(draft, step, !wasReleased)
  await storeCheckpoint(draft)
  draft.mustReplay = true
}
