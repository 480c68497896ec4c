import type { MillraceWarning } from 'millrace'
import { vi } from 'vitest'

/** Returns a function that lists the warnings of the process from now on, each as its code and its text. */
export function recordWarnings(): () => string[] {
  const { mock } = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  return () =>
    mock.calls.map(([warning]) => warning as MillraceWarning).map(({ code, message }) => `${code}: ${message}`)
}
