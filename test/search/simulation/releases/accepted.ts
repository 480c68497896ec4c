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
import type { Program, Step } from './program.js'

/** Whether a batch can fail with another error than a `RetryAfter`. */
function hasFailingBatches(steps: readonly Step[]): boolean {
  return steps.some((step) => {
    if (step.kind === 'route') return step.branches.some(hasFailingBatches)
    if (step.kind !== 'mapBatch' && step.kind !== 'batchHandler') return false
    return step.call.troubles.some(({ kind }) => ['poison', 'broken', 'flaky', 'outage'].includes(kind))
  })
}

/** Whether a call can fail with the error of an outage. */
function meetsOutage(steps: readonly Step[]): boolean {
  return steps.some((step) => {
    if (step.kind === 'route') return step.branches.some(meetsOutage)
    return 'call' in step && step.call.troubles.some((each) => each.kind === 'broken' || 'symptom' in each)
  })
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
    changelog: 'A failed batch is repeated in quarters',
    fields: ['attempts', 'calls', 'calledAt', 'endedAt', 'order'],
    when: ({ steps }) => hasFailingBatches(steps),
  },
  {
    changelog: 'so probes come at other times',
    fields: ['attempts', 'calls', 'calledAt', 'endedAt', 'order'],
    when: ({ sink, steps }) => sink === 'runWorker' && meetsOutage(steps),
  },
]

const chains: readonly Kind<Plan, SeenOfChain>[] = []

export const ACCEPTED = { programs, chains }
