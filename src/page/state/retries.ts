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
  /** How many retries have other errors. */
  readonly others: number
}

const GONE = 'These messages have run, or were given up meanwhile.'
const RESULTS = {
  'run-retries': (messages: string) => `Made ${messages} ready.`,
  'give-up-retries': (messages: string) => `Gave up ${messages}. The dead letters have the errors.`,
}

export async function runRetries(queue: string, choice: RetryChoice): Promise<void> {
  const listed = await listRetries(queue, choice)
  if (listed) await endRetries(queue, 'run-retries', listed)
}

/** Tells the user, and resolves to `undefined`, if the listing fails or is empty, or if a colleague was first. */
export async function listRetries(
  queue: string,
  { error, endedRetriesTotal }: RetryChoice,
): Promise<Listed | undefined> {
  let others = 0
  const steps: RetryList['retries'][] = []
  const { signal } = new AbortController()
  try {
    let after: string | undefined
    do {
      const url = urlOf(['queues', queue, 'retries'], {
        error,
        endedRetriesTotal: endedRetriesTotal?.toString(),
        after,
      })
      const step = await get<RetryList>(url, signal, SLOW_MS)
      if (step.isOutdated) return refuse('Retries of this queue were run or given up since this page was read.')
      if (step.retries.length > 0) steps.push(step.retries)
      others += step.others ?? 0
      after = step.after
    } while (after !== undefined)
  } catch (failure) {
    notify([`The retries cannot be read: ${(failure as RequestError).message}. Nothing changed.`, 'alarm'])
    return undefined
  }
  return steps.length > 0 ? { steps, others, total: steps.reduce((sum, { length }) => sum + length, 0) } : refuse(GONE)
}

function refuse(reason: string): undefined {
  notify([`${reason} Nothing changed.`, 'warning'])
  readAgain()
  return undefined
}

export async function endRetries(queue: string, action: keyof typeof RESULTS, listed: Listed): Promise<void> {
  let changed = 0
  unfinished.value++
  try {
    for (const retries of listed.steps)
      changed += (await post<{ count: number }>(urlOf(['queues', queue, action]), { retries })).count
    notify(describeEnd(action, changed, listed))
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

function describeEnd(action: keyof typeof RESULTS, changed: number, { total, others }: Listed): Label {
  if (changed === 0) return [`${GONE} Nothing changed.`, 'warning']
  const gone = changed < total ? ` The waits of the other ${count(total - changed)} had ended meanwhile.` : ''
  const left = others > 0 ? ` Left ${counted(others, 'message')} with another error in the tab Retries.` : ''
  return [RESULTS[action](counted(changed, 'message')) + gone + left, 'good']
}
