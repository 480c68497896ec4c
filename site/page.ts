/** A page of the site, and the pieces of Markdown that the generators share. */
import { join } from 'node:path'

export const ROOT = join(import.meta.dirname, '..')

export interface Page {
  /** The path on the site. A page that was written by hand keeps its path in the repository. */
  readonly path: string
  readonly text: string
}

/** A name that the page explains. Other pages link the name wherever it stands in backticks. */
export interface Name {
  readonly name: string
  readonly anchor: string
  /** The types of an option. Their members can follow its name, as in `limits.maxBytes`. */
  readonly types?: readonly string[]
  /** The member is picked from another type. A link prefers the original. */
  readonly isCopy?: boolean
}

export interface ReferencePage extends Page {
  readonly names: readonly Name[]
}

/** Joins the blocks that are present. */
export function blocks(...parts: readonly (string | false | undefined)[]): string {
  return parts.filter(Boolean).join('\n\n')
}

export function heading(level: number, text: string, anchor: string): string {
  return `${'#'.repeat(level)} ${text} {: #${anchor}}`
}

export function code(text: string): string {
  return `\`${text}\``
}

/** The fence is longer than any in a comment of the text. */
export function fence(language: string, text: string): string {
  return `\`\`\`\`${language}\n${text.trimEnd()}\n\`\`\`\``
}

export function table(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => cell.replaceAll(/\s*\n\s*/g, ' ').replaceAll('|', '\\|')).join(' | ')} |`
  return [columns, columns.map(() => '---'), ...rows].map(line).join('\n')
}

export function titleOf({ text }: Page): string {
  return /^# (.*?)( \{:.*)?$/m.exec(text)?.[1]?.replaceAll('`', '') ?? ''
}
