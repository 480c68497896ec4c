/**
 * Lists the checks ("gates") that can delay a call of a user's function: first the cooldown after a `RetryAfter`, and
 * then a `rateLimit`. `Calls.attempt` in `work.ts` runs them in this order before each call. After a wait it starts
 * again from the first check, because a new cooldown may have begun meanwhile.
 */
import type { Deliveries } from '../delivery/delivery.ts'
import type { Step } from './step.ts'

/** The work on one message or batch, which is about to call the user's function. */
interface Caller {
  readonly step: Step
  /** Counts one call against the upstream `rateLimit` operators. Returns a promise if the call must wait for them. */
  pay(members: Deliveries): Promise<void> | undefined
}

export interface Gate {
  /**
   * What a delayed call waits for.
   *
   * - `'service'`: for the called service to accept calls again. Other keys may use the call's concurrency slot
   *   meanwhile, and this check is repeated after the wait.
   * - `'turn'`: for its turn at a rate limit. The call keeps its concurrency slot, and this check is not repeated.
   */
  readonly waitsFor: 'service' | 'turn'
  /** Returns a promise if the call must wait. */
  ask(members: Deliveries, caller: Caller): Promise<unknown> | undefined
}

const COOLDOWN: Gate = { waitsFor: 'service', ask: (members, { step }) => step.cooldowns.waitFor(members) }
const RATE: Gate = { waitsFor: 'turn', ask: (members, caller) => caller.pay(members) }

export const GATES: readonly Gate[] = [COOLDOWN, RATE]
