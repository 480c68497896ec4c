/** Reads the samples of a page, and knows which of them no test has taken. */
import { readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'
import * as millrace from 'millrace'
import { blocksIn } from '../../../support/examples/recipes/excerpt.ts'

const AsyncFunction = (async () => {}).constructor as FunctionConstructor
const OPTIONS = /^\w+: /
const SENDS_OR_RECEIVES = /^(\w+\.)?(enqueue\w*|publish|work|runWorker|take|tryTake|receive|tryReceive|outcome)\(/

/** A sample is a block of code, or the options or a call that sends or receives, in a table behind its first column. */
export class Samples {
  readonly page: string
  readonly #text: string
  readonly #untaken: Set<string>
  readonly #blocks: string[]

  /** `page` is a name such as `from-bullmq`. With a `heading`, only that section counts. */
  constructor(page: string, heading?: string) {
    this.page = page
    const text = readFileSync(new URL(`../../../../docs/manual/${page}.md`, import.meta.url), 'utf8')
    this.#text = heading ? (text.split(/^## /m).find((section) => section.startsWith(heading)) ?? '') : text
    this.#blocks = blocksIn(`manual/${page}`).filter((code) => this.#text.includes(code))
    const cells = [...this.#text.matchAll(/^\| .*? \|(.*)$/gm)].map(([, rest]) => rest).join('')
    const spans = cells.split('`').filter((_, index) => index % 2 === 1)
    const inTables = spans.filter((code) => OPTIONS.test(code) || SENDS_OR_RECEIVES.test(code))
    this.#untaken = new Set([...this.#blocks, ...inTables])
  }

  get untaken(): string[] {
    return [...this.#untaken]
  }

  /** Takes the block that contains `part`. Returns it without its imports. */
  block(part: string): string {
    const code = this.#blocks.find((block) => block.includes(part))
    if (code === undefined) throw new Error(`${this.page}.md has no block with "${part}"`)
    this.#untaken.delete(code)
    return code.replaceAll(/^import .*\n/gm, '')
  }

  /** Takes code that the page prints between backticks, and returns that code. */
  take(code: string): string {
    if (!this.#text.includes(`\`${code}\``)) throw new Error(`${this.page}.md does not print: ${code}`)
    this.#untaken.delete(code)
    return code
  }

  /** Takes options. `names` gives the values of their placeholders. The worker adds its own `attempts`. */
  options(code: string, names: object = {}): object {
    return evaluateExpression(`{ ${this.take(code)} }`, { attempts: undefined, ...names })
  }

  /** Takes a call. The result makes that call with the names that it gets. */
  call(code: string, receiver = '') {
    const expression = receiver + this.take(code)
    return (names: object) => evaluateExpression(expression, names)
  }
}

/** Runs TypeScript as the body of an async function, which sees the exports of Millrace and the given names. */
export function evaluate(source: string, given: object) {
  const { code } = transformSync(`async function main() {\n${source}\n}`, { loader: 'ts', target: 'node26' })
  const names = { ...millrace, ...given }
  return new AsyncFunction(...Object.keys(names), `${code}\nreturn main()`)(...Object.values(names))
}

/** Changes a program as a page tells its reader to. */
export function replaced(code: string, old: string | RegExp, text: string): string {
  const changed = code.replace(old, () => text)
  if (changed === code) throw new Error(`the program has no ${old}`)
  return changed
}

function evaluateExpression(code: string, names: object) {
  return new Function(...Object.keys(names), `return (${code})`)(...Object.values(names))
}
