/** PostgreSQL as a hosted service runs it: one address, which leads to another server after a failover. */
import { until } from '../../wait.ts'
import { startTcpProxy } from '../tcp-proxy.ts'
import { type PostgresServer, startPostgres } from './server.ts'

export interface PostgresService {
  readonly port: number
  readonly primary: PostgresServer
  /** Starts a standby, and fulfils when each commit waits for it. */
  addSynchronousStandby(): Promise<PostgresServer>
  /** Crashes the primary for good, promotes the standby, and leads the address there. */
  failOver(standby: PostgresServer): Promise<void>
  stop(): Promise<unknown>
}

export async function startPostgresService(): Promise<PostgresService> {
  let primary = await startPostgres()
  const address = await startTcpProxy(() => primary.port)
  const parts = [address, primary]
  return {
    port: address.port,
    get primary() {
      return primary
    },
    async addSynchronousStandby() {
      const standby = await startPostgres({ standbyOf: primary })
      parts.push(standby)
      await primary.query(`ALTER SYSTEM SET synchronous_standby_names = '*'`)
      await primary.query('SELECT pg_reload_conf()')
      const isSynchronous = `SELECT FROM pg_stat_replication WHERE sync_state = 'sync'`
      await until('the standby is synchronous', async () => (await primary.query(isSynchronous)).length > 0)
      // Commits wait only after the checkpointer has read the setting. This commit then brings all earlier ones along.
      await primary.query('CHECKPOINT; CREATE TABLE probe (); DROP TABLE probe')
      return standby
    },
    async failOver(standby) {
      const old = primary
      await old.kill()
      await standby.promote()
      primary = standby
      await old.stop()
    },
    stop: () => Promise.all(parts.map((part) => part.stop())),
  }
}
