/** The parts of a bench: scenarios, contenders and their samples. */

/** The result of one run: a throughput, latencies, or other amounts. */
export type Sample = (
  | { readonly operations: number; readonly elapsedMs: number; readonly cpuUs?: number }
  | { readonly latenciesMs: readonly number[] }
  | { readonly amounts: Amounts }
) & { readonly amounts?: Amounts }

/** Quantities by the title of their column, with the unit. */
export type Amounts = Readonly<Record<string, number>>

/** The samples of each contender, one for each round. */
export type Samples = ReadonlyMap<string, readonly Sample[]>

export interface Contender {
  readonly name: string
  /** Runs before the warm-up round, and is not measured. */
  readonly setUp?: () => Promise<void>
  /** Runs one round. It prepares its own queue, and measures only the work of the scenario. */
  readonly run: () => Promise<Sample>
  /** Runs after the last round, also when one has failed. */
  readonly tearDown?: () => Promise<void>
}

/** How many times the operations of the baseline this contender should do in a second. */
export interface Goal {
  readonly contender: string
  readonly ratio: number
}

export interface Scenario {
  readonly title: string
  readonly contenders: readonly Contender[]
  /** The name of the contender that the others are compared with. */
  readonly baseline: string
  readonly goal?: Goal | undefined
  /** Measured rounds. Default: those of the bench. */
  readonly rounds?: number
  /** Leaves out the warm-up round, which would hide memory that only the first run keeps. */
  readonly isCold?: boolean
  /**
   * Collects no garbage between the runs. When a collection finds no object of a class, Node throws away the optimised code for
   * it. So a short run would measure the compiler.
   */
  readonly staysWarm?: boolean
}

export interface Bench {
  readonly title: string
  /** The content of each message, in words. */
  readonly payload: string
  /** The crashes that messages survive, in words. */
  readonly durability: string
  /** The packages whose versions the header names. */
  readonly packages: readonly string[]
  /** Other facts that a fair comparison needs. */
  readonly notes?: readonly string[]
  readonly scenarios: readonly Scenario[]
  /** Measured rounds of scenarios that set none. Default 7. */
  readonly rounds?: number
}

/** Times `operations` operations by the clock, and by the processor time of this process, which a busy host changes less. */
export async function timed(operations: number, work: () => Promise<unknown>): Promise<Sample & { cpuUs: number }> {
  const before = process.cpuUsage()
  const began = performance.now()
  await work()
  const elapsedMs = performance.now() - began
  const { user, system } = process.cpuUsage(before)
  return { operations, elapsedMs, cpuUs: user + system }
}
