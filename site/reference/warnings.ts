/** The warnings, from the comment of each code in their table. */
import ts from 'typescript'
import { blocks, code, heading, type ReferencePage } from '../page.js'
import { commentIn, parse } from './comments.js'

const OPENING =
  'A warning reports a problem for which no call rejects. It goes to `onWarning`, and its message says what to do. ' +
  'If your program is right as it is, the line "Intended" says how to turn the warning off. ' +
  'A warning without that line always shows a fault. Where no event is named, the event is `backend-warning`.'

export function warningsPage(): ReferencePage {
  const warnings = readWarnings()
  const sections = warnings.flatMap(({ name, comment }) => [
    heading(2, code(name), name),
    comment.replace(/^Intended:/m, '**Intended:**'),
  ])
  const names = warnings.map(({ name }) => ({ name, anchor: name }))
  return { path: 'reference/warnings.md', text: blocks('# Warnings', OPENING, ...sections), names }
}

/** The table of warnings, in its own order. */
function readWarnings(): { readonly name: string; readonly comment: string }[] {
  const file = parse('src/contract/warning-codes.ts')
  const table = file.statements.filter(ts.isTypeAliasDeclaration).find(({ name }) => name.text === 'WarningCode')
  if (!table || !ts.isUnionTypeNode(table.type)) throw new Error('WarningCode must be a union of strings')
  return table.type.types.map((member, index, all) => ({
    name: member.getText().slice(1, -1),
    comment: commentIn(file.text.slice((all[index - 1] ?? table.name).end, member.getStart())),
  }))
}
