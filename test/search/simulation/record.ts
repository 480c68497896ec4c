/**
 * `--record` prints one digest for each seed. The digest covers each call of user code and each request to the store, with its instant.
 * So a change that only reshapes the engine prints the same digests as its parent commit.
 */
import { createHash } from 'node:crypto'
import { hostname } from 'node:os'
import { world } from './world.ts'

/** The default name of a consumer differs from run to run. */
const CONSUMER = `${hostname()}:${process.pid}`

let lines: string[] | undefined

/** Does nothing in a search, which needs no record. */
export function note(text: () => string): void {
  lines?.push(`${world.elapsedMs} ${world.current.name}: ${text()}`)
}

/** `play` returns the lines of its own journal. A single seed gives its whole record, so that `diff` can show the first difference. */
export async function recordsOf(
  seeds: readonly number[],
  play: (seed: number) => Promise<readonly string[]>,
): Promise<string[]> {
  const digests: string[] = []
  for (const seed of seeds) {
    lines = []
    const record = lines.concat(await play(seed)).map((line) => line.replaceAll(CONSUMER, 'consumer'))
    if (seeds.length === 1) return record
    digests.push(
      `seed ${seed}: ${record.length} lines, ${createHash('sha256').update(record.join('\n')).digest('hex')}`,
    )
  }
  return digests
}
