/**
 * The rules for effects that name an undo, such as payments. A service must carry out each of them exactly once.
 *
 * Other effects may stay, so a text message in the place of a failed mail is no mistake, and neither is one mail for two steps.
 */
import type { Attempt } from './attempt.ts'
import type { Effect } from './effects.ts'
import type { Mistake } from './findings.ts'

type Payment = Effect & { readonly attempt: Attempt }

function paymentsIn(effects: readonly Effect[]): Payment[] {
  return effects.filter((effect): effect is Payment => effect.undoneBy !== undefined && effect.attempt !== undefined)
}

/**
 * Finds a payment that takes the place of one whose answer the sweep has turned into a failure. The rest of the run's work also
 * follows that failure, so only a payment that the undisturbed run lacks counts.
 */
export async function findSecondPayment(
  standing: readonly Effect[],
  playUndisturbed: () => Promise<readonly Effect[]>,
): Promise<Mistake | undefined> {
  const payments = paymentsIn(standing)
  const failed = payments.find(({ attempt, number }) => attempt.failedEffect === number)
  const later = failed ? payments.slice(payments.indexOf(failed) + 1) : []
  if (!failed || later.length === 0) return undefined
  // A name may hold a UUID, which differs from case to case.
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

/** Ask only in the undisturbed case. After a failure, another step may well try again under the same key. */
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

/** Several services may get one key. So the calls must come from one method of a fake, and their names must begin with one word. */
function isSameRequest(one: Effect, other: Effect): boolean {
  return one.key === other.key && one.caller === other.caller && one.name.split(' ')[0] === other.name.split(' ')[0]
}
