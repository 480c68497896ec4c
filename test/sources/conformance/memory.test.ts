import { memoryBackend } from 'millrace/memory'
import { onFakeClock } from '../../support/fake-clock.js'
import { itSlowIf } from '../../support/slow.js'
import { runConformance } from './runner.js'

const OF_SIZE =
  /10 00[01]|thousand|many (times|pages)|200 (interleavings|messages)|16 MiB|127 to 1000|batch over the limit|all delays/

runConformance({ name: 'memory', backend: () => memoryBackend(), fakeClock: onFakeClock }, itSlowIf(OF_SIZE))
