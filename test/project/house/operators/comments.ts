/** Reads the doc comments of the operators, and writes the index from them. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as millrace from 'millrace'
import { blocks, ROOT, table } from '../../../../site/page.js'
import { GROUPS } from './scenes.js'

const FOLDER = join(ROOT, 'src/operators')
const NOT_OPERATORS = ['adaptive', 'batchSignal']

const FUNCTION = /(?:^\/\*\*\n((?: \*(?: .*)?\n)+) \*\/\n)?^export (?:function|const) (\w+)/gm
const PARAGRAPH = '(?:.+\n)+'
/** The start of an operator's comment. The index leaves out the details that follow it. */
const FORM = new RegExp(
  [
    `^(?<sentence>${PARAGRAPH})`,
    '```text\n(?<diagram>[^`]+)\n```\n',
    PARAGRAPH,
    '```ts\n[^`]+```\n',
    ['Holds', 'Order', 'Failure', 'Stop'].map((question) => `- \\*\\*${question}:\\*\\* .+\n(?:  .+\n)*`).join(''),
  ].join('\n'),
)

/** Each doc comment must stand alone in an editor. The index says these things once, under "The four answers". */
const PREFETCH = /\s+(With\s+the|The)\s+option\s+`prefetch: 5`[^.]*\./g
const PASSED_A_STAGE = /\.\s+But\s+if\s+an\s+upstream\s+stage[^.]*/g

interface Entry {
  readonly text: string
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
    if (found)
      return { text: found[0].trimEnd(), sentence: found.groups.sentence.trim(), diagram: found.groups.diagram }
    throw new Error(
      `the doc comment of ${operator} must begin with a sentence, a diagram, its caption, an example and the four answers`,
    )
  })
}

/** The question that leads a reader to each group. */
const QUESTIONS = {
  Handlers: 'How do I do the work, and ack the message?',
  'Transforming and filtering': 'How do I change or skip a message on its way to the handler?',
  'Batching and splitting': 'How do I work on many messages at once, or on the parts of one?',
  'Merging and branching': 'How do I read several queues, or feed several handlers?',
  Limits: 'How do I keep to a quota, keep an order, or hold back one tenant?',
  'Failure policies': 'What should happen when a call fails?',
}

/** Replaces the tables of the operators, and all sections from the first group on. */
export function updateIndex(page: string): string {
  const groups = Object.entries(GROUPS).map(([title, scenes]) => ({ title, names: Object.keys(scenes) }))
  const rowOf = (name: string) => [`[\`${name}\`](#${name.toLowerCase()})`, entriesOf(name)[0].sentence]
  const overview = groups.flatMap(({ title, names }) => [
    `**${QUESTIONS[title]}**`,
    table(['operator', 'what it does'], names.map(rowOf)),
  ])
  const sectionOf = (name: string) =>
    blocks(
      `### ${name}`,
      ...entriesOf(name).map(({ text }) =>
        text.replaceAll(PREFETCH, '').replaceAll(PASSED_A_STAGE, ', with [one exception](#the-four-answers)'),
      ),
      `Options and details: \`${name}()\`.`,
    )
  const sections = blocks(...groups.flatMap(({ title, names }) => [`## ${title}`, ...names.map(sectionOf)]))
  const [written] = page.split(`## ${groups[0].title}\n`)
  const introduction = written.replace(/(?<=^## Find an operator\n\n).*?(?=\n\n## )/ms, blocks(...overview))
  // In the manual, a `ts` block is a whole program.
  return `${introduction}${sections.replaceAll('```ts', '```js')}\n`
}
