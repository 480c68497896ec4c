/** Plays the chains of `../../chains` on one release, in a process of its own. Prints what a user would see of each. */
import { planOf } from '../../chains/plan.js'
import { play } from '../../chains/play.js'
import { faultsOf } from '../../chains/rules.js'

export interface Order {
  readonly from: number
  readonly count: number
}

export interface Seen {
  readonly handled: number[]
  /** The payload and the instant of each abort. */
  readonly aborted: string[]
  readonly left: Record<number, string>
  readonly warnings: string[]
  readonly endedAt: number | undefined
  readonly isCancelled: boolean
  readonly faults: string[]
}

const uncaught: unknown[] = []

async function see(seed: number): Promise<Seen> {
  const plan = planOf(seed)
  const outcome = await play(plan)
  if (uncaught.length > 0) throw uncaught.splice(0)[0]
  const { calls, handled, left, warnings, endedAt, cancelledAt } = outcome
  return {
    handled: handled.toSorted((one, other) => one - other),
    aborted: calls.flatMap(({ payload, abortedAt }) => (abortedAt === undefined ? [] : `${payload} at ${abortedAt}`)),
    left,
    warnings: [...new Set(warnings.map((warning) => warning.split(':')[0]))].sort(),
    endedAt,
    isCancelled: cancelledAt !== undefined,
    faults: faultsOf(plan, outcome),
  }
}

function crashOf(error: unknown): Seen {
  const nothing = { handled: [], aborted: [], left: {}, warnings: [], endedAt: undefined, isCancelled: false }
  return { ...nothing, faults: [`the play throws no error, but got ${error}`] }
}

// Stacks would take most of the time.
Error.stackTraceLimit = 0
const { from, count }: Order = JSON.parse(process.argv[2] as string)
// An earlier release may throw where no code can catch it.
process.on('uncaughtException', (error) => uncaught.push(error))
const all: Seen[] = []
for (let seed = from; seed < from + count; seed += 1) all.push(await see(seed).catch(crashOf))
// It may also leave a real timer running.
process.stdout.write(JSON.stringify(all), () => process.exit())
