/** The warnings that belong to no queue, and so have no `onWarning`. */
import { warningText } from './safe-text.js'
import type { WarningCode } from './warning-codes.js'

const warned = new Set<WarningCode>()

/** Warns once in the life of the process for each code. */
export function warnOnce(code: WarningCode, text: string): void {
  if (warned.has(code)) return
  warned.add(code)
  process.emitWarning(warningText(text), { type: 'MillraceWarning', code })
}
