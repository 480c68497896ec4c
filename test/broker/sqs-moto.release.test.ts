/** Standard queues on a second emulator. `sqs.long.test.ts` runs the same tests on the first. */
import { it } from 'vitest'
import { isMissing, MOTO } from '../../scripts/programs.js'
import { MOTO_STOPS, motoRig } from '../support/broker/rigs/sqs.ts'
import { keepsPromises } from './promises.real-time.ts'

if (isMissing(MOTO)) it.skip('moto is not installed', () => {})
else await keepsPromises(motoRig, ['standard'], MOTO_STOPS)
