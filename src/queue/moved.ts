/**
 * Shows a move to another backend as the failure that it is. The store keeps such a move as an ack with a result.
 */
import type { Explanation, QueueDriver, StoredFinished } from '../contract/driver/driver.ts'
import { moveIn } from '../contract/reserved/origin.ts'

/** As `driver.explain`, but each moved message is `'dead-elsewhere'`. */
export async function explainStored(driver: QueueDriver, id: string): Promise<Explanation<Uint8Array>> {
  const explained = await driver.explain(id)
  if (explained.state !== 'done') return explained
  const outcome = await driver.outcome(id, false)
  const move = outcome.state === 'done' && moveIn(outcome.result)
  return move ? { ...explained, state: 'dead-elsewhere', ...move } : explained
}

/** Gives a moved message of the history its state and its last error. Returns any other message as it is. */
export function finishedAsMoved(stored: StoredFinished): StoredFinished {
  const move = moveIn(stored.result)
  return move ? { ...stored, state: 'dead-elsewhere', errors: [...stored.errors, move.reason] } : stored
}
