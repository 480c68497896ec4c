import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PGBOUNCER, pathOf } from '../../../../scripts/programs.js'
import { until } from '../../wait.ts'
import { reservePort } from '../free-ports.ts'
import { type GuardedProcess, spawnGuarded } from '../guarded-process.ts'
import type { PostgresServer } from './server.ts'
import { handOver, unprivileged, unprivilegedFolder } from './unprivileged.ts'

export interface PgBouncer {
  readonly url: string
  /** The end of its log. */
  log(): string
  /** Starts it again on the same port, having killed it if it runs. */
  restart(): Promise<void>
  stop(): Promise<void>
}

/** Starts PgBouncer in transaction mode. Two transactions of a client get different connections, where it has several. */
export async function startPgBouncer(
  server: PostgresServer,
  more: Readonly<Record<string, string | number>> = {},
): Promise<PgBouncer> {
  const { port, release } = await reservePort()
  const folder = unprivilegedFolder()
  const write = (name: string, ...lines: string[]) => {
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`)
    return handOver(join(folder, name))
  }
  const settings = {
    listen_addr: '127.0.0.1',
    listen_port: port,
    unix_socket_dir: '',
    auth_type: 'md5',
    auth_file: write('users', '"postgres" "s3cr3t"'),
    pool_mode: 'transaction',
    default_pool_size: 2,
    server_round_robin: 1,
    server_login_retry: 0.2,
    ...more,
  }
  const file = write(
    'pgbouncer.ini',
    '[databases]',
    `postgres = host=127.0.0.1 port=${server.port}`,
    '[pgbouncer]',
    ...Object.entries(settings).map(([name, value]) => `${name} = ${value}`),
  )
  let pooler = await launch(file, folder)
  async function kill(): Promise<void> {
    pooler.signal('SIGKILL')
    await pooler.exited
  }
  return {
    url: `postgres://postgres:s3cr3t@127.0.0.1:${port}/postgres`,
    log: () => pooler.output(),
    async restart() {
      await kill()
      pooler = await launch(file, folder)
    },
    async stop() {
      await kill()
      rmSync(folder, { recursive: true, force: true })
      await release()
    },
  }
}

async function launch(file: string, folder: string): Promise<GuardedProcess> {
  const pooler = await spawnGuarded(...unprivileged(pathOf(PGBOUNCER), file), folder)
  await until('PgBouncer listens', () => {
    if (pooler.exitCode !== undefined) throw new Error(`pgbouncer has ended: ${pooler.output()}`)
    return pooler.output().includes('process up')
  })
  return pooler
}
