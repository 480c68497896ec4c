/**
 * Lists the checks ("gates") that can delay a call of a user's function: first the cooldown after a `RetryAfter`, and
 * then a `rateLimit`. `Calls.attempt` in `work.ts` runs them in this order before each call. After a wait it starts
 * again from the first check, because a new cooldown may have begun meanwhile.
 */
import type { Deliveries } from '../delivery/delivery.ts'
import type { Step } from './step.ts'

/** The work that wants to call its function. */
interface Caller {
  readonly step: Step
  /** Pays the `rateLimit` operators for one call. Returns a promise if the call must wait. */
  pay(members: Deliveries): Promise<void> | undefined
}

export interface Gate {
  /**
   * What a call waits for at this gate.
   *
   * - `'service'`: for a service to accept calls again. Other keys may use the call's lane meanwhile, and the gate is
   *   checked again afterwards.
   * - `'turn'`: for its position in a line. The call keeps its lane, and has passed the gate when the wait ends.
   */
  readonly waitsFor: 'service' | 'turn'
  /** Returns a promise if the call must wait. */
  ask(members: Deliveries, caller: Caller): Promise<unknown> | undefined
}

const COOLDOWN: Gate = { waitsFor: 'service', ask: (members, { step }) => step.cooldowns.waitFor(members) }
const RATE: Gate = { waitsFor: 'turn', ask: (members, caller) => caller.pay(members) }

export const GATES: readonly Gate[] = [COOLDOWN, RATE]
