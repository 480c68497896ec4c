/**
 * Corrects the state of messages that `deadLetter({ to })` has moved to a queue on another backend. The store records
 * such a move as an ack with a special result, so the message would look `'done'`. `queue.explain()`, the history and
 * the diagnosis use these functions to report it as `'dead-elsewhere'`.
 */
import type { Explanation, QueueDriver, StoredFinished } from '../contract/driver/driver.ts'
import { moveIn } from '../contract/reserved/origin.ts'

/**
 * Calls `driver.explain`, but reports a message that was moved to another backend as `'dead-elsewhere'` instead of
 * `'done'`.
 */
export async function explainStored(driver: QueueDriver, id: string): Promise<Explanation<Uint8Array>> {
  const explained = await driver.explain(id)
  if (explained.state !== 'done') return explained
  const outcome = await driver.outcome(id, false)
  const move = outcome.state === 'done' && moveIn(outcome.result)
  return move ? { ...explained, state: 'dead-elsewhere', ...move } : explained
}

/**
 * If a history entry records a move to another backend, returns it as `'dead-elsewhere'`, with the reason as its last
 * error. Returns any other entry unchanged.
 */
export function finishedAsMoved(stored: StoredFinished): StoredFinished {
  const move = moveIn(stored.result)
  return move ? { ...stored, state: 'dead-elsewhere', errors: [...stored.errors, move.reason] } : stored
}
