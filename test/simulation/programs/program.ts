/** A program is the function of a workflow as plain data. This file draws one, and `source.ts` prints it. */
import type { Random } from '../../workload/random.js'

/** How the service behind a step behaves. */
export interface Work {
  readonly ms?: number | undefined
  readonly fails?: 'at first' | 'until a retry' | 'until two retries' | 'always' | undefined
  /** Default: the work cannot stop. */
  readonly atAbort?: 'throws' | 'returns half' | undefined
}

export interface Effect {
  readonly kind: 'do' | 'message' | 'map' | 'mapSettled'
  /** Default: a name that no other statement has. */
  readonly name?: string | undefined
  readonly work: Work
  readonly timeoutMs?: number | undefined
  readonly undo?: Undo | undefined
}

interface Undo {
  /** The function registers the undo before the step, and not after. */
  readonly isEarly?: true | undefined
  readonly isMessage?: true | undefined
  readonly work: Work
}

type Shape =
  | Effect
  | { readonly kind: 'sleep'; readonly name?: string | undefined; readonly ms?: number }
  | {
      readonly kind: 'waitFor' | 'receive'
      readonly value: string
      readonly ms?: number
      readonly isCaught?: true | undefined
    }
  | { readonly kind: 'throw' }
  | { readonly kind: 'changed'; readonly version: number; readonly blocks: readonly Block[] }
  | { readonly kind: (typeof NESTING)[number]; readonly blocks: readonly Block[] }

/** `place` identifies the statement in each version of the program, whatever name its step gets. */
export type Statement = Shape & { readonly place: number }
export type Block = readonly Statement[]

/** Each version has one more change than the version before it. Version 0 never calls `run.changed`. */
export const LAST_VERSION = 2

const PLAIN = ['do', 'message', 'map', 'mapSettled', 'sleep', 'waitFor', 'receive', 'throw'] as const
const WITH_ONE_BLOCK = ['loop', 'collect', 'child'] as const
const WITH_TWO_BLOCKS = ['if', 'catch', 'rethrow', 'wrap', 'finally', 'late'] as const
const WITH_BRANCHES = ['all', 'allSettled', 'race', 'any'] as const
const NESTING = [...WITH_ONE_BLOCK, ...WITH_TWO_BLOCKS, ...WITH_BRANCHES]
const MAX_DEPTH = 3

/** A program uses only a few kinds of statement. Otherwise two statements of one kind would seldom meet. */
export function drawProgram(random: Random): Block {
  const some = <T>(all: readonly T[]): T[] => random.shuffled(all).slice(0, 1 + random.below(4))
  const maybe = <const T>(share: number, value: T): T | undefined => (random.chance(share) ? value : undefined)
  const plain = ['do', 'do', ...some(PLAIN).slice(random.below(2))] as const
  const nesting = [...some(NESTING), ...(maybe(0.25, ['changed', 'changed']) ?? [])]
  const shares = {
    failures: random.pick([0, 0.15, 0.3, 0.4]),
    slow: random.pick([0, 0.5, 0.9]),
    undos: random.pick([0, 0, 0.4, 1]),
    repeats: random.pick([0, 0.5, 1]),
  }
  const size = 3 + random.below(10)
  let places = 0

  function work(failures: number): Work {
    const fails = random.pick(['at first', 'until a retry', 'until a retry', 'until two retries', 'always'] as const)
    const ms = maybe(shares.slow, random.pick([3, 20, 100, 900]))
    return { ms, fails: maybe(failures, fails), atAbort: ms ? maybe(0.5, random.pick(['throws'] as const)) : undefined }
  }

  function plainShape(): Shape {
    const kind = random.pick(plain)
    const name = maybe(shares.repeats, random.pick(['a', 'a', 'b']))
    const ms = random.pick([10, 100, 1_000])
    if (kind === 'throw') return { kind }
    if (kind === 'sleep') return { kind, name, ms }
    if (kind === 'waitFor')
      return { kind, value: random.pick(['vote', 'vote', 'veto']), ms, isCaught: maybe(0.6, true) }
    if (kind === 'receive') return { kind, value: random.pick(['add', 'remove']), ms }
    const undo = maybe(shares.undos, { isEarly: maybe(0.3, true), isMessage: maybe(0.2, true), work: work(0.1) })
    return { kind, name, work: work(shares.failures), timeoutMs: maybe(0.1, 50), undo }
  }

  function nestingShape(depth: number): Shape {
    const kind = random.pick(nesting)
    const isIn = (kinds: readonly string[]): boolean => kinds.includes(kind)
    const length = isIn(WITH_ONE_BLOCK) ? 1 : isIn(WITH_BRANCHES) ? random.pick([2, 2, 3]) : 2
    const blocks = Array.from({ length }, () => block(depth + 1, 1 + random.below(2)))
    return kind === 'changed' ? { kind, version: random.pick([1, 1, LAST_VERSION]), blocks } : { kind, blocks }
  }

  function block(depth: number, length: number): Block {
    return Array.from({ length }, () => {
      const nests = depth < MAX_DEPTH && places < size && random.chance(depth === 0 ? 0.7 : 0.4)
      return { place: ++places, ...(nests ? nestingShape(depth) : plainShape()) }
    })
  }

  return block(0, 2 + random.below(2))
}

/** All statements of a block, at any depth. */
export function statementsIn(block: Block): Statement[] {
  return block.flatMap((each) => [each, ...('blocks' in each ? each.blocks.flatMap(statementsIn) : [])])
}
