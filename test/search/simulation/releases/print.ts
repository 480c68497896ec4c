/** The output of `npm run simulate -- --compare`. */
import { type Compared, type Comparison, unaccepted } from './compare.ts'

const SHOWN_IN_FULL = 3
const LISTED_SEEDS = 20

/** Returns how many seeds have a difference that no kind allows. */
export function printComparison({ subject, kinds }: Comparison, all: readonly Compared[]): number {
  const broken = all.filter((each) => unaccepted([each]).length > 0)
  const equal = all.filter(({ differences }) => differences.length === 0)
  const accepted = all.length - equal.length - broken.length
  console.log(`${all.length} ${subject}: ${equal.length} equal, ${accepted} accepted, ${broken.length} different`)

  const seedsWith = (field: string, kind?: string) =>
    all
      .filter(({ differences }) => differences.some((each) => each.field === field && each.acceptedBy === kind))
      .map(({ seed }) => seed)
  for (const { changelog, fields } of kinds) {
    const counts = fields.map((field) => `${String(field)} in ${seedsWith(String(field), changelog).length}`)
    console.log(`accepted "${changelog}": ${counts.join(', ')}`)
  }
  for (const field of new Set(broken.flatMap(({ differences }) => differences.map(({ field }) => field)))) {
    const seeds = seedsWith(field)
    if (seeds.length > 0)
      console.log(
        `DIFFERENT ${field}: in ${seeds.length} ${subject}, such as ${seeds.slice(0, LISTED_SEEDS).join(', ')}`,
      )
  }

  for (const { name, description, differences } of all.length === 1 ? all : broken.slice(0, SHOWN_IN_FULL)) {
    console.log(`\n${name}: ${description}`)
    for (const { detail, acceptedBy } of differences) console.log(`${acceptedBy ? 'accepted' : 'DIFFERENT'} ${detail}`)
  }
  if (all.length === 1) console.log(`before ${JSON.stringify(all[0].before)}\nafter  ${JSON.stringify(all[0].after)}`)
  return broken.length
}
