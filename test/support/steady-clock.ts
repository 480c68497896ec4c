/** Steady time for a test file. `steady-time.ts` stands apart, because child programs must not import Vitest. */
import { beforeAll } from 'vitest'
import { keepSteadyTime } from './steady-time.ts'

/** Call this at the top of a file or of a group that fakes no timers. Its tests then run in steady time. */
export function ignoreStalls(): void {
  beforeAll(keepSteadyTime)
}
