/**
 * Plays the same seeds on two releases. All that a user sees must be equal, except for the fields that an accepted kind names.
 *
 *   program.ts      a pipeline or a service as data, which draw.ts draws
 *   pipeline.ts     builds its operators, which call a service.ts
 *   play.ts         plays it on one release, with the memory store of that release
 *   play-chains.ts  does the same for the chains of RxJS operators in `../../chains`
 *   differences.ts  compares two plays field by field, and bounds.ts finds what has got clearly worse
 *   accepted.ts     the differences of the working tree that are meant
 *   print.ts        the output of `npm run simulate -- --compare`
 */
import { describePlan, planOf } from '../../chains/plan.ts'
import type { Change } from '../simulator.ts'
import { exceededBounds } from './bounds.ts'
import { accepting, type Difference, differencesOf, type Fields, type Kind } from './differences.ts'
import { drawProgram } from './draw.ts'
import { runOnRelease } from './on-release.ts'
import type { Seen } from './play.ts'
import { describeProgram } from './program.ts'

interface Subject<Drawn> {
  readonly player: string
  draw(seed: number): Drawn
  nameOf(drawn: Drawn): string
  describe(drawn: Drawn): string
  differencesOf(before: Fields, after: Fields): Difference[]
}

export const SUBJECTS = {
  programs: {
    player: 'releases/play.ts',
    draw: drawProgram,
    nameOf: ({ sink }) => (sink === 'run' ? 'pipeline' : 'service'),
    describe: describeProgram,
    differencesOf: (before: Seen, after: Seen) => [
      ...exceededBounds(before, after),
      // The totals follow from the other fields.
      ...differencesOf(before, after).filter(({ field }) => field !== 'totals'),
    ],
  },
  chains: {
    player: 'releases/play-chains.ts',
    draw: planOf,
    nameOf: () => 'chain',
    describe: describePlan,
    differencesOf,
  },
} satisfies Record<string, Subject<unknown>>

export interface Comparison {
  readonly subject: keyof typeof SUBJECTS
  /** Each is a commit, or `TODAY` for the working tree. */
  readonly releases: readonly [string, string]
  readonly seeds: readonly number[]
  readonly kinds: readonly Kind<unknown, never, string>[]
  /** Changes the later release. */
  readonly planted?: Change
}

export interface Compared {
  readonly seed: number
  /** As in `service 12`. */
  readonly name: string
  readonly description: string
  readonly before: Fields
  readonly after: Fields
  readonly differences: readonly Difference[]
}

export async function compare({ subject, releases, seeds, kinds, planted }: Comparison): Promise<Compared[]> {
  const { player, draw, nameOf, describe, differencesOf }: Subject<unknown> = SUBJECTS[subject]
  const [earlier, later] = await Promise.all([
    runOnRelease<never[]>(releases[0], player, seeds),
    runOnRelease<never[]>(releases[1], player, seeds, planted),
  ])
  return seeds.map((seed, at) => {
    const [drawn, before, after] = [draw(seed), earlier[at], later[at]]
    const met = kinds.filter((kind) => kind.when(drawn, before, after))
    const differences = accepting(met, differencesOf(before, after))
    return { seed, name: `${nameOf(drawn)} ${seed}`, description: describe(drawn), before, after, differences }
  })
}

/** One line for each difference that no kind allows. */
export function unaccepted(all: readonly Compared[]): string[] {
  return all.flatMap(({ name, differences }) =>
    differences.filter(({ acceptedBy }) => !acceptedBy).map(({ detail }) => `${name}: ${detail}`),
  )
}
