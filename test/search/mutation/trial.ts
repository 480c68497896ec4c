/**
 * Decides whether the tests catch one mutant.
 *
 * One failure proves nothing: an earlier mutant may have damaged the process, or the machine may be slow. So the test must then pass
 * without the mutant, and fail with it once more.
 */
import type { Passed } from './runner.ts'
import type { Test } from './survey.ts'
import type { Worker } from './worker.ts'

export interface Verdict {
  readonly outcome: 'caught' | 'hung' | 'survived' | 'unreached' | 'undecided'
  readonly test?: Test
}

/** Runs the tests until one catches the mutant. */
export async function judge(worker: Worker, mutant: number, tests: readonly Test[]): Promise<Verdict> {
  let verdict: Verdict = { outcome: 'survived' }
  let left = tests
  while (left[0]) {
    const { file } = left[0]
    // Each play loads its file again. So the longer a mutant survives, the more tests of that file run together.
    const next = left.slice(0, 8 + 4 * (tests.length - left.length))
    const group = next.filter((test) => test.file === file).sort((one, other) => one.index - other.index)
    const limits = Object.fromEntries(group.map((test) => [test.index, firstLimitOf(test)]))
    const reply = await worker.play({ file, mutant, limits })
    if (!reply) return { outcome: 'undecided', test: left[0] }
    const played = reply.failure ? group.slice(0, reply.passed.length + 1) : group
    left = left.filter((test) => !played.includes(test))
    if (!reply.failure) continue
    const test = played.at(-1) as Test
    const outcome = await confirm(worker, mutant, test)
    if (outcome === 'undecided') verdict = { outcome, test }
    else if (outcome !== 'survived') return { outcome, test }
  }
  return verdict
}

async function confirm(worker: Worker, mutant: number, test: Test): Promise<Verdict['outcome']> {
  const control = (await playControl(worker, test)) ?? (await playControl(worker, test))
  // The limit follows the control, and so the speed that the machine has now.
  const reply =
    control && (await worker.play({ file: test.file, mutant, limits: { [test.index]: finalLimitOf(control) } }))
  if (!reply) return 'undecided'
  if (!reply.failure) return 'survived'
  return reply.failure.hangs ? 'hung' : 'caught'
}

/** Plays a test without a mutant. If it fails, replaces the process and fulfils with `undefined`. */
async function playControl(worker: Worker, test: Test): Promise<Passed | undefined> {
  const reply = await worker.play({ file: test.file, limits: { [test.index]: finalLimitOf(test) } })
  if (reply && !reply.failure) return reply.passed[0]
  await worker.reset()
  return undefined
}

/** `marbles` reports a deadlock by itself after a second, which saves a new process. */
function firstLimitOf({ ms }: Passed): number {
  return 1_250 + 5 * ms
}

/** A mutant that only wastes work must stay below this limit. */
function finalLimitOf({ ms }: Passed): number {
  return 3_000 + 20 * ms
}
