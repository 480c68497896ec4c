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
import type { Plan } from '../../chains/plan.ts'
import type { Bound } from './bounds.ts'
import type { Kind } from './differences.ts'
import type { Seen } from './play.ts'
import type { Seen as SeenOfChain } from './play-chains.ts'
import { type Program, pathOf, type Step } from './program.ts'

const hasLabels = ({ sink, perKey }: Program) => sink === 'runWorker' && !perKey
const meetsOutage = (step: Step) => 'call' in step && step.call.troubles.some(({ kind }) => kind === 'outage')
const hasSlowCalls = (step: Step) => 'call' in step && step.call.troubles.some(({ kind }) => kind === 'slow')

/** For pipelines under `run`, and for services under `runWorker`. */
const programs: readonly Kind<Program, Seen, Bound>[] = [
  {
    changelog: 'a key is now only a label',
    fields: ['warnings', 'calls', 'calledAt', 'endedAt', 'order', 'attempts', 'ends'],
    when: hasLabels,
  },
  {
    changelog: 'a failing tenant may take all lanes',
    fields: ['moreCalls'],
    when: (program) => hasLabels(program) && pathOf(program.steps, 0).some(meetsOutage),
  },
  {
    changelog: 'a tenant waits behind a slow one',
    fields: ['longerWaits'],
    when: (program) => hasLabels(program) && pathOf(program.steps, 0).some(hasSlowCalls),
  },
  // The dead letter comes instead of the last wait, and no warning says that work may expire.
  {
    changelog: 'One that expires in an outage becomes a dead letter',
    fields: ['warnings', 'ends', 'attempts', 'calls', 'calledAt', 'endedAt', 'moreDead'],
    when: ({ sink, ttlMs, steps }) =>
      sink === 'runWorker' && ttlMs !== undefined && [0, 1].some((tenant) => pathOf(steps, tenant).some(meetsOutage)),
  },
  {
    changelog: 'The last waits before a deadline shrink to fit',
    fields: ['ends', 'attempts', 'calls', 'calledAt', 'endedAt', 'moreCalls', 'longerWaits'],
    when: ({ ttlMs, maxDeliveries }, before) =>
      ttlMs !== undefined && maxDeliveries === undefined && before.attempts.some((count) => count >= 5),
  },
]

const chains: readonly Kind<Plan, SeenOfChain>[] = []

export const ACCEPTED = { programs, chains }
