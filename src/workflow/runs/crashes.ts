/**
 * Finds a function that kills its worker, and blocks its run.
 *
 * A crash ends the leases of all runs in the process, so a lost lease only makes a run a suspect. Suspects replay one at a time,
 * and the store has a mark meanwhile. A turn that finds the mark knows that the second crash came during the replay of its run.
 */
import { describeValue } from '../../contract/errors.js'
import { block } from './advance.js'
import type { Draft } from './draft.js'
import { TRIALS } from './record.js'

/** The second crash may have had another cause, so the run tries again after so many leases. The pause then doubles. */
const LEASES_OF_PAUSE = 20
const MAX_PAUSE_MS = 86_400_000

/** The last trial of each worker. */
const trials = new WeakMap<object, Promise<unknown>>()

/** Calls `advance`, unless the function has killed its worker twice. A cancelled run then advances without its function. */
export async function guardAgainstCrashes(
  draft: Draft,
  isTryDue: boolean,
  advance: () => Promise<void>,
): Promise<void> {
  const { record, host, turn } = draft
  if (record.isLethal && record.cancelReason) return advance()
  if (record.isLethal && !isTryDue) return
  if (!record.isLethal && !turn.delivery.held.claim.lostLeases) return advanceAndSurvive(draft, advance)
  const trial = Promise.allSettled([trials.get(host)]).then(() => advanceOnTrial(draft, advance))
  trials.set(host, trial)
  return trial
}

async function advanceOnTrial(draft: Draft, advance: () => Promise<void>): Promise<void> {
  const { record, run, host, turn } = draft
  const { records } = host
  const { id, enqueuedAt, attempt } = turn.delivery.held.claim
  // A stop may leave the mark too. But a stop counts no attempt, so the next turn makes the same mark.
  const mark = `${id} ${enqueuedAt} ${attempt}`
  const { message } = records.put(TRIALS + run, mark, { ifExists: 'keep' })
  const hasKilled =
    (await records.insert(message, turn)) === 'duplicate' && (await draft.read([message.id]))[0] !== mark
  if (hasKilled) record.isLethal = true
  else delete record.isLethal
  try {
    if (hasKilled && !record.cancelReason)
      return block(draft, lethal(run), LEASES_OF_PAUSE * turn.delivery.held.claim.leaseMs, MAX_PAUSE_MS)
    await advanceAndSurvive(draft, advance)
  } finally {
    await records.deleteAll([message.id], turn)
  }
}

/** An unhandled rejection must end the process before the ack leaves. Otherwise the crash would cost the run no lease. */
async function advanceAndSurvive({ host }: Draft, advance: () => Promise<void>): Promise<void> {
  await advance()
  await host.records.queue.clock.yieldToEventLoop()
}

function lethal(run: string): Error {
  return new Error(
    `run ${describeValue(run)} has lost its worker twice, so its function may kill or freeze the process. Mend the function and ` +
      'retry the run, or cancel the run',
  )
}
