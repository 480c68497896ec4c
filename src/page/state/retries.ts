/**
 * Runs or gives up waiting retries. The dashboard first lists all of them, and then names each in its requests. So one click reaches no
 * message twice, although it may fail again meanwhile.
 */
import type { RetryList, RetryQuery } from '../../http/dashboard/answers.js'
import { urlOf } from '../text/address.js'
import { count, counted } from '../text/format.js'
import type { Label } from '../text/labels.js'
import { describeFailure } from './actions.js'
import { get, post, type RequestError, SLOW_MS } from './api.js'
import { readAgain, unfinished } from './live.js'
import { notify } from './overlays.js'

export type RetryChoice = Omit<RetryQuery, 'after'>

/** The retries of one choice, in the steps of their listing. */
export interface Listed {
  readonly steps: readonly RetryList['retries'][]
  readonly total: number
}

const RESULTS = {
  'run-retries': (messages: string) => `Made ${messages} ready.`,
  'give-up-retries': (messages: string) => `Gave up ${messages}. The dead letters have the errors.`,
}

export async function runRetries(queue: string, choice: RetryChoice): Promise<void> {
  const listed = await listRetries(queue, choice)
  if (listed) await endRetries(queue, 'run-retries', listed)
}

/** Tells the user, and resolves to `undefined`, if the listing fails or is empty. */
export async function listRetries(queue: string, { error, dueUntil }: RetryChoice): Promise<Listed | undefined> {
  const steps: RetryList['retries'][] = []
  const { signal } = new AbortController()
  try {
    let after: string | undefined
    do {
      const url = urlOf(['queues', queue, 'retries'], { error, dueUntil: dueUntil?.toString(), after })
      const step = await get<RetryList>(url, signal, SLOW_MS)
      if (step.retries.length > 0) steps.push(step.retries)
      after = step.after
    } while (after !== undefined)
  } catch (failure) {
    notify([`The retries cannot be read: ${(failure as RequestError).message}. Nothing changed.`, 'alarm'])
    return undefined
  }
  if (steps.length > 0) return { steps, total: steps.reduce((sum, { length }) => sum + length, 0) }
  notify(describeEnd('run-retries', 0, 0))
  readAgain()
  return undefined
}

export async function endRetries(queue: string, action: keyof typeof RESULTS, { steps, total }: Listed): Promise<void> {
  let changed = 0
  unfinished.value++
  try {
    for (const retries of steps)
      changed += (await post<{ count: number }>(urlOf(['queues', queue, action]), { retries })).count
    notify(describeEnd(action, changed, total))
  } catch (failure) {
    const [text] = describeFailure(failure as RequestError)
    notify([
      changed > 0 ? `${RESULTS[action](counted(changed, 'message'))} The next step has failed: ${text}` : text,
      'alarm',
    ])
  }
  unfinished.value--
  readAgain()
}

function describeEnd(action: keyof typeof RESULTS, changed: number, total: number): Label {
  if (changed === 0) return ['These messages have run, or were given up meanwhile. Nothing changed.', 'warning']
  const others = changed < total ? ` The waits of the other ${count(total - changed)} had ended meanwhile.` : ''
  return [RESULTS[action](counted(changed, 'message')) + others, 'good']
}
