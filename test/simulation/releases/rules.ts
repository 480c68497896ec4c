/**
 * Says where the later release serves a program worse than the earlier one.
 *
 * Jitter alone changes each figure. So a difference counts only if the *best* play of the later release is clearly worse than the
 * *worst* play of the earlier one.
 */

/** What the user of a program sees in one play. */
export interface Outcome {
  readonly dead: number
  readonly unfinished: number
  readonly paid: number
  /** The waits last from the enqueue to the ack or the dead letter. `overtaken` counts the messages that a later one has passed. */
  readonly tenants: readonly { readonly meanMs: number; readonly longestMs: number; readonly overtaken: number }[]
  /** The error that has ended a worker. */
  readonly crash: string | undefined
}

export interface Regression {
  readonly rule: string
  /** Absent if the figure belongs to the whole program. */
  readonly tenant?: number | undefined
  readonly detail: string
}

interface Figure {
  readonly rule: string
  readonly tenant?: number
  readonly name: string
  readonly of: (outcome: Outcome) => number
  /** The most that is no regression. */
  readonly allowed: (before: number) => number
}

/** A wait may grow by one backoff or one window of a short quota. */
const longerWait = (ms: number) => 1.5 * ms + 2_000

const OF_PROGRAM: readonly Figure[] = [
  { rule: 'no worker fails', name: 'failed workers', of: ({ crash }) => (crash ? 1 : 0), allowed: (n) => n },
  { rule: 'no more dead letters', name: 'dead letters', of: ({ dead }) => dead, allowed: (n) => 1.25 * n + 1 },
  { rule: 'the work ends', name: 'unfinished messages', of: (play) => play.unfinished, allowed: (n) => 1.25 * n },
  { rule: 'no more paid calls', name: 'paid calls', of: ({ paid }) => paid, allowed: (n) => 1.25 * n + 16 },
]

function figuresOf(tenant: number): Figure[] {
  const figure = (rule: string, name: string, field: keyof Outcome['tenants'][number], allowed: Figure['allowed']) => ({
    rule,
    tenant,
    name: `${name} of tenant ${tenant}`,
    of: ({ tenants }: Outcome) => tenants[tenant][field],
    allowed,
  })
  return [
    figure('no key waits longer', 'mean wait in ms', 'meanMs', longerWait),
    figure('no key waits longer', 'longest wait in ms', 'longestMs', longerWait),
    // A program that has lost its order already cannot rely on it.
    figure('each key keeps its order', 'overtaken messages', 'overtaken', (n) => (n === 0 ? 0 : Infinity)),
  ]
}

/** Takes the plays of one program on each release. */
export function regressionsOf(before: readonly Outcome[], after: readonly Outcome[]): Regression[] {
  const figures = [...OF_PROGRAM, ...before[0].tenants.flatMap((_, tenant) => figuresOf(tenant))]
  return figures.flatMap(({ rule, tenant, name, of, allowed }) => {
    const [worst, best] = [Math.max(...before.map(of)), Math.min(...after.map(of))]
    return best > allowed(worst)
      ? [{ rule, tenant, detail: `${name}: at most ${worst} before, at least ${best} after` }]
      : []
  })
}
