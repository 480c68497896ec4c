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

/** Formats where a dead letter failed: `orders as order-7`, or `files as part 3 of a.csv`. */
export function placeOf({ queue, id, part }: Origin): string {
  return `${shellWord(queue)} as ${part === undefined ? '' : `part ${shellWord(part)} of `}${shellWord(id)}`
}

/** Advises on the routed dead letter `id`, which is stored in the queue `from`. */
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

/** Advises on a message that failed, and was routed to the queue `from` as a dead letter. */
export function adviseOnMove({ queue, id, reason }: Omit<Origin, 'attempts'>, from: string, at: number): Advice {
  return {
    reason: `failed, and went to ${shellWord(from)} as a dead letter ${ago(at)}: ${reason}`,
    notes: [],
    remedy: { text: SEND_BACK, action: { verb: 'send-back', queue, id, from } },
  }
}

/**
 * Advises on a routed dead letter that has been removed. Purging it and sending it back can both be stored as a cancel,
 * so the advice names both.
 */
export function adviseOnRemovedLetter(at: number): Advice {
  return {
    reason: `was a dead letter, and was purged or sent back ${ago(at)}.`,
    notes: [],
    remedy: { text: 'Nothing is left to do.' },
  }
}

/** Advises on a message whose routed dead letter is no longer in the queue `from`. */
export function adviseOnGoneLetter(reason: string, from: string, at: number): Advice {
  return {
    reason: `failed ${ago(at)}: ${reason}`,
    notes: [
      `Its dead letter is no longer in ${shellWord(from)}. It was purged, or a worker of that queue has handled it.`,
    ],
    remedy: { text: 'Enqueue the message again if you need it.' },
  }
}
