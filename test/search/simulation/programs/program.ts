/** A program is the function of a workflow as plain data. This file draws one, and `source.ts` prints it. */
import type { Random } from '../../../support/random.ts'

/** How the service behind a step behaves. */
export interface Work {
  readonly ms?: number | undefined
  readonly fails?: 'at first' | 'until a retry' | 'until two retries' | 'always' | undefined
  /** The rounds of a loop that fail. In turn, the second round needs one more retry than the first. Default: all. */
  readonly rounds?: 'first' | 'second' | 'in turn' | undefined
  /** Default: the work cannot stop. */
  readonly atAbort?: 'throws' | 'returns half' | undefined
  /** The function calls `run.do` in an async context of its own, and the work leaves another context behind. */
  readonly hasTenant?: true | undefined
}

export interface Effect {
  readonly kind: 'do' | 'message' | 'map' | 'mapSettled'
  /** Default: a name that no other call has. */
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
      readonly kind: 'waitFor' | (typeof RECEIVES)[number]
      readonly value: string
      readonly ms?: number
      readonly isCaught?: true | undefined
    }
  | { readonly kind: 'throw' | 'callHelper' }
  | { readonly kind: 'changed'; readonly version: number; readonly blocks: readonly Block[] }
  | { readonly kind: (typeof NESTING)[number]; readonly blocks: readonly Block[] }

/** `place` identifies the statement in each version of the program, whatever name its step gets. */
export type Statement = Shape & { readonly place: number }
export type Block = readonly Statement[]

/** Each version has one more change than the version before it. Version 0 never calls `run.changed`. */
export const LAST_VERSION = 2

const RECEIVES = ['receive', 'receiveAny', 'receiveRace'] as const
const PLAIN = ['do', 'message', 'map', 'mapSettled', 'sleep', 'waitFor', 'receive', 'throw'] as const
const WITH_ONE_BLOCK = ['loop', 'each', 'collect', 'child'] as const
const WITH_TWO_BLOCKS = ['if', 'catch', 'rethrow', 'wrap', 'finally', 'late', 'helper'] as const
const WITH_BRANCHES = ['all', 'allSettled', 'race', 'any'] as const
const NESTING = [...WITH_ONE_BLOCK, ...WITH_TWO_BLOCKS, ...WITH_BRANCHES]
const MAX_DEPTH = 3

/** The kinds of statement in one program, and the share of its steps that have each trait. */
interface Style extends Readonly<Record<'failures' | 'slow' | 'undos' | 'tenants' | 'repeats', number>> {
  readonly plain: readonly (typeof PLAIN)[number][]
  readonly nesting: readonly ((typeof NESTING)[number] | 'changed')[]
}

/** A program uses only a few kinds of statement, and most have a theme. Otherwise the parts of a hard case would seldom meet. */
function drawStyle(random: Random): Style {
  const some = <const T>(all: readonly T[], max: number): T[] => random.shuffled(all).slice(0, 1 + random.below(max))
  const mixed: Style = {
    plain: ['do', 'do', ...some(PLAIN, 4).slice(random.below(2))],
    nesting: some(NESTING, 4),
    failures: random.pick([0, 0.15, 0.3]),
    slow: random.pick([0, 0.5, 0.9]),
    undos: random.pick([0, 0.4, 1]),
    tenants: random.chance(0.1) ? 0.5 : 0,
    repeats: random.pick([0, 0.5, 1]),
  }
  const afterFailure = some(['collect', 'collect', 'rethrow', 'finally', 'late'], 2)
  const retries: Style = {
    ...mixed,
    nesting: [...afterFailure, ...some(['loop', 'each', 'helper', 'all', 'child'], 2), random.pick(NESTING)],
    failures: 0.35,
    undos: random.pick([0, 0, 0, 0.15]),
  }
  const deploys: Style = { ...mixed, nesting: ['changed', 'changed', ...mixed.nesting] }
  const values: Style = { ...mixed, plain: ['do', ...some(['waitFor', 'receive'], 2)] }
  return random.pick([mixed, mixed, retries, retries, retries, deploys, deploys, values])
}

export function drawProgram(random: Random): Block {
  const maybe = <const T>(share: number, value: T): T | undefined => (random.chance(share) ? value : undefined)
  const { plain, nesting, ...shares } = drawStyle(random)
  const size = 3 + random.below(10)
  let places = 0

  function work(failures: number): Work {
    const fails = random.chance(0.6)
      ? 'until a retry'
      : random.pick(['at first', 'until two retries', 'always'] as const)
    const ms = maybe(shares.slow, random.pick([3, 20, 100, 900]))
    const atAbort = ms ? maybe(0.5, random.pick(['throws', 'returns half'] as const)) : undefined
    return {
      ms,
      ...maybe(failures, { fails, rounds: maybe(0.7, random.pick(['first', 'second', 'in turn'] as const)) }),
      atAbort,
      hasTenant: maybe(shares.tenants, true),
    }
  }

  function plainShape(hasHelper: boolean): Shape {
    if (hasHelper && random.chance(0.6)) return { kind: 'callHelper' }
    const kind = random.pick(plain)
    const name = maybe(shares.repeats, random.pick(['a', 'a', 'b']))
    const ms = random.pick([10, 100, 1_000])
    if (kind === 'throw') return { kind }
    if (kind === 'sleep') return { kind, name, ms }
    if (kind === 'waitFor')
      return { kind, value: random.pick(['vote', 'vote', 'veto']), ms, isCaught: maybe(0.6, true) }
    if (kind === 'receive') return { kind: random.pick(RECEIVES), value: random.pick(['add', 'remove']), ms }
    const undo = maybe(shares.undos, {
      isEarly: maybe(0.3, true),
      isMessage: maybe(0.2, true),
      work: { ...work(0.1), hasTenant: undefined },
    })
    return { kind, name, work: work(shares.failures), timeoutMs: maybe(0.1, 50), undo }
  }

  function nestingShape(depth: number, hasHelper: boolean): Shape {
    const kind = random.pick(nesting)
    const isIn = (kinds: readonly string[]): boolean => kinds.includes(kind)
    const length = isIn(WITH_ONE_BLOCK) ? 1 : isIn(WITH_BRANCHES) ? random.pick([2, 2, 3]) : 2
    const blocks = Array.from({ length }, (_, index) =>
      kind === 'helper' && index === 1 ? block(depth, 2, true) : block(depth + 1, 1 + random.below(2), hasHelper),
    )
    return kind === 'changed' ? { kind, version: random.pick([1, 1, LAST_VERSION]), blocks } : { kind, blocks }
  }

  function block(depth: number, length: number, hasHelper = false): Block {
    return Array.from({ length }, () => {
      const nests = depth < MAX_DEPTH && places < size && random.chance(depth === 0 ? 0.7 : 0.4)
      return { place: ++places, ...(nests ? nestingShape(depth, hasHelper) : plainShape(hasHelper)) }
    })
  }

  return block(0, 2 + random.below(2))
}

/** All statements of a block, at any depth. */
export function statementsIn(block: Block): Statement[] {
  return block.flatMap((each) => [each, ...('blocks' in each ? each.blocks.flatMap(statementsIn) : [])])
}
