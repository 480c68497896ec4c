/**
 * The advice that `millrace why` and the dashboard show for a dead letter that `deadLetter({ to })` has routed to
 * another queue. It covers both views: from the original queue, and from the queue that holds the dead letter.
 */
import type { StoredMessage } from '../../contract/driver/driver.ts'
import type { Advice } from '../../contract/monitoring/finding.ts'
import { isTransformed, type Origin } from '../../contract/reserved/origin.ts'
import { shellWord } from '../../contract/text/safe-text.ts'
import { ago } from '../words.ts'

const SEND_BACK = 'Fix the cause, then send the dead letter back.'
const TRANSFORMED =
  "A schema or a codec has changed this payload. A new payload must be the schema's input, as the producer enqueues it."

/**
 * Returns a warning if a schema or a codec has transformed the dead letter's payload, because a repair that copies that
 * payload would transform it twice.
 */
export function payloadWarnings(letter: Pick<StoredMessage, 'headers'>): string[] {
  return isTransformed(letter) ? [TRANSFORMED] : []
}

/**
 * Formats the queue and the id with which a dead letter originally failed: `orders as order-7`. For one row of a split
 * message, it is `files as part 3 of a.csv`.
 */
export function placeOf({ queue, id, part }: Origin): string {
  return `${shellWord(queue)} as ${part === undefined ? '' : `part ${shellWord(part)} of `}${shellWord(id)}`
}

/**
 * Builds the advice for the message `id` in the queue `from`, which is a dead letter that `deadLetter({ to })` has
 * moved there.
 */
export function adviseOnLetter(origin: Origin, from: string, id: string): Omit<Advice, 'notes'> {
  const reason = `has failed in ${placeOf(origin)}: ${origin.reason}`
  if (origin.part === undefined)
    return { reason, remedy: { text: SEND_BACK, action: { verb: 'send-back', queue: origin.queue, id, from } } }
  return {
    reason,
    remedy: {
      text:
        'Fix the row, and import it again. A row is only a part of a message, so it cannot be sent back. The setAside ' +
        'option has moved it out of that message.',
    },
  }
}

/** Builds the advice for a message that failed, and that `deadLetter({ to })` has moved to the queue `from`. */
export function adviseOnMove({ queue, id, reason }: Omit<Origin, 'attempts'>, from: string, at: number): Advice {
  return {
    reason: `failed, and went to ${shellWord(from)} as a dead letter ${ago(at)}: ${reason}`,
    notes: [],
    remedy: { text: SEND_BACK, action: { verb: 'send-back', queue, id, from } },
  }
}

/**
 * Builds the advice for a dead letter that `deadLetter({ to })` has moved here, and that has since been removed. It was
 * either purged or returned to its original queue. The store can record both as a cancel, so the advice names both.
 */
export function adviseOnRemovedLetter(at: number): Advice {
  return {
    reason: `was a dead letter, and was purged or sent back ${ago(at)}.`,
    notes: [],
    remedy: { text: 'Nothing is left to do.' },
  }
}

/**
 * Builds the advice for a failed message that `deadLetter({ to })` moved to the queue `from`, but that is no longer
 * there.
 */
export function adviseOnGoneLetter(reason: string, from: string, at: number): Advice {
  return {
    reason: `failed ${ago(at)}: ${reason}`,
    notes: [
      `Its dead letter is no longer in ${shellWord(from)}. It was purged, or a worker of that queue has handled it.`,
    ],
    remedy: { text: 'Enqueue the message again if you need it.' },
  }
}
