/**
 * Loads the optional packages. A static import of a missing package would end the program before we can say what to install.
 *
 * Bundlers and file tracers follow only a literal name, so each caller names its package itself.
 */
import { createRequire } from 'node:module'
import { BackendError } from '../../contract/errors/errors.ts'
import hasCommonJs from './has-common-js.cjs'

/** This file is part of a bundle that is an ES module, and so are the packages. */
export const NEEDS_GLOBALS = !hasCommonJs()

/** Returns the handler for a failed `require()` or `import()`. It throws, and says what to install if the package is missing. */
function explainMissing(entry: string, name: string): (cause: unknown) => never {
  return (cause) => {
    const { code } = cause as { readonly code?: unknown }
    if (code !== 'MODULE_NOT_FOUND' && code !== 'ERR_MODULE_NOT_FOUND') throw cause
    throw new BackendError(`millrace/${entry} needs the package ${name}: npm install ${name}`, { cause })
  }
}

/**
 * Loads a CommonJS package at once, by the function of a `.cjs` file.
 */
export function clientPackage<T>(entry: string, name: string, load: (fail: (cause: unknown) => never) => T): T {
  return withCommonJsGlobals(() => load(explainMissing(entry, name)))
}

/**
 * In a bundle that is an ES module, a package has no `require` for Node's modules and no `__dirname`. So both are globals while
 * `work` runs. Everywhere else no global changes.
 */
export function withCommonJsGlobals<T>(work: () => T): T {
  if (!NEEDS_GLOBALS) return work()
  // Where esbuild writes CommonJS, `import.meta` is empty.
  const globals = { require: createRequire(import.meta.url ?? __filename), __dirname: '.' }
  const added = Object.entries(globals).filter(([key]) => !(key in globalThis))
  Object.assign(globalThis, Object.fromEntries(added))
  try {
    return work()
  } finally {
    for (const [key] of added) Reflect.deleteProperty(globalThis, key)
  }
}
