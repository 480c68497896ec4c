/** Standard queues on a second emulator. `sqs.system.test.ts` runs the same tests on the first. */
import { it } from 'vitest'
import { isMissing, MOTO } from '../../scripts/programs.js'
import { MOTO_STOPS, motoRig } from '../support/broker/rigs/sqs.js'
import { keepsPromises } from './promises.system.js'

if (isMissing(MOTO)) it.skip('moto is not installed', () => {})
else await keepsPromises(motoRig, ['standard'], MOTO_STOPS)
