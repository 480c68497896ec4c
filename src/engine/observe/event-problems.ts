/**
 * Decides which warning an event of `source.events`, or a failed call, should trigger. The result is a `Problem`: the
 * name of a warning text in `causes/`, plus the values to fill into that text. `Warnings` and `Reporter` call it.
 */
import type { Failure, OwnEvent } from '../../contract/monitoring/events.ts'
import type { Problem } from './causes/index.ts'
import { CAUSES } from './causes/index.ts'

/**
 * The kinds of warning that a backend's driver can emit. A driver sends only a warning code and a text, and the kind is
 * looked up by that code. So each of these kinds needs a different code.
 */
const OF_DRIVERS = ['broker', 'consumer-timeout', 'target'] as const

/** Returns the warning for an event, or `undefined` if the event alone does not determine a warning. */
export function problemIn(event: OwnEvent): Problem | undefined {
  switch (event.type) {
    case 'circuit-opened':
    case 'codec-unavailable':
    case 'decode-failed':
    case 'given-up':
    case 'prefetch-off':
    case 'reconnecting':
    case 'runs-alone':
    case 'setting-changed':
      return [event.type, event] as Problem
    case 'acks-early':
    case 'results-cut':
      return [event.why]
    case 'held-back':
      return event.why === 'unsettled' ? ['credit', event] : [event.why]
    case 'stuck':
      return ['no-progress', event]
    case 'gap':
      return event.missed === undefined ? ['queue-gone'] : ['missed', { count: event.missed }]
    case 'error':
      return event.cleanUpOf === undefined ? ['background', event] : ['clean-up', { ...event, id: event.cleanUpOf }]
    case 'backend-warning': {
      const cause = OF_DRIVERS.find((each) => CAUSES[each].code === event.code)
      return cause && [cause, event]
    }
    default:
      return undefined
  }
}

export function problemOfFailure(failure: Failure, isOutage: ((error: unknown) => boolean) | undefined): Problem {
  const { next, setAsideTo, batchSize, error } = failure
  if (next !== 'dead-letter' && setAsideTo === undefined)
    return [batchSize ? 'batch' : 'attempt', { ...failure, couldOutlast: false }]
  return [
    setAsideTo === undefined ? 'last-attempt' : 'set-aside',
    { ...failure, couldOutlast: isOutage?.(error) ?? false },
  ]
}
