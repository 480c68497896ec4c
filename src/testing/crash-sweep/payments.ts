/**
 * Two extra checks of `crashSweep`, which `case.ts` runs. They apply to side effects that the test declares with the
 * `undoneBy` option. Such effects must happen exactly once, and are called *payments* here. The first check finds a
 * workflow that pays in another way after a payment that seemed to fail, but had succeeded. The second finds two
 * different payments with the same idempotency key.
 *
 * Effects without `undoneBy` are exempt. Sending a text message after a seemingly failed email is no mistake, and
 * neither is one email for two steps.
 */
import type { Attempt } from './attempt.ts'
import type { Effect } from './effects.ts'
import type { Mistake } from './findings.ts'

type Payment = Effect & { readonly attempt: Attempt }

function paymentsIn(effects: readonly Effect[]): Payment[] {
  return effects.filter((effect): effect is Payment => effect.undoneBy !== undefined && effect.attempt !== undefined)
}

/**
 * Finds a workflow that pays in another way after a payment only seemed to fail, because `crashSweep` simulated a lost
 * response. A *payment* is a side effect with `undoneBy`. The workflow's normal later payments also follow that
 * failure, so a payment counts only if the workflow does not make it when no fault is injected.
 */
export async function findSecondPayment(
  standing: readonly Effect[],
  playUndisturbed: () => Promise<readonly Effect[]>,
): Promise<Mistake | undefined> {
  const payments = paymentsIn(standing)
  const failed = payments.find(({ attempt, number }) => attempt.failedEffect === number)
  const later = failed ? payments.slice(payments.indexOf(failed) + 1) : []
  if (!failed || later.length === 0) return undefined
  // Compare payments by step and position, because their names may contain a UUID that differs between cases.
  const usual = paymentsIn(await playUndisturbed())
  const second = later.find(
    ({ attempt, number }) => !usual.some((each) => each.attempt.step === attempt.step && each.number === number),
  )
  if (!second) return undefined
  const { step } = failed.attempt
  const message =
    `Step "${step}" took effect with "${failed.name}" and then failed, and "${second.name}" took its place. The run succeeded with ` +
    `both effects applied. A request can succeed although its response is lost. Before you fall back, ask the service whether the first request succeeded, or undo it with "${failed.undoneBy}".`
  return { kind: 'twice', step, message }
}

/**
 * Finds two different payments (side effects with `undoneBy`) with the same idempotency key. Call it only for the case
 * without faults, because after a failure another step may legitimately retry with the same key.
 */
export function findSharedKey(effects: readonly Effect[]): Mistake | undefined {
  const payments = paymentsIn(effects).filter(
    ({ key, mayShareKey, attempt }) => key !== undefined && !mayShareKey && attempt.isComplete,
  )
  for (const [index, first] of payments.entries()) {
    const repeat = [...first.repeats].find((attempt) => attempt && attempt.id !== first.attempt.id && !attempt.isUndo)
    const second = repeat
      ? { ...first, attempt: repeat }
      : payments.slice(index + 1).find((each) => isSameRequest(first, each))
    if (!second) continue
    const [one, other] = [first, second].map(({ name, attempt }) => `"${name}" of step "${attempt.step}"`)
    const message = `The effects ${one} and ${other} share an idempotency key, so the service drops or refuses the second. Give each its own key. If you share it on purpose, give the effect the option mayShareKey.`
    return { kind: 'twice', step: second.attempt.step, message }
  }
  return undefined
}

/**
 * Returns whether two effects are the same kind of request with the same key. Different services may legitimately get
 * the same key, so both must also come from the same method of a fake, and their names must start with the same word.
 */
function isSameRequest(one: Effect, other: Effect): boolean {
  return one.key === other.key && one.caller === other.caller && one.name.split(' ')[0] === other.name.split(' ')[0]
}
