/** Where a server is not installed, each test file that needs that server counts as one skipped test. In CI the run fails. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vitest/config'
import { adviceFor, ETCD, IS_CI, isMissing, POSTGRES, REDIS } from '../../scripts/programs.js'

const TESTS = fileURLToPath(new URL('..', import.meta.url))

/** A test needs a server if it imports the file that starts it, directly or through other files. */
const SERVERS = [
  { program: REDIS, starter: join(TESTS, 'support/servers/redis-server.ts') },
  { program: ETCD, starter: join(TESTS, 'support/servers/etcd-server.ts') },
  { program: POSTGRES, starter: join(TESTS, 'support/servers/postgres/server.ts') },
]

export const MISSING_SERVERS = SERVERS.filter(({ program }) => isMissing(program)).map(({ program, starter }) => ({
  starter,
  reason: `${program.binary} is missing. ${adviceFor([program])}`,
}))

/** The files `NAME.test.ts` that need a server, by their paths from the root. */
export function testsOnServers(): string[] {
  const tests = readdirSync(TESTS, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^[^.]+\.test\.ts$/.test(file),
  )
  const needsServer = (imports: Set<string>) => SERVERS.some(({ starter }) => imports.has(starter))
  return tests
    .filter((file) => needsServer(importsOf(join(TESTS, file))))
    .map((file) => `test/${file.replaceAll(sep, '/')}`)
}

export const skippingMissingServers: Plugin = {
  name: 'skipping-missing-servers',
  config() {
    if (IS_CI && MISSING_SERVERS.length > 0) throw new Error(MISSING_SERVERS.map(({ reason }) => reason).join('\n'))
  },
  load(id) {
    const missing = id.endsWith('.test.ts') && MISSING_SERVERS.find(({ starter }) => importsOf(id).has(starter))
    return missing ? `import { it } from 'vitest'\nit.skip(${JSON.stringify(missing.reason)}, () => {})` : undefined
  },
}

/** Returns the file with all files of the tests that it loads. */
function importsOf(file: string, found = new Set<string>()): Set<string> {
  if (found.has(file) || !file.startsWith(TESTS) || !existsSync(file)) return found
  found.add(file)
  for (const [, path] of readFileSync(file, 'utf8').matchAll(/^(?:import|export) (?!type )[^']*from '(\.[^']*)\.js'/gm))
    importsOf(join(dirname(file), `${path}.ts`), found)
  return found
}
