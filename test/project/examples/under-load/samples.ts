/** Reads the samples of a page, and knows which of them no test has taken. */
import { readFileSync } from 'node:fs'
import { transformSync } from 'esbuild'
import * as millrace from 'millrace'
import { Schedules } from 'millrace/workflow'
import { blocksIn } from '../../../support/examples/recipes/excerpt.js'

const AsyncFunction = (async () => {}).constructor as FunctionConstructor
const OPTIONS = /^\w+: /
const SENDS_OR_RECEIVES = /^(\w+\.)?(enqueue\w*|publish|work|runWorker|take|tryTake|receive|tryReceive|outcome)\(/

/** A sample is a block of code, or the options or a call that sends or receives, in a table behind its first column. */
export class Samples {
  readonly #text: string
  readonly #untaken: Set<string>
  readonly #blocks: string[]

  /** `page` is a name such as `from-bullmq`. */
  constructor(readonly page: string) {
    this.#text = readFileSync(new URL(`../../../../docs/manual/${page}.md`, import.meta.url), 'utf8')
    this.#blocks = blocksIn(`manual/${page}`)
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
    this.says(`\`${code}\``)
    this.#untaken.delete(code)
    return code
  }

  /** Takes options. `names` gives the values of their placeholders. */
  options(code: string, names: object = {}): object {
    return evaluateExpression(`{ ${this.take(code)} }`, names)
  }

  /** Takes a call. The result makes that call with the names that it gets. */
  call(code: string, receiver = '') {
    const expression = receiver + this.take(code)
    return (names: object) => evaluateExpression(expression, names)
  }

  /** Throws unless the page has this text. A test calls this where it allows a difference from the other library. */
  says(text: string): void {
    if (!this.#text.replaceAll(/\s+/g, ' ').includes(text)) throw new Error(`${this.page}.md does not say: ${text}`)
  }
}

/** Runs TypeScript as the body of an async function, which sees the exports of Millrace and the given names. */
export function evaluate(source: string, given: object) {
  const { code } = transformSync(`async function main() {\n${source}\n}`, { loader: 'ts', target: 'node20' })
  const names = { ...millrace, Schedules, ...given }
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
