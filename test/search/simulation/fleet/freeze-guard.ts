/** Promises that wake each other for ever would freeze a real worker. No timer can notice that, but such a loop keeps reading the clock. */
import { world } from '../world.ts'

const MAX_READS_IN_ONE_EVENT = 200_000

/** Ends the process with the stack of the loop. */
export function exitIfFrozen(): void {
  const { now } = performance
  let [step, reads] = [0, 0]
  performance.now = () => {
    reads = step === world.steps ? reads + 1 : 0
    step = world.steps
    if (reads < MAX_READS_IN_ONE_EVENT) return now()
    Error.stackTraceLimit = 20
    console.trace(`${world.current.name} loops without letting time pass, ${world.elapsedMs} ms into the play`)
    return process.exit(1)
  }
}
