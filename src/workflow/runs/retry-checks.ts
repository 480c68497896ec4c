/**
 * Checks the options of `workflow.retry` before the request is stored, and predicts what the retry will do.
 *
 * A worker carries out the retry later, and has no way to report an error to the caller. So the calling process
 * simulates the retry on an in-memory copy of the run's history.
 */
import { describeValue, InvalidOptionError } from '../../contract/errors/errors.ts'
import { listOfNames } from '../errors.ts'
import type { History } from '../stored/history.ts'
import type { RetryRequest, RunRecord } from '../stored/record.ts'
import { retryable } from '../stored/retryable.ts'
import { hasEffects, hasMessages, isSuccess, type Step, withoutNumber } from '../stored/step.ts'
import { failuresToRetry, stepsAfter } from './retry.ts'

const MAX_SHOWN_NAMES = 10

/**
 * Validates a retry, and rejects with an `InvalidOptionError` if it cannot do what the options ask for. Resolves to
 * `'replaying'` if the run has failed steps, but a retry without `step` or `repeat` will not run any of them again.
 */
export async function checkRetry(
  record: RunRecord,
  { step, repeat }: Pick<RetryRequest, 'step' | 'repeat'>,
  readHistory: () => Promise<History>,
): Promise<'retrying' | 'replaying'> {
  const isPlain = step === undefined && !repeat?.length
  const isOfUndos = retryable(record) === 'undos'
  if (isPlain && (isOfUndos || record.failedStep !== undefined)) return 'retrying'
  if (isOfUndos) throw cannotRepeat(repeat?.[0] as string, [])
  const history = await readHistory()
  const failed = [...history.ended].flatMap(([name, each]) => (hasEffects(each) && !isSuccess(each) ? name : []))
  const refusal = step !== undefined && refusalOf(history, step, failed, repeat)
  if (refusal) throw cannotRetry(step, refusal)
  const names = failuresToRetry(record, history, step)
  const handled = failed.filter((name) => !names.includes(name))
  history.add({ type: 'retried', names, at: 0 })
  checkRepeat(history, repeat ?? [], handled)
  return isPlain && handled.length > 0 && handled.length === failed.length ? 'replaying' : 'retrying'
}

/** Returns why a retry with `step` is refused, or `undefined` if it is accepted. */
function refusalOf(history: History, step: string, failed: string[], repeat?: readonly string[]): string | undefined {
  if (!failed.includes(step)) return `it has no failed input. The steps with failures are: ${listOf(failed)}`
  const later = stepsAfter(history, step).filter(({ kind }) => kind !== 'sleep')
  const names = [...new Set(later.map(({ name }) => withoutNumber(name)))]
  // Steps that share a name, as in a loop, are only distinguished by numbers such as `pay#2`. The retry could not tell
  // which stored result belongs to which of those calls.
  const isOfLoop = (name: string) => history.allEnded.some((each) => each.name === `${name}#2` && hasEffects(each))
  const ofLoop = names.find((name) => !repeat?.includes(name) && isOfLoop(name))
  if (ofLoop !== undefined)
    return `step ${describeValue(ofLoop)} began after it, and several calls have that name, so a retry cannot tell which stored result belongs to which call. If all those calls may run again, name the step in "repeat". Otherwise start a new run with the failed inputs`
  if (names.length === 0 || repeat) return undefined
  return `these steps began after it, so their results may depend on its failures: ${listOf(names)}. Name the steps that must run again in "repeat", or pass an empty list (--no-repeat in the CLI) to keep all their results`
}

/**
 * Throws if a name in `repeat` matches no step that can be repeated. With a misspelt name, the retry would keep the
 * step's old result, and the run could finish with no way to retry it again.
 */
function checkRepeat(history: History, repeat: readonly string[], handled: readonly string[]): void {
  const repeatable = [...stepsBehindFailures(history), ...[...history.retried.values()].filter(hasMessages)]
  // Accept any name if the retry involves child runs, because their steps are not in this history.
  if (repeatable.some(({ kind }) => kind === 'workflow')) return
  const allNames = new Set(history.allEnded.map(({ name }) => name))
  const known = repeatable.map(({ name }) => (allNames.has(withoutNumber(name)) ? withoutNumber(name) : name))
  const unknown = repeat.find((name) => !known.includes(name))
  if (unknown !== undefined) throw cannotRepeat(unknown, [...new Set(known)], handled.includes(unknown))
}

export function cannotRetry(step: string, why: string): Error {
  const message = `cannot retry step ${describeValue(step)}: ${why}`
  return new InvalidOptionError('retry.step', step, 'a step that can run again', message)
}

function cannotRepeat(name: string, known: readonly string[], isHandled = false): Error {
  const why = isHandled
    ? 'The workflow function has handled the failure of that step. To run its failed inputs again, pass it as "step"'
    : `"repeat" accepts only failed jobs and steps that began after the failure. Those are: ${listOf(known)}`
  const expected = 'a failed job, or a step that began after the failure'
  return new InvalidOptionError('retry.repeat', name, expected, `cannot repeat ${describeValue(name)}. ${why}`)
}

function stepsBehindFailures({ passes }: History): Step[] {
  const ofLastPass = passes
    .slice(-1)
    .flatMap(({ history, laterSteps }) => laterSteps.flatMap((name) => history.ended.get(name) ?? []))
  return [...ofLastPass, ...passes.flatMap(({ setAside }) => [...setAside.values()])].filter(hasEffects)
}

function listOf(names: readonly string[]): string {
  return listOfNames(names, MAX_SHOWN_NAMES) || 'none'
}
