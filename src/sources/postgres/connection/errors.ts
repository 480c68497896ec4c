import { BackendError, BackendUnavailableError, MillraceError } from '../../../contract/errors.js'

/** The classes and codes of SQLSTATE after which another try may succeed. */
const PASSING = /^(?:08|25P03|25006|40|53|55P03|57|58)/

export function asBackendError(error: unknown): MillraceError {
  if (error instanceof MillraceError) return error
  const { message, severity, code = '' } = error as Error & { readonly severity?: string; readonly code?: string }
  if (severity && !PASSING.test(code)) return new BackendError(`PostgreSQL refused: ${message}`, { cause: error })
  return new BackendUnavailableError(`PostgreSQL cannot be reached: ${message || code}`, { cause: error })
}

export function isStatementTimeout(error: unknown): boolean {
  return (error as { readonly cause?: { readonly code?: unknown } }).cause?.code === '57014'
}
