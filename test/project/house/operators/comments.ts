/** Reads the doc comments of the operators, and writes the index from them. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as millrace from 'millrace'
import { blocks, ROOT } from '../../../../site/page.ts'
import { GROUPS } from './scenes.ts'

const FOLDER = join(ROOT, 'src/operators')
const NOT_OPERATORS = ['adaptive', 'batchSignal']

const FUNCTION = /(?:^\/\*\*\n((?: \*(?: .*)?\n)+) \*\/\n)?^export (?:function|const) (\w+)/gm
const PARAGRAPH = '(?:.+\n)+'
/** The start of an operator's comment. The index takes its sentence and its diagram. */
const FORM = new RegExp(
  [
    `^(?<sentence>${PARAGRAPH})`,
    '```text\n(?<diagram>[^`]+)\n```\n',
    PARAGRAPH,
    '```ts\n[^`]+```\n',
    ['Holds', 'Order', 'Failure', 'Stop'].map((question) => `- \\*\\*${question}:\\*\\* .+\n(?:  .+\n)*`).join(''),
  ].join('\n'),
)

interface Entry {
  readonly sentence: string
  readonly diagram: string
}

const declarations = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.ts'))
  .flatMap((file) => [...readFileSync(join(FOLDER, file), 'utf8').matchAll(FUNCTION)])
  .map(([, comment = '', name]) => ({ name, comment: comment.replaceAll(/^ \* ?/gm, '') }))

export const OPERATORS = Object.keys(millrace).filter(
  (name) => !NOT_OPERATORS.includes(name) && declarations.some((each) => each.name === name),
)

/** Returns an entry for each overload that has a diagram. */
export function entriesOf(operator: string): Entry[] {
  const drawn = declarations.filter(({ name, comment }) => name === operator && comment.includes('```text'))
  if (drawn.length === 0) throw new Error(`the doc comment of ${operator} has no diagram`)
  return drawn.map(({ comment }) => {
    const found = FORM.exec(comment)
    if (found) return { sentence: found.groups.sentence, diagram: found.groups.diagram }
    throw new Error(
      `the doc comment of ${operator} must begin with a sentence, a diagram, its caption, an example and the four answers`,
    )
  })
}

/** Replaces all sections from the first group on. */
export function updateIndex(page: string): string {
  const sectionOf = (name: string) => {
    const [{ sentence, diagram }] = entriesOf(name)
    return blocks(`### ${name}`, sentence.trim(), `\`\`\`text\n${diagram}\n\`\`\``, `Details: \`${name}()\`.`)
  }
  const groups = Object.entries(GROUPS).map(([title, scenes]) =>
    blocks(`## ${title}`, ...Object.keys(scenes).map(sectionOf)),
  )
  const [introduction] = page.split(`## ${Object.keys(GROUPS)[0]}\n`)
  return `${introduction}${blocks(...groups)}\n`
}
