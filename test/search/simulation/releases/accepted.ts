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
import type { Plan } from '../../chains/plan.js'
import type { Bound } from './bounds.js'
import type { Kind } from './differences.js'
import type { Seen } from './play.js'
import type { Seen as SeenOfChain } from './play-chains.js'
import type { Program, Step, Trouble } from './program.js'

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

/** For pipelines under `run`, and for services under `runWorker`. */
const programs: readonly Kind<Program, Seen, Bound>[] = [
  {
    changelog: 'one in a queue with a `perKey.concurrency` above 1, which frees its place while it waits',
    fields: ['ends', 'attempts', 'calls', 'calledAt', 'endedAt', 'moreUnfinished', 'longerWaits'],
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
    when: ({ ttlMs }, before) => ttlMs !== undefined && before.attempts.some((count) => count > 5),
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

const chains: readonly Kind<Plan, SeenOfChain>[] = [
  {
    changelog: 'Both now claim for all their lanes',
    fields: ['calledAt', 'endedAt', 'order', 'results'],
    when: ({ handler, lanes }) => (handler === 'handle' && lanes > 1) || handler === 'handle in groups',
  },
  // The wider claim has found the queue empty before the stop, so no work is unfinished.
  {
    changelog: 'Both now claim for all their lanes',
    fields: ['error', 'warnings'],
    when: ({ handler }, before, after) =>
      handler === 'handle' &&
      before.error !== undefined &&
      after.error === undefined &&
      Object.keys(after.left).length === 0,
  },
  {
    changelog: 'also after a `switchMap` has replaced that source',
    fields: ['error'],
    when: ({ source }, before, after) =>
      ['for each setting', 'with a pause'].includes(source) && !before.error && /unfinished/.test(after.error ?? ''),
  },
]

export const ACCEPTED = { programs, chains }
