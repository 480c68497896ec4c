/** The application of `../bullmq/applications.ts` on pg-boss and on graphile-worker. `peer` holds their options. */
import { EventEmitter } from 'node:events'
import pg from 'pg'
import { onTestFinished } from 'vitest'
import { importPeer, installPeers } from '../../../../bench/support/peers.ts'
import type { PostgresServer } from '../../../support/servers/postgres/server.ts'
import { Application } from '../bullmq/applications.ts'

installPeers()
const { PgBoss } = await importPeer('pg-boss')
const graphile = await importPeer('graphile-worker')

const BOSS_STATES = { created: 'ready', retry: 'ready', active: 'claimed', completed: 'done', failed: 'dead' }

abstract class OnPostgres extends Application {
  readonly server: PostgresServer

  constructor(server: PostgresServer, settings) {
    super(server.url, settings)
    this.server = server
  }
}

export class OnPgBoss extends OnPostgres {
  readonly library = 'pg-boss'
  readonly boss = new PgBoss({ connectionString: this.url, supervise: false, schedule: false })
  readonly #ids = new Map<string, string>()

  async open(): Promise<void> {
    await this.boss.start()
    onTestFinished(() => this.boss.stop({ graceful: false }))
    await this.boss.createQueue(`${this.name}-failed`)
    await this.boss.createQueue(this.name, { deadLetter: `${this.name}-failed`, ...this.settings.queue?.peer })
  }

  /** A mail has the default `retryLimit`. */
  async add(kind: string, id: string, options = {}, data = {}): Promise<void> {
    const all = { ...(kind === 'pdf' && { retryLimit: 0 }), ...options.peer }
    this.#ids.set(id, await this.boss.send(this.name, { row: id, ...data }, all))
  }

  async start(perform): Promise<void> {
    const options = { pollingIntervalSeconds: 0.5, includeMetadata: true, ...this.settings.worker?.peer }
    await this.boss.work(this.name, options, async ([job]) => {
      this.calls.push(job.data.row)
      return perform({ id: job.data.row, attempt: job.retryCount + 1, data: job.data, signal: job.signal })
    })
  }

  async stop(): Promise<void> {
    await this.boss.stop(this.settings.stop)
    await this.boss.start()
    const letters = await this.boss.fetch(`${this.name}-failed`, { batchSize: 100 })
    this.marked.push(...letters.map(({ data }) => data.row))
  }

  async #find(id: string) {
    return (await this.boss.findJobs(this.name, { id: this.#ids.get(id) }))[0]
  }

  async get(id: string) {
    const { state, startAfter, startedOn, retryCount, output } = await this.#find(id)
    const attempts = startedOn ? retryCount + 1 : 0
    return { state: startAfter > Date.now() ? 'delayed' : BOSS_STATES[state], attempts, result: output ?? undefined }
  }

  /** Notes the delay, which includes the time of the failed call, and ends it. */
  async promote(id: string): Promise<void> {
    const job = await this.#find(id)
    this.delays.push(job.startAfter - job.startedOn)
    await this.server.query('UPDATE pgboss.job SET start_after = now() WHERE id = $1', [job.id])
  }

  /** Lets an hour pass for the active jobs, and runs the maintenance. */
  async endLocks(): Promise<void> {
    await this.server.query("UPDATE pgboss.job SET started_on = now() - interval '1 hour' WHERE state = 'active'")
    await this.server.query('UPDATE pgboss.queue SET monitor_on = NULL')
    await this.boss.supervise(this.name)
  }

  async countOpen(): Promise<number> {
    return (await this.server.query("SELECT FROM pgboss.job WHERE name = $1 AND state <= 'active'", [this.name])).length
  }
}

/** Notes the exact delay of each retry, and ends that delay. */
const SKIP_DELAYS = `
  CREATE TABLE graphile_worker.delays (number serial, ms float);
  CREATE FUNCTION graphile_worker.skip_delay() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO graphile_worker.delays (ms) VALUES (1000 * extract(epoch FROM NEW.run_at - now()));
    NEW.run_at := now();
    RETURN NEW;
  END $$;
  CREATE TRIGGER skip_delay BEFORE UPDATE ON graphile_worker._private_jobs FOR EACH ROW
    WHEN (OLD.locked_at IS NOT NULL AND NEW.locked_at IS NULL AND NEW.attempts < NEW.max_attempts)
    EXECUTE FUNCTION graphile_worker.skip_delay()`

export class OnGraphile extends OnPostgres {
  readonly library = 'graphile-worker'
  /** The runner would close a pool of its own before it has stored the end of its last job. */
  readonly #pool = new pg.Pool({ connectionString: this.url })
  readonly #options = { pgPool: this.#pool, logger: new graphile.Logger(() => () => {}) }
  #utils
  #runner

  async open(): Promise<void> {
    await this.server.query('DROP SCHEMA IF EXISTS graphile_worker CASCADE')
    // graphile-worker asks for these listeners.
    this.#pool.on('error', console.error).on('connect', (client) => client.on('error', console.error))
    this.#utils = await graphile.makeWorkerUtils(this.#options)
    await this.#utils.migrate()
    await this.server.query(SKIP_DELAYS)
    onTestFinished(() => Promise.all([this.#runner?.stop(), this.#utils.release()]).then(() => this.#pool.end()))
  }

  /** A mail has the default `maxAttempts`. */
  add(kind: string, id: string, options = {}, data = {}): Promise<unknown> {
    return this.addJob(kind, { row: id, ...data }, { ...(kind === 'pdf' && { maxAttempts: 1 }), ...options.peer })
  }

  addJob(kind: string, payload: unknown, options: object) {
    return this.#utils.addJob(kind, payload, options)
  }

  async start(perform): Promise<void> {
    const task = async (data, { job, abortSignal }) => {
      this.calls.push(data.row)
      await perform({ id: data.row, attempt: job.attempts, data, signal: abortSignal })
    }
    const events = new EventEmitter().on('job:failed', ({ job }) => this.marked.push(job.payload.row))
    const options = { ...this.#options, events, noHandleSignals: true, pollInterval: 50, ...this.settings.worker?.peer }
    this.#runner = await graphile.run({ ...options, taskList: { mail: task, pdf: task } })
  }

  async stop(): Promise<void> {
    await this.#runner.stop()
    this.#runner = undefined
    const delays = await this.server.query('SELECT ms FROM graphile_worker.delays ORDER BY number')
    this.delays.push(...delays.slice(this.delays.length).map(({ ms }) => ms))
  }

  async get(id: string) {
    const [job] = await this.server.query("SELECT * FROM graphile_worker._private_jobs WHERE payload->>'row' = $1", [
      id,
    ])
    const state = job?.attempts < job?.max_attempts ? 'ready' : 'dead'
    return job && { state: job.locked_at ? 'claimed' : state, attempts: job.attempts }
  }

  /** Frees the locks, as four hours would. */
  async endLocks(): Promise<void> {
    const jobs = await this.server.query('SELECT locked_by FROM graphile_worker.jobs')
    await this.#utils.forceUnlockWorkers(jobs.map((job) => job.locked_by))
  }

  async countOpen(): Promise<number> {
    const isOpen = 'attempts < max_attempts OR locked_at IS NOT NULL'
    return (await this.server.query(`SELECT FROM graphile_worker.jobs WHERE ${isOpen}`)).length
  }
}
