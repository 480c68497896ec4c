import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
export const ESBUILD = join(ROOT, 'node_modules/.bin/esbuild')

export const manifest: typeof import('../../../package.json') = JSON.parse(
  readFileSync(join(ROOT, 'package.json'), 'utf8'),
)

/** The optional packages, without versions, as the manual names them. better-sqlite3 may need a compiler, and is left out. */
export const CLIENTS = Object.keys(manifest.peerDependenciesMeta).filter((name) => name !== 'better-sqlite3')

/** The example of traces needs it. */
export const TRACE_SDK = ['sdk-trace', 'context-async-hooks', 'core']
  .map((name) => `@opentelemetry/${name}`)
  .map((name) => `${name}@${manifest.devDependencies[name]}`)

export const INSTALL = ['npm', 'install', '--prefer-offline', '--no-audit']

/** `npm run` puts the tools of the checkout on the PATH. A stranger does not have them. */
const PATH = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => !folder.endsWith('.bin'))

export interface RunOptions {
  readonly env?: NodeJS.ProcessEnv
  /** The program is a worker, and gets SIGTERM at its first output. */
  readonly isWorker?: boolean
}

/** Runs a program in a folder. Fulfils with its stdout. Rejects with all its output unless it exits with 0. */
export function run(
  cwd: string,
  [program = '', ...args]: readonly string[],
  options: RunOptions = {},
): Promise<string> {
  const path = [dirname(process.execPath), ...PATH].join(delimiter)
  const env = { ...process.env, PATH: path, ...options.env }
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, { cwd, env, maxBuffer: 2 ** 26 }, (error, stdout) =>
      error ? reject(new Error(`${error.message}\n${stdout}`)) : resolve(stdout),
    )
    if (options.isWorker) child.stdout?.once('data', () => child.kill('SIGTERM'))
  })
}
