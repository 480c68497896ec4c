/** Holds the lock of a queue, and stops calls on the server at chosen instants. */
import type { Queue } from 'millrace'
import type { PostgresServer } from '../../../servers/postgres/server.ts'
import { until } from '../../../wait.ts'
import type { Rig } from '../operating/rig.ts'

type Release = () => Promise<unknown>

/** The rows of `queue_states` that a post and that any other call write, each shortly before its commit. */
const ROWS = { post: 'NEW.version < 0', 'locked call': 'NEW.version > 0' }

export async function peeked(queue: Queue<string>): Promise<string[]> {
  const payloads: string[] = []
  for await (const { payload } of queue.peek()) payloads.push(payload)
  return payloads
}

export class Stage {
  readonly server: PostgresServer
  readonly rig: Rig
  readonly schema: typeof rig.schema

  constructor(server: PostgresServer, rig: Rig, schema = rig.schema) {
    this.server = server
    this.rig = rig
    this.schema = schema
  }

  /** Takes the lock of the queue `jobs`, as a slow call would. */
  holdLock(): Promise<Release> {
    return this.#hold(`SELECT ${this.schema}.lock_queues('[{"queue":"jobs"}]')`)
  }

  /** Stops each such call after its checks and before its commit. */
  async stopEach(call: keyof typeof ROWS): Promise<Release> {
    const name = `stop_${call.replace(' ', '_')}`
    const lock = `hashtext('${this.schema}.${name}')`
    await this.server.query(`SET search_path = ${this.schema};
      CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0
        AS $$ BEGIN PERFORM pg_advisory_xact_lock_shared(${lock}); RETURN NEW; END $$;
      CREATE TRIGGER ${name} BEFORE INSERT ON queue_states FOR EACH ROW WHEN (${ROWS[call]}) EXECUTE FUNCTION ${name}()`)
    return this.#hold(`SELECT pg_advisory_xact_lock(${lock})`)
  }

  /** Lets an enqueue find the lock busy. */
  async whileLocked<T>(work: () => Promise<T>): Promise<T> {
    const release = await this.holdLock()
    return work().finally(release)
  }

  /** Begins a post, and stops it before its commit. The lock of the queue is then free. */
  async beginPost(producer: Queue<string>): Promise<Release> {
    const resume = await this.stopEach('post')
    const release = await this.holdLock()
    const posted = producer.enqueue('posted')
    await this.waits(posted)
    await release()
    return () => Promise.all([resume(), posted])
  }

  /** Fulfils with `true` when so many calls wait for a lock, or with `false` if `call` ends first. */
  async waits(call: Promise<unknown>, count = 1): Promise<boolean> {
    let hasEnded = false
    const end = () => (hasEnded = true)
    call.then(end, end)
    const waiting = () => this.server.query(`SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted`)
    await until('the call waits or ends', async () => hasEnded || (await waiting()).length >= count)
    return !hasEnded
  }

  async count(rows: string): Promise<number> {
    return (await this.server.query(`SELECT FROM ${this.schema}.${rows}`)).length
  }

  async #hold(statement: string): Promise<Release> {
    const session = await this.rig.session(this.server.url)
    await session.query(`BEGIN; SET LOCAL search_path = ${this.schema}; ${statement}`)
    return () => session.query('COMMIT')
  }
}
