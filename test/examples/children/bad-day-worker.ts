/** The worker of the example, with time limits that a stall of the machine does not end. */
import { keepSteadyTime } from '../../support/steady-time.js'

keepSteadyTime()
await import('../../../examples/bad-day/worker.js')
