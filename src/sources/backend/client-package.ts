import { createRequire } from 'node:module'
import { BackendError, InvalidOptionError } from '../../contract/errors.js'

/** Replaces a value in an error message, because the value may have a password in it. */
export const HIDDEN = 'a value that is not shown'

/** The error for a target from which no client can be made. It does not show an object. */
export function invalidTarget(target: unknown, expected: string): InvalidOptionError {
  return new InvalidOptionError('target', typeof target === 'object' && target !== null ? HIDDEN : target, expected)
}

/**
 * Loads the client package of a backend. The package is optional, so this is no static import: a missing package would
 * then end the program before this function can say what to install.
 */
export function clientPackage<T>(backend: string, name: string): T {
  try {
    // Where esbuild writes CommonJS, `import.meta` is empty.
    return createRequire(import.meta.url ?? __filename)(name) as T
  } catch (cause) {
    if ((cause as { readonly code?: unknown }).code !== 'MODULE_NOT_FOUND') throw cause
    throw new BackendError(`millrace/${backend} needs the package ${name}: npm install ${name}`, { cause })
  }
}
