/**
 * Retries failed messages now, or gives them up as dead letters, for the dashboard's confirmation dialog. It first
 * lists all affected messages, and then names each message explicitly in its requests. So one click never affects a
 * message twice, even if that message fails again in the meantime.
 */
import type { RetryEnd } from '../../contract/driver/waiting-retries.ts'
import { describeStillRetried } from '../../diagnosis/words.ts'
import type { EndedRetries, RetryList, RetryQuery } from '../../http/dashboard/answers.ts'
import { urlOf } from '../text/address.ts'
import { count, counted } from '../text/format.ts'
import { describeFailure } from './actions.ts'
import { get, post, type RequestError, SLOW_MS } from './api.ts'
import { readAgain, unfinished } from './live.ts'
import { notify } from './overlays.ts'

export type RetryChoice = Omit<RetryQuery, 'after'>

/** The selected retries, in the batches in which the server listed them. */
export interface Listed extends RetryChoice, Pick<RetryList, 'letterLimit'> {
  readonly steps: readonly RetryList['retries'][]
  readonly total: number
  /**
   * `true` if there are retries with other errors. They are not counted, because a retry that fails again may be listed
   * twice.
   */
  readonly hasOthers: boolean
}

const GONE = 'These messages have run, or were given up meanwhile.'
const ENDS = {
  ready: { route: 'run-retries', done: 'Made # ready.' },
  dead: { route: 'give-up-retries', done: 'Gave up #.' },
}

/**
 * Lists the selected retries. It shows a notice and resolves to `undefined` if the listing fails or is empty, or if
 * another operator has already acted.
 */
export async function listRetries(queue: string, choice: RetryChoice): Promise<Listed | undefined> {
  const { error, endedRetriesTotal } = choice
  let hasOthers = false
  let limit: Pick<RetryList, 'letterLimit'> = {}
  // Deduplicate by id, because a retry that fails again during the listing is listed twice.
  const ids = new Set<string>()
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
      const fresh = step.retries.filter(({ id }) => !ids.has(id) && ids.add(id))
      if (fresh.length > 0) steps.push(fresh)
      if (step.letterLimit) limit = { letterLimit: step.letterLimit }
      hasOthers ||= step.others !== undefined
      after = step.after
    } while (after !== undefined)
  } catch (failure) {
    notify([`The retries cannot be read: ${(failure as RequestError).message}. Nothing changed.`, 'alarm'])
    return undefined
  }
  return steps.length > 0 ? { ...choice, ...limit, steps, hasOthers, total: ids.size } : refuse(GONE)
}

function refuse(reason: string): undefined {
  notify([`${reason} Nothing changed.`, 'warning'])
  readAgain()
  return undefined
}

/**
 * Returns a sentence about messages that are still being retried after the user has chosen to give up their retries, or
 * `''` if there are none.
 */
async function describeMissed(queue: string, error: string | undefined): Promise<string> {
  const url = urlOf(['queues', queue, 'retries'], { error })
  const step = await get<RetryList>(url, new AbortController().signal, SLOW_MS).catch(() => undefined)
  const missed = step ? step.retries.length + (step.running ?? 0) : 0
  return missed > 0 ? ` ${describeStillRetried(missed)}` : ''
}

export async function endRetries(queue: string, end: RetryEnd, listed: Listed): Promise<void> {
  const { route, done } = ENDS[end]
  const { steps, total, hasOthers, error, endedRetriesTotal = 0 } = listed
  let [changed, deleted] = [0, 0]
  const describe = (): string =>
    done.replace('#', counted(changed, 'message')) +
    (deleted > 0 ? ` The limit on dead letters has deleted the oldest ${count(deleted)}.` : '')
  unfinished.value++
  try {
    for (const retries of steps) {
      const seen = { error, endedRetriesTotal: endedRetriesTotal + changed }
      const step = await post<EndedRetries>(urlOf(['queues', queue, route]), { retries, ...seen })
      changed += step.count
      deleted += step.deleted ?? 0
    }
    const gone =
      changed < total ? ` The other ${count(total - changed)} were running, had ended, or had another error.` : ''
    const left = hasOthers ? ' Messages with a different error stay in the Retries tab.' : ''
    const missed = end === 'dead' && changed === total ? await describeMissed(queue, error) : ''
    const text = changed > 0 ? describe() + gone + missed + left : `${GONE} Nothing changed.`
    notify([text, changed === total && deleted === 0 && !missed ? 'good' : 'warning'])
  } catch (failure) {
    const [text] = describeFailure(failure as RequestError)
    notify([changed > 0 ? `${describe()} The next step has failed: ${text}` : text, 'alarm'])
  }
  unfinished.value--
  readAgain()
}
