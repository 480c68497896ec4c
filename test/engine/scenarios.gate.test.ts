/** The scenarios of the engine. Those of one operator are in its folder below `test/operators`. */
import { describe } from 'vitest'
import { testInMemory } from '../support/engine-scenarios.ts'
import { asyncContexts } from './scenarios/async-contexts.ts'
import { autoAck } from './scenarios/auto-ack.ts'
import { calledOffWork } from './scenarios/called-off-work.ts'
import { claimsAndWork } from './scenarios/claims-and-work.ts'
import { closing } from './scenarios/closing.ts'
import { composedFlows } from './scenarios/composed-flows.ts'
import { leaseLimits } from './scenarios/lease-limits.ts'
import { leases } from './scenarios/leases.ts'
import { leaving } from './scenarios/leaving.ts'
import { listeners } from './scenarios/listeners.ts'
import { outages } from './scenarios/outages.ts'
import { partitions } from './scenarios/partitions.ts'
import { refusals } from './scenarios/refusals.ts'
import { settling } from './scenarios/settling.ts'
import { silence } from './scenarios/silence.ts'
import { whatHandlersReturn } from './scenarios/what-handlers-return.ts'

const CONCERNS = [
  asyncContexts,
  autoAck,
  calledOffWork,
  claimsAndWork,
  closing,
  composedFlows,
  leaseLimits,
  leases,
  leaving,
  listeners,
  outages,
  partitions,
  refusals,
  settling,
  silence,
  whatHandlersReturn,
]

describe('the engine', () => {
  for (const concern of CONCERNS) testInMemory(concern)
})
