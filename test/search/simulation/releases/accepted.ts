/**
 * The kinds of differences between the last release and the working tree that are meant. Each release begins with empty lists.
 *
 *     {
 *       changelog: 'a retry never begins after the `ttlMs` of its message',
 *       fields: ['ends', 'calls', 'calledAt', 'endedAt', 'moreDead'],
 *       when: ({ ttlMs }, before) => ttlMs !== undefined && before.attempts.some((count) => count >= 5),
 *     }
 *
 * `Seen` in `play.ts` and in `play-chains.ts` describes the fields, and `bounds.ts` adds five for programs.
 */
import { isDeepStrictEqual } from 'node:util'
import { SOURCES } from '../../chains/parts.js'
import type { Plan } from '../../chains/plan.js'
import type { Bound } from './bounds.js'
import type { Kind } from './differences.js'
import type { Seen } from './play.js'
import type { Seen as SeenOfChain } from './play-chains.js'
import { type Program, pathOf, type Step, type Trouble } from './program.js'

/** The troubles of the steps of these kinds, or of all steps. */
function troublesOf(steps: readonly Step[], kinds?: readonly Step['kind'][]): Trouble[] {
  return steps.flatMap((step) => {
    if (step.kind === 'route') return step.branches.flatMap((branch) => troublesOf(branch, kinds))
    return 'call' in step && (kinds?.includes(step.kind) ?? true) ? step.call.troubles : []
  })
}

function batchMeets(steps: readonly Step[], ...kinds: Trouble['kind'][]): boolean {
  return troublesOf(steps, ['mapBatch', 'batchHandler']).some(({ kind }) => kinds.includes(kind))
}

function hasStep({ steps }: Program, wanted: Step['kind']): boolean {
  return [0, 1].some((tenant) => pathOf(steps, tenant).some(({ kind }) => kind === wanted))
}

function outlivesTtl({ ttlMs }: Program, before: Seen): boolean {
  return ttlMs !== undefined && before.attempts.some((count) => count > 5)
}

/** For pipelines under `run`, and for services under `runWorker`. */
const programs: readonly Kind<Program, Seen, Bound>[] = [
  {
    changelog: 'one in a queue with a `perKey.concurrency` above 1, which frees its place while it waits',
    fields: ['ends', 'attempts', 'calls', 'calledAt', 'endedAt', 'moreUnfinished', 'longerWaits', 'moreCalls'],
    when: ({ perKey, maxDeliveries }, before) =>
      (perKey?.concurrency ?? 1) > 1 && maxDeliveries === undefined && before.attempts.includes(5),
  },
  {
    changelog: 'which frees its place while it waits',
    fields: ['attempts', 'calls', 'calledAt', 'endedAt', 'order'],
    when: ({ perKey }, before) => (perKey?.concurrency ?? 1) > 1 && before.attempts.some((count) => count > 0),
  },
  {
    changelog: 'A failed batch is repeated in quarters',
    fields: ['attempts', 'calls', 'calledAt', 'endedAt', 'order'],
    when: ({ steps }) => batchMeets(steps, 'poison', 'broken', 'flaky', 'outage'),
  },
  // A 429 for one tenant makes the other rows of its batch wait. Retries now come at other times, so it meets other rows.
  {
    changelog: 'get calls apart from new rows',
    fields: ['longerWaits', 'warnings'],
    when: ({ steps }) => batchMeets(steps, 'broken'),
  },
  {
    changelog: 'So a `ttlMs` ends the retries after the fifth attempt',
    fields: ['ends', 'attempts', 'calls', 'calledAt', 'endedAt', 'moreDead'],
    when: outlivesTtl,
  },
  // The dead letter frees its key, so the later messages of that key get their calls.
  {
    changelog: 'So a `ttlMs` ends the retries after the fifth attempt',
    fields: ['order', 'moreCalls'],
    when: (program, before) => outlivesTtl(program, before) && program.perKey?.concurrency === 1,
  },
  // Fewer failures open a circuit less often.
  {
    changelog: 'So a `ttlMs` ends the retries after the fifth attempt',
    fields: ['warnings'],
    when: (program, before) => outlivesTtl(program, before) && hasStep(program, 'circuitBreaker'),
  },
  // The split of `mapParts` has no `concurrency`.
  {
    changelog: 'gets a lane for each key only if its queue has `perKey`',
    fields: ['calls', 'calledAt', 'endedAt', 'order'],
    when: (program) => program.sink === 'runWorker' && !program.perKey && hasStep(program, 'mapParts'),
  },
  {
    changelog: 'On Redis, a free lane no longer waits for the claim of another',
    fields: ['attempts', 'calls', 'calledAt', 'endedAt', 'order'],
    when: ({ isPipelined }) => isPipelined,
  },
  {
    changelog: 'so probes come at other times',
    fields: ['attempts', 'calls', 'calledAt', 'endedAt', 'order', 'warnings'],
    when: ({ sink, steps }) =>
      sink === 'runWorker' && troublesOf(steps).some((each) => each.kind === 'broken' || 'symptom' in each),
  },
  // A message that just misses the first good probe waits for one more round.
  {
    changelog: 'so probes come at other times',
    fields: ['longerWaits'],
    when: ({ sink, steps }, before, after) =>
      sink === 'runWorker' &&
      troublesOf(steps).some(({ kind }) => kind === 'outage') &&
      after.totals.waitsMs.every((ms, index) => ms <= 2 * before.totals.waitsMs[index] + 2_000),
  },
]

function claimsWider({ handler, lanes }: Plan): boolean {
  return (handler === 'handle' && lanes > 1) || handler === 'handle in groups'
}

function differOnlyIn(code: string, before: SeenOfChain, after: SeenOfChain): boolean {
  const others = ({ warnings }: SeenOfChain) => warnings.filter((each) => each !== code)
  return isDeepStrictEqual(others(before), others(after))
}

const chains: readonly Kind<Plan, SeenOfChain>[] = [
  {
    changelog: 'Both now claim for all their lanes',
    fields: ['calledAt', 'endedAt', 'order', 'results'],
    when: claimsWider,
  },
  // The calls begin at other instants, so an early end of the chain meets other messages.
  {
    changelog: 'Both now claim for all their lanes',
    fields: ['handled', 'acked', 'left', 'abortedAt', 'cancelledAt'],
    when: (plan, before, after) =>
      claimsWider(plan) && before.handled.length < plan.messages && !isDeepStrictEqual(before.calledAt, after.calledAt),
  },
  {
    changelog: 'also after `switchMap` or `repeat` has subscribed to that source again',
    fields: ['error', 'results', 'endedAt'],
    when: ({ source }, before, after) =>
      SOURCES[source].resubscribes === true && !before.error && /unfinished/.test(after.error ?? ''),
  },
  {
    changelog: 'the operators after its handler do not complete',
    fields: ['warnings'],
    when: ({ source, cancel }, before, after) =>
      SOURCES[source].resubscribes === true &&
      cancel !== undefined &&
      differOnlyIn('MILLRACE_RESULTS_CUT', before, after),
  },
  // Each queue warns of its own failures.
  {
    changelog: '`onFailure` gets only the first row of a failed call',
    fields: ['warnings'],
    when: ({ source, handler }, before, after) =>
      handler === 'batch' &&
      SOURCES[source].queues === 2 &&
      after.warnings.includes('MILLRACE_FAILED') &&
      differOnlyIn('MILLRACE_FAILED', before, after),
  },
]

export const ACCEPTED = { programs, chains }
