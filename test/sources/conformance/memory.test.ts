import { memoryBackend } from 'millrace/memory'
import { onFakeClock } from '../../support/fake-clock.js'
import { runConformance } from './runner.js'

runConformance({ name: 'memory', backend: () => memoryBackend(), fakeClock: onFakeClock })
