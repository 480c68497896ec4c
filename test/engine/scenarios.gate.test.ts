/** The scenarios of the engine. Those of one operator are in its folder below `test/operators`. */
import { describe } from 'vitest'
import { testInMemory } from '../support/engine-scenarios.js'
import { asyncContexts } from './scenarios/async-contexts.js'
import { autoAck } from './scenarios/auto-ack.js'
import { calledOffWork } from './scenarios/called-off-work.js'
import { claimsAndWork } from './scenarios/claims-and-work.js'
import { closing } from './scenarios/closing.js'
import { composedFlows } from './scenarios/composed-flows.js'
import { leaseLimits } from './scenarios/lease-limits.js'
import { leases } from './scenarios/leases.js'
import { leaving } from './scenarios/leaving.js'
import { listeners } from './scenarios/listeners.js'
import { outages } from './scenarios/outages.js'
import { partitions } from './scenarios/partitions.js'
import { refusals } from './scenarios/refusals.js'
import { settling } from './scenarios/settling.js'
import { silence } from './scenarios/silence.js'
import { whatHandlersReturn } from './scenarios/what-handlers-return.js'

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
