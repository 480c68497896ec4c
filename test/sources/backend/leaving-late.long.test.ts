/**
 * A program ends when its own work has ended, whatever has happened to its connection. The programs of a test run side by
 * side, because some wait for 5 s until their ack gives up.
 */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { startEtcd } from '../../support/servers/etcd-server.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { startTcpProxy, type TcpProxy } from '../../support/servers/tcp-proxy.ts'
import { gate } from '../../support/wait.ts'

const program = await bundled(new URL('children/leaving-late.ts', import.meta.url))

const DEEDS = ['does nothing more', 'waits for a message']
/** The driver of etcd repeats a write by itself, also after the engine has given up. PostgreSQL's driver looks for a receipt. */
const WRITES = ['tries to ack', 'tries to ack, and closes', 'tries to ack in several queues']

const MISHAPS: Readonly<Record<string, (proxy: TcpProxy) => unknown>> = {
  'a cut': (proxy) => proxy.resetAll(),
  'an outage': (proxy) => proxy.refuse().then(() => proxy.resetAll()),
  silence: (proxy) => proxy.hold(),
}

/** Starts a program for each deed, disturbs their connections, and expects that all of them end. */
async function expectAllToEnd(backend: string, target: string, deeds: readonly string[], disturb: () => unknown) {
  const children = deeds.map((deed) => new Child<string>(program, [backend, target, deed]))
  await Promise.all(children.map((child) => child.hear()))
  await disturb()
  for (const child of children) child.tell('disturbed')
  await Promise.all(children.map((child) => child.hear((said) => said === 'done')))
  await expect.poll(() => deeds.filter((_, index) => children[index]?.process.exitCode !== 0)).toEqual([])
}

it.each([
  ['redis', 'redis://', startRedis, DEEDS],
  ['etcd', 'http://', startEtcd, [...DEEDS, ...WRITES]],
  ['postgres', 'postgres://postgres@', startPostgres, [...DEEDS, ...WRITES]],
] as const)(
  'on %s, programs end after a cut, in an outage, and on a silent network',
  async (backend, prefix, start, deeds) => {
    const server = await start()
    onTestFinished(() => server.stop())
    const runs: Promise<unknown>[] = []
    for (const [mishap, disturb] of Object.entries(MISHAPS)) {
      const proxy = await startTcpProxy(server.port)
      onTestFinished(() => proxy.stop())
      const started = gate()
      const ended = expectAllToEnd(backend, `${prefix}127.0.0.1:${proxy.port}`, deeds, () => {
        started.open()
        return disturb(proxy)
      })
      runs.push(ended.catch((error) => `${mishap}: ${error.message}`))
      // Too many programs that start at once would starve each other.
      await Promise.race([started.promise, runs.at(-1)])
    }
    expect((await Promise.all(runs)).filter(Boolean)).toEqual([])
  },
)

it('on a Redis Cluster, programs end while it works, and when it is gone', async () => {
  const cluster = await startCluster()
  onTestFinished(() => cluster.stop())
  const target = JSON.stringify(cluster.nodes)
  await expectAllToEnd('cluster', target, DEEDS, () => {})
  await expectAllToEnd('cluster', target, DEEDS, () => cluster.stop())
})

it('behind Sentinel, programs end while it works, and when the sentinels and the master are gone', async () => {
  const sentinel = await startSentinel()
  onTestFinished(() => sentinel.stop())
  await expectAllToEnd('sentinel', JSON.stringify(sentinel.options), DEEDS, () => {})
  await expectAllToEnd('sentinel', JSON.stringify(sentinel.options), DEEDS, () => sentinel.stop())
})

it('on SQLite, programs end while another process holds the lock', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'millrace-leaving-')), 'queues.db')
  await expectAllToEnd('sqlite', path, DEEDS, () => {
    const database = new Database(path, { timeout: 5_000 }).exec('BEGIN IMMEDIATE')
    onTestFinished(() => void database.close())
  })
})
