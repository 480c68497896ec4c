/** Options of all benches: fewer messages for a trial, and the choice of scenarios. */
import type { Sample, Scenario } from './scenario.ts'

/** `BENCH_SHARE=0.01 npm run bench -- stages` is a trial: a hundredth of the messages, in one round without a warm-up. */
const SHARE = Number(process.env['BENCH_SHARE'] ?? 1)
export const isTrial = SHARE < 1

export const ROUNDS = 5

/** The system tests run each bench as a trial. So pass each number of messages and each long duration through this. */
export function scaled(count: number): number {
  return Math.max(1, Math.round(count * SHARE))
}

/** `npm run bench -- payloads postgres: '100 kB'` runs the scenarios that have these words in their titles. */
export function chosen(scenarios: readonly Scenario[], words = process.argv.slice(2)): Scenario[] {
  return scenarios.filter(({ title }) => words.every((word) => title.includes(word)))
}

/** The choices that the words name. If they name none, the usual ones. */
export function chosenOf<T extends string>(
  words: readonly string[],
  choices: readonly T[],
  usual = choices,
): readonly T[] {
  const named = choices.filter((choice) => words.includes(choice))
  return named.length > 0 ? named : usual
}

/** A misspelt word would otherwise choose nothing, and so start the whole bench. */
export function refuseUnknown(words: readonly string[], known: readonly string[]): void {
  const unknown = words.find((word) => !known.includes(word))
  if (unknown) throw new RangeError(`a word must be one of ${known.join(', ')}, not ${unknown}`)
}

/** The same for all contenders. By a number of messages, a fast one would get less time than the compiler needs. */
const WARM_UP_MS = scaled(2_000)

/**
 * Works without a sample first. When the runner collects the garbage of a closed connection, Node throws away the optimised
 * code for its objects. So the first seconds on a new connection measure the compiler.
 */
export async function warm(count: number, run: (count: number) => Promise<Sample>): Promise<Sample> {
  const endsAt = performance.now() + WARM_UP_MS
  while (performance.now() < endsAt) await run(Math.ceil(count / 2))
  return run(count)
}

/** Runs with a new connection. */
export async function withConnection<A, C extends { close(): Promise<unknown> }, R>(
  product: { connect(address: A): Promise<C> },
  address: A,
  work: (connection: C) => Promise<R>,
): Promise<R> {
  const connection = await product.connect(address)
  try {
    return await work(connection)
  } finally {
    await connection.close()
  }
}
