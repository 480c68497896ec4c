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
import type { Drawn, Plan } from '../../chains/plan.ts'
import type { Bound } from './bounds.ts'
import type { Kind } from './differences.ts'
import type { Seen } from './play.ts'
import type { Seen as SeenOfChain } from './play-chains.ts'
import type { Program } from './program.ts'

/** For pipelines under `run`, and for services under `runWorker`. */
const programs: readonly Kind<Program, Seen, Bound>[] = []

const buffers = (operators: readonly Drawn[]): boolean => operators.some(([name]) => /concatMap|mergeMap/.test(name))

const chains: readonly Kind<Plan, SeenOfChain>[] = [
  {
    changelog: "A handler now pauses while its results wait in RxJS's `concatMap` or bounded `mergeMap`",
    fields: ['handled', 'order', 'acked', 'left', 'results', 'calledAt', 'endedAt'],
    // `handle` runs inside RxJS's `mergeMap`, in whose buffer the messages of `autoAck` wait.
    when: ({ ack, upstream, handler, downstream }) =>
      buffers(downstream) || (ack === 'auto' && (buffers(upstream) || handler.startsWith('handle'))),
  },
  {
    changelog: 'Many errors, warnings and findings are reworded',
    fields: ['error'],
    when: (_, before, after) => before.error?.split(':')[0] === after.error?.split(':')[0],
  },
]

export const ACCEPTED = { programs, chains }
