/** Standard queues on a second emulator. `sqs.system.test.ts` runs the same tests on the first. */
import { it } from 'vitest'
import { isMissing, MOTO } from '../../scripts/programs.js'
import { keepsPromises } from './promises.system.js'
import { MOTO_STOPS, motoRig } from './rigs/sqs.js'

if (isMissing(MOTO)) it.skip('moto is not installed', () => {})
else await keepsPromises(motoRig, ['standard'], MOTO_STOPS)
