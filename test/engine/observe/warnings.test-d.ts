import type { MillraceWarning } from 'millrace'
import type { BackendOwner } from 'millrace/driver'
import { expectTypeOf, it } from 'vitest'
import type { Warn } from '../../../src/contract/monitoring/warning-codes.ts'
import type { Reporter } from '../../../src/engine/observe/reporter.ts'

declare const warning: MillraceWarning

it('suggests the codes of the table, and lets a program use any string', () => {
  expectTypeOf<Extract<MillraceWarning['code'], 'MILLRACE_GAP'>>().toEqualTypeOf<'MILLRACE_GAP'>()
  expectTypeOf(warning.code === 'ACME_SLOW_DISK').toBeBoolean()
  expectTypeOf<string>().toExtend<MillraceWarning['code']>()
  expectTypeOf<MillraceWarning['code']>().toExtend<string>()
})

it('refuses a code in the source that the table lacks, and takes any from a driver', () => {
  const { warn, reporter, owner } = {} as { warn: Warn; reporter: Reporter; owner: BackendOwner }
  // @ts-expect-error The table lacks this code.
  warn('MILLRACE_UNKNOWN', '')
  // @ts-expect-error The table lacks this code.
  reporter.emit({ type: 'backend-warning', code: 'MILLRACE_UNKNOWN', message: '' })
  owner.warn?.('ACME_SLOW_DISK', '')
})
