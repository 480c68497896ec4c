/**
 * Scenarios that no backend can get wrong. They use the bench of the conformance suite, and run in memory on the fake clock.
 */
import { memoryBackend } from 'millrace/memory'
import { describe, it } from 'vitest'
import { registerConcern } from '../../src/testing/conformance/kit.js'
import { onFakeClock } from '../support/fake-clock.js'
import { asyncContexts } from './scenarios/async-contexts.js'
import { autoAck } from './scenarios/auto-ack.js'
import { batches } from './scenarios/batches.js'
import { calledOffWork } from './scenarios/called-off-work.js'
import { claimsAndWork } from './scenarios/claims-and-work.js'
import { closing } from './scenarios/closing.js'
import { composedFlows } from './scenarios/composed-flows.js'
import { failurePolicies } from './scenarios/failure-policies.js'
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
  batches,
  calledOffWork,
  claimsAndWork,
  closing,
  composedFlows,
  failurePolicies,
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

const options = { name: 'memory', backend: () => memoryBackend(), fakeClock: onFakeClock, describe, it }

describe('the engine', () => {
  for (const concern of CONCERNS) registerConcern(options, 'engine', concern)
})
