/**
 * Makes `millrace` mean the sources instead of the build, in this process and in those that it forks.
 *
 * Node resolves all static imports before it runs any. So load the program with `import()`, or pass this file to `--import`.
 */
import { registerHooks } from 'node:module'
import tsconfig from '../tsconfig.json' with { type: 'json' }

const paths: Record<string, string[]> = tsconfig.compilerOptions.paths
const ROOT = new URL('..', import.meta.url)

registerHooks({
  resolve(specifier, context, next) {
    const source = paths[specifier]?.[0]
    return next(source ? new URL(source, ROOT).href : specifier, context)
  },
})

const FLAG = `--import=${import.meta.url}`
if (!process.execArgv.includes(FLAG)) process.execArgv.push(FLAG)
