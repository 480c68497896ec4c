/**
 * Helps the backends load their optional client packages. With a static import, a missing package would crash the
 * program before Millrace could say what to install.
 *
 * Bundlers and file tracers only follow a literal package name, so each caller supplies its own `require()` call.
 */
import { createRequire } from 'node:module'
import { BackendError } from '../../contract/errors/errors.ts'
import hasCommonJs from './has-common-js.cjs'

/**
 * `true` if this code runs in an ES module bundle, where the bundled CommonJS packages lack `require` or `__dirname`.
 */
export const NEEDS_GLOBALS = !hasCommonJs()

/**
 * Returns the error handler for a failed `require()` or `import()`. The handler always throws. If the package is
 * missing, its error says what to install.
 */
function explainMissing(entry: string, name: string): (cause: unknown) => never {
  return (cause) => {
    const { code } = cause as { readonly code?: unknown }
    if (code !== 'MODULE_NOT_FOUND' && code !== 'ERR_MODULE_NOT_FOUND') throw cause
    throw new BackendError(`millrace/${entry} needs the package ${name}: npm install ${name}`, { cause })
  }
}

/**
 * Loads a CommonJS package synchronously. `load` is exported by a `.cjs` file that contains the literal `require()`,
 * and calls `fail` if that throws.
 */
export function clientPackage<T>(entry: string, name: string, load: (fail: (cause: unknown) => never) => T): T {
  return withCommonJsGlobals(() => load(explainMissing(entry, name)))
}

/**
 * Runs `work` with `require` and `__dirname` temporarily defined as globals. CommonJS packages need them in an ES
 * module bundle. Outside such a bundle, no global is changed.
 */
export function withCommonJsGlobals<T>(work: () => T): T {
  if (!NEEDS_GLOBALS) return work()
  // Fall back to `__filename`, because `import.meta` is empty in esbuild's CommonJS output.
  const globals = { require: createRequire(import.meta.url ?? __filename), __dirname: '.' }
  const added = Object.entries(globals).filter(([key]) => !(key in globalThis))
  Object.assign(globalThis, Object.fromEntries(added))
  try {
    return work()
  } finally {
    for (const [key] of added) Reflect.deleteProperty(globalThis, key)
  }
}
