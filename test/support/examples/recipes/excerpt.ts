/** Runs a piece of a document's code with names that a test supplies. */
import { readdirSync, readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'
import * as millrace from 'millrace'
import { Schedules } from 'millrace/workflow'
import * as rx from 'rxjs'
import { blocksOf } from '../document-code.ts'

const DOCS = new URL('../../../../docs/', import.meta.url)
const AsyncFunction = (async () => {}).constructor as FunctionConstructor

export interface Excerpt {
  /** Such as `manual/splits`, or `../src/operators/filter.ts` for the doc comments of that file. */
  readonly page: string
  /** The text with which the excerpt begins. */
  readonly from: string
  /** The text before which it ends. Default: the end of its block. */
  readonly until?: string
  /** Makes a program of the excerpt, which stands in the place of `$`. */
  readonly within?: string
}

export const PAGES = ['guide', 'manual'].flatMap((folder) =>
  readdirSync(new URL(folder, DOCS)).map((name) => `${folder}/${name.replace(/\.md$/, '')}`),
)

export function blocksIn(page: string): string[] {
  const text = page.endsWith('.ts')
    ? readFileSync(new URL(page, DOCS), 'utf8').replaceAll(/^ \* ?/gm, '')
    : readFileSync(new URL(`${page}.md`, DOCS), 'utf8')
  return [...blocksOf(text, 'ts'), ...blocksOf(text, 'js')]
}

export function programOf({ page, from, until, within = '$' }: Excerpt): (names: object) => Promise<unknown> {
  const block = blocksIn(page).find((code) => code.includes(from)) ?? ''
  const start = block.indexOf(from)
  const end = until === undefined ? block.length : block.indexOf(until, start)
  if (start < 0 || end < 0) throw new Error(`${page}.md has no block with "${from}" and "${until ?? ''}"`)
  const excerpt = block.slice(start, end)
  const source = `async function main() {\n${within.replace('$', () => `${excerpt}\n`)}\n}`
  const { code } = transformSync(source, { loader: 'ts', target: 'node26' })
  return (given) => {
    const names = { ...millrace, rx, ...given }
    return new AsyncFunction(...Object.keys(names), `${code}\nreturn main()`)(...Object.values(names))
  }
}

/** A printed `schedules.runWorker()` stops at SIGTERM, which a test cannot send. With this class, it stops at `signal`. */
export function schedulesUntil(signal: AbortSignal): typeof Schedules {
  return class extends Schedules {
    override runWorker() {
      return super.runWorker({ signal })
    }
  }
}
