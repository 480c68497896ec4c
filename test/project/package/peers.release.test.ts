/** Runs the examples that use a peer, on both ends of each range in `peerDependencies`. */
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, inject, it, onTestFinished } from 'vitest'
import { expectation } from '../../support/examples/expectation.ts'
import { ESBUILD, manifest, ROOT, TRACE_SDK } from '../../support/package/run.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { Project } from './project.ts'

const LOWEST = Object.entries(manifest.peerDependencies).map(([name, range]) => `${name}@${/[\d.]+/.exec(range)}`)
const NODE_FOLDER = dirname(dirname(process.execPath))
/** better-sqlite3 12 has no binary in its package. Without optimisations it compiles in a third of the time. */
const QUICK_COMPILE = {
  npm_config_build_from_source: 'true',
  CFLAGS: '-O0',
  CXXFLAGS: '-O0',
  ...(existsSync(join(NODE_FOLDER, 'include/node/node.h')) && { npm_config_nodedir: NODE_FOLDER }),
}

const [cluster, sentinel] = await Promise.all([startCluster(), startSentinel({ downAfterMs: 600_000 })])
afterAll(() => Promise.all([cluster.stop(), sentinel.stop()]))

async function installLowest(): Promise<Project> {
  const project = new Project({ env: QUICK_COMPILE })
  project.write('package.json', JSON.stringify({ allowScripts: { 'better-sqlite3': true } }))
  await project.install(inject('tarball'), ...LOWEST, ...TRACE_SDK, '--legacy-peer-deps')
  return project
}

describe.each([
  ['lowest', installLowest],
  ['highest', () => Project.sharing('full')],
])('with the %s version of each peer', (_, install) => {
  let project: Project
  beforeAll(async () => {
    project = await install()
  })

  it.each(['06-your-own-transaction', '07-marble-test', '10-rxjs', '19-traces'])(
    '%s prints what it says',
    async (name) => {
      const source = join(ROOT, `examples/${name}.ts`)
      await project.run(ESBUILD, source, '--target=node26', `--outfile=${name}.mjs`)
      expect(await project.run('node', `${name}.mjs`)).toBe(expectation(readFileSync(source, 'utf8')))
    },
  )

  it('a worker works on Redis, through a sentinel, on a cluster, on etcd and on PostgreSQL', async () => {
    const [etcd, postgres] = await Promise.all([startEtcd(), startPostgres()])
    onTestFinished(async () => void (await Promise.all([etcd.stop(), postgres.stop()])))
    const ways = [
      `redis=${sentinel.master.url}`,
      `redis=redis+sentinel://127.0.0.1:${sentinel.sentinels[0]?.port}/${sentinel.options.name}`,
      `redis=redis+cluster://127.0.0.1:${cluster.nodes[0]?.port}`,
      `etcd=${etcd.url}`,
      `postgres=${postgres.url}`,
    ]
    cpSync(new URL('worker.mjs', import.meta.url), join(project.folder, 'worker.mjs'))
    expect(await project.run('node', 'worker.mjs', ...ways)).toBe('redis\nredis\nredis\netcd\npostgres\n')
  })
})
