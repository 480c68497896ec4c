import { memoryBackend } from 'millrace/memory'
import { onFakeClock } from '../../support/fake-clock.ts'
import { type Filter, runConformance } from './runner.ts'

export const OF_SIZE: Filter = ({ title }) =>
  /10 00[01]|thousand|many (times|pages)|200 (interleavings|messages)|16 MiB|127 to 1000|batch over the limit|all delays/.test(
    title,
  )

export function memoryConformance(filter: Filter): void {
  runConformance({ name: 'memory', filter, backend: () => memoryBackend(), fakeClock: onFakeClock })
}
