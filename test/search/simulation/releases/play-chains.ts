/** Plays the chains of `../../chains` on one release, in a process of its own. Prints what a user would see of each. */
import { planOf } from '../../chains/plan.ts'
import { play } from '../../chains/play.ts'
import { faultsOf } from '../../chains/rules.ts'

/** A message is named by its payload. */
export interface Seen {
  /** The error of the sink. */
  readonly error: string | undefined
  /** The messages whose jobs have finished, sorted. */
  readonly handled: number[]
  /** The same, in the order of their ends. */
  readonly order: number[]
  /** Sorted. */
  readonly acked: number[]
  /** The messages that are still in their queue, as in `'ready 1'`, with the attempt. */
  readonly left: Record<number, string>
  /** What has reached the sink. */
  readonly results: unknown[]
  /** The message and the instant of each call, and of each abort. */
  readonly calledAt: string[]
  readonly abortedAt: string[]
  /** When the sink has ended. */
  readonly endedAt: number | undefined
  /** When the cancel came, or an operator downstream has left. */
  readonly cancelledAt: number | undefined
  /** Their codes, sorted. */
  readonly warnings: string[]
  readonly faults: string[]
}

const uncaught: unknown[] = []
const sorted = (payloads: number[]) => payloads.toSorted((one, other) => one - other)

async function see(seed: number): Promise<Seen> {
  const plan = planOf(seed)
  const outcome = await play(plan)
  if (uncaught.length > 0) throw uncaught.splice(0)[0]
  const { error, calls, handled, acked, left, results, endedAt, cancelledAt, warnings } = outcome
  return {
    error,
    handled: sorted(handled),
    order: handled,
    acked: sorted(acked),
    left,
    results,
    calledAt: calls.map(({ payload, beganAt }) => `${payload} at ${beganAt}`),
    abortedAt: calls.flatMap(({ payload, abortedAt }) => (abortedAt === undefined ? [] : `${payload} at ${abortedAt}`)),
    endedAt,
    cancelledAt,
    warnings: warnings.map((warning) => warning.split(':')[0]).sort(),
    faults: faultsOf(plan, outcome),
  }
}

function crashOf(error: unknown): Seen {
  const lists = { handled: [], order: [], acked: [], left: {}, results: [], calledAt: [], abortedAt: [], warnings: [] }
  return {
    ...lists,
    error: `${error}`,
    endedAt: undefined,
    cancelledAt: undefined,
    faults: ['the play throws no error'],
  }
}

// Stacks would take most of the time.
Error.stackTraceLimit = 0
// A release may throw where no code can catch it.
process.on('uncaughtException', (error) => uncaught.push(error))
const all: Seen[] = []
for (const seed of JSON.parse(process.argv[2] as string)) all.push(await see(seed).catch(crashOf))
// It may also leave a real timer running.
process.stdout.write(JSON.stringify(all), () => process.exit())
