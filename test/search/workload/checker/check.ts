/**
 * Holds a history against the guarantees of Millrace:
 *
 *   ledger.ts          turns the notes into calls, messages, claims and runs of handlers
 *   message-rules.ts   no message is lost, doubled, or counted wrongly
 *   order-rules.ts     the order of delivery, and the limits of a queue
 *   consumer-rules.ts  handlers, their signals, and stops
 *   cursor-rules.ts    a job goes on where it has stopped
 *   run-rules.ts       the runs of a workflow: their closures, values and streams
 *
 * A rule reports only what is certain. In a campaign each process notes its own calls, so a call takes effect at some instant
 * between its two notes, and a call without a reply may have taken effect or not. In the simulator the store notes the calls, so
 * no such doubt is left, and the same rules become exact.
 */
import type { Entry } from '../history.ts'
import { CONSUMER_RULES } from './consumer-rules.ts'
import { CURSOR_RULES } from './cursor-rules.ts'
import { type Facts, Ledger } from './ledger.ts'
import { MESSAGE_RULES } from './message-rules.ts'
import { ORDER_RULES } from './order-rules.ts'
import { RUN_RULES } from './run-rules.ts'

export interface Violation {
  readonly rule: string
  readonly detail: string
}

const RULES = Object.entries({ ...MESSAGE_RULES, ...ORDER_RULES, ...CONSUMER_RULES, ...CURSOR_RULES, ...RUN_RULES })

/** Returns the first violation of each broken rule, and what the history held. */
export function check(history: readonly Entry[], facts: Facts): { violations: Violation[]; ledger: Ledger } {
  const ledger = new Ledger(history, facts)
  const found = RULES.flatMap(([rule, violationsOf]) => {
    const [detail] = violationsOf(ledger)
    return detail === undefined ? [] : [{ rule, detail }]
  })
  return { violations: [...found, ...ledger.notes('broken').map(({ rule, detail }) => ({ rule, detail }))], ledger }
}
