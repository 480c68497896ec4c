/**
 * Scenarios in real time that no backend can get wrong. They use the bench of the conformance suite, and run once, in memory.
 */
import { memoryBackend } from 'millrace/memory'
import { registerConcern } from '../../src/testing/conformance/kit.js'
import { ALL, sharing } from '../support/share.js'
import { asyncContexts } from './scenarios/async-contexts.js'
import { autoAck } from './scenarios/auto-ack.js'
import { batches } from './scenarios/batches.js'
import { calledOffWork } from './scenarios/called-off-work.js'
import { claimsAndWork } from './scenarios/claims-and-work.js'
import { closing } from './scenarios/closing.js'
import { composedFlows } from './scenarios/composed-flows.js'
import { failurePolicies } from './scenarios/failure-policies.js'
import { leases } from './scenarios/leases.js'
import { leaving } from './scenarios/leaving.js'
import { listeners } from './scenarios/listeners.js'
import { outages } from './scenarios/outages.js'
import { refusals } from './scenarios/refusals.js'
import { settling } from './scenarios/settling.js'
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
  leases,
  leaving,
  listeners,
  outages,
  refusals,
  settling,
  whatHandlersReturn,
]

const options = { name: 'memory', backend: () => memoryBackend(), ...sharing(ALL) }

options.describe('the engine', () => {
  for (const concern of CONCERNS) registerConcern(options, concern)
})
