/** The time limits of the connections, on a real server and a clock that the test moves. */
import pg from 'pg'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { Database } from '../../../../src/sources/postgres/connection/database.ts'
import { Listener } from '../../../../src/sources/postgres/connection/listener.ts'
import { Target } from '../../../../src/sources/postgres/connection/target.ts'
import { HandClock } from '../../../support/hand-clock.ts'
import { postgresUrl, startPostgres } from '../../../support/servers/postgres/server.ts'
import { startRelay } from '../../../support/servers/relay.ts'
import { startTcpProxy } from '../../../support/servers/tcp-proxy.ts'
import { changed, Rig } from '../../../support/sources/postgres/operating/rig.ts'
import { until } from '../../../support/wait.ts'

const server = await startPostgres()
afterAll(() => server.stop())

async function connected({ pool, listenUrl }: { pool?: pg.Pool; listenUrl?: string } = {}) {
  const relay = await new Rig(onTestFinished).use(startRelay(server.port))
  const clock = new HandClock()
  const heard: string[] = []
  const target = new Target(pg, pool ?? postgresUrl(relay), 'target', clock)
  const listenTarget = listenUrl ? new Target(pg, listenUrl, 'listenUrl', clock) : target
  const database = new Database(target, listenTarget, 'millrace', (_, message) => heard.push(message))
  onTestFinished(() => database.close())
  const ask = () => database.use((session) => session.query('SELECT 1')).then(String, String)
  function listen(): void {
    const listener = new Listener(
      database,
      (text) => heard.push(text),
      ({ kind }) => heard.push(kind),
    )
    onTestFinished(() => listener.stop())
  }
  /** Waits for a timer of `ms`, and moves the clock. */
  async function pass(ms: number, byMs = ms): Promise<void> {
    await until(`a timer of ${ms} ms runs`, () => clock.delays.includes(ms))
    clock.advance(byMs)
  }
  await ask()
  return { relay, clock, database, heard, ask, listen, pass }
}

it('gives a silent connection up together with the idle ones, and is twice as patient for a minute', async () => {
  const { relay, clock, ask, pass } = await connected()
  for (const [pauseMs, limitMs] of [
    [0, 2_500],
    [0, 5_000],
    [60_000, 2_500],
  ]) {
    expect(await Promise.all([ask(), ask()])).toEqual(['1', '1'])
    clock.advance(pauseMs)
    relay.deafen()
    const answer = ask()
    await pass(500, limitMs)
    expect(await answer).toMatch(new RegExp(`^BackendUnavailableError.*no answer for ${limitMs} ms`))
  }
})

it('makes one attempt to connect for all calls in an outage', async () => {
  const { relay, ask } = await connected()
  await server.kill()
  onTestFinished(() => server.restart())
  // The first call may still get the old connection.
  await ask().then(ask)
  const { made } = relay
  expect(await Promise.all([ask(), ask(), ask()])).toEqual(new Array(3).fill(expect.stringContaining('Unavailable')))
  expect(relay.made).toBe(made + 1)
})

it('names a pool that has no connection left, and gives back the connection that comes too late', async () => {
  const pool = new Rig(onTestFinished).pool({ connectionString: server.url, max: 1 })
  const { ask, pass } = await connected({ pool })
  const taken = await pool.connect()
  const answer = ask()
  await pass(8_000)
  taken.release()
  expect(await answer).toMatch(/^BackendUnavailableError.*pool gave no connection.*1 of 1 are in use/)
  expect(await ask()).toBe('1')
})

it('a close ends a call on a silent connection, and leaves no timer', async () => {
  const { relay, clock, database, ask, pass } = await connected()
  relay.deafen()
  const answer = ask()
  await pass(500)
  database.close()
  expect([await answer, await ask()]).toEqual(new Array(2).fill(expect.stringContaining('closed')))
  expect(clock.pending).toBe(0)
})

it('the listener replaces a silent connection', async () => {
  const { relay, heard, listen, pass } = await connected()
  listen()
  await expect.poll(() => heard).toEqual(['up'])
  relay.deafen()
  await pass(5_000)
  await pass(500, 2_500)
  await pass(100)
  await expect.poll(() => heard).toEqual(['up', 'up'])
  await server.query(`NOTIFY millrace, 'notice'`)
  await expect.poll(() => heard.at(-1)).toBe('notice')
})

it('the listener warns of a listenUrl that leads to another database', async () => {
  const { heard, listen, pass } = await connected({ listenUrl: changed(server.url, { pathname: 'template1' }) })
  listen()
  await pass(5_000)
  await pass(0)
  await expect.poll(() => heard).toEqual([expect.stringMatching(/does not forward notifications.*listenUrl/)])
})

it('the listener warns of a listenUrl that the server refuses', async () => {
  const { heard, listen, pass } = await connected({ listenUrl: changed(server.url, { pathname: 'shop' }) })
  listen()
  await pass(100)
  await expect.poll(() => heard).toEqual(['down', expect.stringContaining('"shop" does not exist')])
})

it('outlasts a server that ends a session in the packet that confirms the login', async () => {
  const rig = new Rig(onTestFinished)
  let held = Buffer.alloc(0)
  const proxy = await rig.use(
    startTcpProxy(server.port, () => ({
      requests: () => {},
      replies: (chunk) => {
        held = Buffer.concat([held, chunk])
        return { passed: held.includes('FATAL') ? [held] : [], cut: false }
      },
    })),
  )
  const target = new Target(pg, rig.pool({ connectionString: postgresUrl(proxy) }), 'target', new HandClock())
  const answer = new Database(target, target, 'millrace', expect.fail).select('flush()', []).catch(String)
  await until('the server has confirmed the login', () => held.includes('server_version'))
  await server.endSessions()
  expect(await answer).toMatch(/^BackendUnavailableError.*administrator command/)
})
