/** The limits, from each constant or property in `src` whose doc comment ends with `@limit` and a heading. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import type ts from 'typescript'
import { blocks, type ReferencePage, ROOT, table } from '../page.ts'
import { commentIn, parse } from './comments.ts'

/** The name of a limit tells its unit. */
const BYTES = { GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10, bytes: 1 }
const MILLISECONDS = { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1_000, ms: 1 }

interface Limit {
  readonly group: string
  readonly comment: string
  readonly value: string
}

export function limitsPage(): ReferencePage {
  const limits = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .map((file) => join('src', file))
    .filter((path) => /\.tsx?$/.test(path) && readFileSync(join(ROOT, path), 'utf8').includes('@limit'))
    .sort()
    .flatMap((path) => limitsIn(parse(path)))
  const groups = [...new Set(limits.map(({ group }) => group))].sort((one, other) => one.localeCompare(other, 'en'))
  const sections = groups.map((name) => {
    const rows = limits.filter(({ group }) => group === name).map(({ value, comment }) => [value, comment])
    return blocks(`## ${name}`, table(['limit', 'of what'], rows))
  })
  const opening = 'These limits are built in. A limit that you can set is explained at its option.'
  return { path: 'reference/limits.md', text: blocks('# Limits', opening, ...sections), names: [] }
}

function limitsIn(node: ts.Node): Limit[] {
  const limits: Limit[] = []
  node.forEachChild((child) => {
    const [comment = '', group] = commentIn(child.getFullText().slice(0, child.getLeadingTriviaWidth())).split(
      /@limit\s/,
    )
    limits.push(...(group === undefined ? limitsIn(child) : [{ group: group.trim(), comment, value: amountOf(child) }]))
  })
  return limits
}

function amountOf(declaration: ts.Node): string {
  const [, name, expression] = /(\w+)(?: =|:) ([\d_.e\s*/+()-]+)$/.exec(declaration.getText()) ?? []
  if (name && expression) return withUnit(name, runInNewContext(expression))
  throw new Error(`${declaration.getSourceFile().fileName}: a @limit must be made of numbers: ${declaration.getText()}`)
}

function withUnit(name: string, value: number): string {
  const units = Object.entries<number>(/bytes/i.test(name) ? BYTES : /(_MS|Ms)$/.test(name) ? MILLISECONDS : {})
  const [unit, size] = units.find(([, size]) => value % size === 0) ?? ['', 1]
  return `${(value / size).toLocaleString('en')}\u00a0${unit}`.trim()
}
