/** The warnings, from the comments of their codes and causes. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { blocks, code, heading, type ReferencePage, ROOT } from '../page.ts'
import { commentIn, parse } from './comments.ts'

const CAUSES = 'src/engine/observe/causes'

/** The comment, the name and the code of a cause. */
const CAUSE = /(\/\*\*(?:(?!\*\/).)*\*\/)?\s+'?([\w-]+)'?: \{\s+code: '(\w+)'/gs

const OPENING =
  'A warning reports a problem for which no call rejects. It goes to `onWarning`, and its message says what to do. ' +
  'If your program is right as it is, the line "Intended" says how to turn the warning off. ' +
  'A warning without that line always shows a fault. Where no event is named, the event is `backend-warning`. ' +
  "If a code has several causes, `ignoreWarnings(['CODE:cause'])` drops only one. A warning has that name in its field `kind`."

export function warningsPage(): ReferencePage {
  const warnings = readWarnings()
  const causes = readCauses()
  const sections = warnings.flatMap(({ name, comment }) => [
    heading(2, code(name), name),
    comment.replace(/^Intended:/m, '**Intended:**'),
    causes
      .flatMap(({ kind, comment }) => (kind.startsWith(`${name}:`) && comment ? `- ${code(kind)}: ${comment}` : []))
      .join('\n'),
  ])
  const names = warnings.map(({ name }) => ({ name, anchor: name }))
  return { path: 'reference/warnings.md', text: blocks('# Warnings', OPENING, ...sections), names }
}

/** All causes, in the order of the alphabet. The only cause of a code has no comment. */
export function readCauses(): { readonly kind: string; readonly comment: string }[] {
  return readdirSync(join(ROOT, CAUSES))
    .flatMap((file) => [...readFileSync(join(ROOT, CAUSES, file), 'utf8').matchAll(CAUSE)])
    .map(([, comment = '', name, code]) => ({ kind: `${code}:${name}`, comment: commentIn(comment) }))
    .sort((one, other) => one.kind.localeCompare(other.kind))
}

/** The table of warnings, in its own order. */
function readWarnings(): { readonly name: string; readonly comment: string }[] {
  const file = parse('src/contract/monitoring/warning-codes.ts')
  const table = file.statements.filter(ts.isTypeAliasDeclaration).find(({ name }) => name.text === 'WarningCode')
  if (!table || !ts.isUnionTypeNode(table.type)) throw new Error('WarningCode must be a union of strings')
  return table.type.types.map((member, index, all) => ({
    name: member.getText().slice(1, -1),
    comment: commentIn(file.text.slice((all[index - 1] ?? table.name).end, member.getStart())),
  }))
}
