/**
 * The waits before a call. `Calls.attempt` asks the gates in this order, and begins anew after each wait.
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
   * - `'service'`: the call waits for its service. Other keys may use its lane meanwhile, and it asks this gate again afterwards.
   * - `'turn'`: the call waits for its turn. It keeps its lane, and has passed this gate afterwards.
   */
  readonly waitsFor: 'service' | 'turn'
  /** Returns a promise if the call must wait. */
  ask(members: Deliveries, caller: Caller): Promise<unknown> | undefined
}

const COOLDOWN: Gate = { waitsFor: 'service', ask: (members, { step }) => step.cooldowns.waitFor(members) }
const RATE: Gate = { waitsFor: 'turn', ask: (members, caller) => caller.pay(members) }

export const GATES: readonly Gate[] = [COOLDOWN, RATE]
