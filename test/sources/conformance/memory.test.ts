import { memoryBackend } from 'millrace/memory'
import { onFakeClock } from '../../support/fake-clock.js'
import { itSlowIf } from '../../support/slow.js'
import { runConformance } from './runner.js'

const OF_SIZE = /10 000|thousand|many times|200 interleavings/

runConformance({ name: 'memory', backend: () => memoryBackend(), fakeClock: onFakeClock }, itSlowIf(OF_SIZE))
