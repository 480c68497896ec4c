/** Finds the places of the figures in the page on performance and in the README, and fills them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PLACES, rateOf } from './places.ts'
import type { Run } from './plan.ts'
import { figure } from './results.ts'

/** `pattern` matches the text that a run replaces, and nothing else. */
interface Place {
  readonly pattern: RegExp
  textOf(run: Run): string
}

/** The README has no marks. Its figures follow these words. */
function rateAfter(words: string, store: string, contender: string): Place {
  return {
    pattern: new RegExp(`(?<=${words})\\d(?:[\\d,.]*\\d)?`, 'gm'),
    textOf: (run) => figure(rateOf(run, store, contender)),
  }
}

const PAGES: Readonly<Record<string, readonly Place[]>> = {
  'docs/manual/performance.md': Object.entries(PLACES).map(([name, textOf]) => ({
    pattern: new RegExp(`(?<=<!-- figures: ${name} -->)(?:(?!<!--)[^])*(?=<!-- end -->)`, 'g'),
    textOf: (run) => `\n\n${textOf(run)}\n\n`,
  })),
  'README.md': [
    ...['redis', 'postgres', 'sqlite', 'etcd', 'memory'].map((store) =>
      rateAfter(`^\\| \`${store}Backend\\(.*\\| (?=[\\d,.]+ \\|$)`, store, 'runWorker'),
    ),
    rateAfter('BullMQ\\sdid\\s', 'redis', 'BullMQ'),
    rateAfter('and\\spg-boss\\s', 'postgres', 'pg-boss'),
  ],
}

/** Throws unless the pages in this folder have each place once. */
export function checkPages(root: string): void {
  for (const [path, places] of Object.entries(PAGES)) {
    const text = readFileSync(join(root, path), 'utf8')
    for (const { pattern } of places) {
      const count = text.match(pattern)?.length ?? 0
      if (count !== 1) throw new Error(`${path} must have one place for ${pattern.source}, and has ${count}`)
    }
  }
}

/** Fills all places. Changes no page if the run lacks a figure. */
export function writePages(root: string, run: Run): void {
  checkPages(root)
  const pages = Object.entries(PAGES).map(([path, places]) => {
    let text = readFileSync(join(root, path), 'utf8')
    for (const { pattern, textOf } of places) text = text.replace(pattern, () => textOf(run))
    return { path, text }
  })
  for (const { path, text } of pages) writeFileSync(join(root, path), text)
}
