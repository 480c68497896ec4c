/** Which errors of the real clients look like an outage. Each row provokes its error from a server on this machine. */
import { once } from 'node:events'
import { mkdtempSync, readFileSync } from 'node:fs'
import { Agent, createServer, type RequestListener } from 'node:http'
import { type LookupFunction, Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { Redis, type RedisOptions } from 'ioredis'
import { Outage, Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import pg from 'pg'
import { describe, expect, it, onTestFinished } from 'vitest'
import { type Symptom, symptomOf } from '../../../src/engine/recovery/symptoms/symptoms.ts'
import { axios } from '../../support/clients/axios.js'
import { clients } from '../../support/clients/index.js'
import { writeCertificate } from '../../support/servers/certificate.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { startPgBouncer } from '../../support/servers/postgres/pgbouncer.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { until } from '../../support/wait.ts'
import { serveFailing, WAYS } from './corpus/failing-servers.real-time.ts'

const HOST = '127.0.0.1'
const NONE = undefined

/** A row goes on after a wrong answer, so that one run shows them all. */
async function row(expected: Symptom | undefined, what: string, call: Promise<unknown> | (() => unknown)) {
  const error = await (typeof call === 'function' ? Promise.resolve().then(call) : call).then(
    () => expect.unreachable(`${what} has not failed`),
    (error) => error,
  )
  expect.soft(symptomOf(error), `${what}: ${error}`).toBe(expected)
}

async function serve(listener: RequestListener = () => {}) {
  const { port, release } = await reservePort()
  const server = createServer(listener).listen(port, HOST)
  await once(server, 'listening')
  const close = () => new Promise((resolve) => server.close(resolve).closeAllConnections())
  onTestFinished(() => close().then(release))
  return { port, close, server }
}

const answering = (status: number, __type = 'Refused', message = 'no') =>
  serve((_, response) => response.writeHead(status).end(JSON.stringify({ __type, message })))

const failingLookup =
  (code: string): LookupFunction =>
  (hostname, _, callback) =>
    setImmediate(callback, Object.assign(new Error(`getaddrinfo ${code} ${hostname}`), { code }), '')

/** Node tries each address of a name, and then throws an `AggregateError`. */
const twoAddresses: LookupFunction = (_, __, callback) =>
  setImmediate(callback, null, [
    { address: HOST, family: 4 },
    { address: `::ffff:${HOST}`, family: 6 },
  ])

interface Call {
  readonly port: number
  readonly lookup?: LookupFunction
  readonly signal?: AbortSignal
  readonly timeoutMs?: number
}

const urlOf = ({ port, lookup }: Call) => `http://${lookup ? 'localhost' : HOST}:${port}`

const HTTP_CLIENTS = {
  async fetch({ lookup, signal, timeoutMs = 0, ...call }: Call) {
    // Node does not export the class of its dispatcher, and makes the first one when `Response` loads.
    const Dispatcher = Response && globalThis[Symbol.for('undici.globalDispatcher.2')].constructor
    const dispatcher = new Dispatcher({ connect: { lookup }, headersTimeout: timeoutMs })
    onTestFinished(() => dispatcher.destroy())
    const response = await fetch(urlOf({ ...call, lookup }), { signal, dispatcher })
    if (!response.ok) throw new Error('the call has failed', { cause: response })
    await response.json()
  },
  axios: ({ lookup, signal, timeoutMs, ...call }: Call) =>
    axios.get(urlOf({ ...call, lookup }), {
      signal,
      timeout: timeoutMs,
      httpAgent: new Agent({ lookup }),
      proxy: false,
    }),
  async 'the AWS SDK'({ lookup, signal, timeoutMs, ...call }: Call) {
    // With all of these options, the client asks no address but the endpoint.
    const client = new clients.SQS({
      endpoint: urlOf({ ...call, lookup }),
      credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
      region: 'us-east-1',
      defaultsMode: 'standard',
      maxAttempts: 1,
      requestHandler: { httpAgent: new Agent({ lookup }), requestTimeout: timeoutMs, throwOnRequestTimeout: true },
    })
    await client.listQueues({}, { abortSignal: signal }).finally(() => client.destroy())
  },
}

it.each(Object.entries(HTTP_CLIENTS))('reads the errors of %s', async (_, call) => {
  const closed = await serve()
  await closed.close()
  await row('down', 'a closed port', call(closed))
  await row('down', 'two closed ports', call({ ...closed, lookup: twoAddresses }))
  for (const code of ['ENOTFOUND', 'EAI_AGAIN'])
    await row('down', code, call({ ...closed, lookup: failingLookup(code) }))

  await row('unclear', 'a reset', call(await serve(({ socket }) => socket.resetAndDestroy())))
  await row('unclear', 'a hang-up', call(await serve(({ socket }) => socket.end())))
  const half = await serve(({ socket }) => socket.end('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\n{'))
  await row('unclear', 'half a body', call(half))
  const hanging = await serve()
  await row('unclear', 'its own timeout', call({ ...hanging, timeoutMs: 50 }))
  await row('unclear', 'the timeout of a signal', call({ ...hanging, signal: AbortSignal.timeout(50) }))
  await row('unclear', 'an abort by the caller', call({ ...hanging, signal: AbortSignal.abort() }))

  await row('down', '503', call(await answering(503)))
  const page = await serve((_, response) => response.writeHead(503).end('<html>Back soon</html>'))
  await row('down', 'the 503 of a proxy', call(page))
  for (const status of [408, 429, 500, 502, 504]) await row('unclear', `${status}`, call(await answering(status)))
  for (const status of [304, 400, 401, 403, 404, 409, 413, 422])
    await row(NONE, `${status}`, call(await answering(status)))
  await row(NONE, 'a 400 that quotes its payload', call(await answering(400, 'Invalid', 'no state "timed out"')))
})

describe('reads the errors of fetch over TLS', () => {
  function trustedCertificate() {
    const files = writeCertificate(mkdtempSync(join(tmpdir(), 'tls-')), `IP:${HOST}`)
    const [key, cert] = [readFileSync(files.key, 'utf8'), readFileSync(files.cert, 'utf8')]
    const before = getCACertificates()
    setDefaultCACertificates([cert])
    onTestFinished(() => setDefaultCACertificates(before))
    return { key, cert }
  }
  async function post(url: string, headers = {}): Promise<void> {
    const response = await fetch(url, { method: 'POST', body: '{}', headers })
    if (!response.ok) throw new Error('the call has failed', { cause: response })
    await response.json()
  }

  it.each(Object.entries(WAYS))('if a server of %s fails', async (protocol, ways) => {
    const tls = trustedCertificate()
    for (const [what, [truth, fail]] of Object.entries(ways)) {
      using server = await serveFailing(protocol, fail, tls)
      await row(what === '503' ? 'down' : truth === 'bad' ? NONE : 'unclear', what, post(server.url))
    }
  })

  it('if a request of HTTP/2 is malformed', async () => {
    const tls = trustedCertificate()
    for (const headers of [{ te: 'gzip' }, { 'content-length': '100' }, { huge: 'a'.repeat(200_000) }]) {
      using server = await serveFailing('HTTP/2', (_, response) => response.end('{}'), tls)
      await row(NONE, `the header ${Object.keys(headers)}`, post(server.url, headers))
    }
  })

  it('if a body is longer than its content-length, which ends as a dead letter beside healthy traffic', async () => {
    using server = await serveFailing('HTTP/2', (_, response) => response.end('{}'), trustedCertificate())
    const tooShort = { 'content-length': '1' }
    await row('unclear', 'the error of a server that has failed', post(server.url, tooShort))
    const calls = new Queue<object>('calls', { backend: memoryBackend(), maxDeliveries: 2, onWarning() {} })
    const stop = new AbortController()
    const options = { signal: stop.signal, handleSignals: false, onFailure() {} }
    const working = calls.runWorker(({ payload }) => post(server.url, payload), options)
    onTestFinished(() => void stop.abort())
    await calls.enqueue(tooShort, { id: 'malformed' })
    while ((await calls.outcome('malformed', { timeoutMs: 50 })).state === 'pending') await calls.enqueue({})
    stop.abort()
    await working
    expect(await Array.fromAsync(calls.deadLetters)).toMatchObject([{ id: 'malformed', attempts: 2 }])
  }, 30_000)
})

it('reads the errors that only one HTTP client has', async () => {
  for (const name of ['ThrottlingException', 'RequestThrottled', 'ProvisionedThroughputExceededException'])
    await row('unclear', name, HTTP_CLIENTS['the AWS SDK'](await answering(400, name)))
  const url = urlOf(await serve((_, response) => response.end('no JSON')))
  await row(NONE, 'too long a body', axios.get(url, { maxContentLength: 1, proxy: false }))
  await row(NONE, 'a body that is no JSON', async () => (await fetch(url)).json())
  await row(NONE, 'a bad URL', fetch('no URL'))
  await row(NONE, 'a bad header', fetch(url, { headers: { name: 'a\nb' } }))
})

describe('reads the errors of pg', () => {
  async function connect(config: pg.ClientConfig): Promise<pg.Client> {
    const client = new pg.Client({ host: HOST, user: 'postgres', ...config }).on('error', () => {})
    onTestFinished(() => client.end())
    return client.connect()
  }
  async function start(settings = {}) {
    const server = await startPostgres({ settings })
    onTestFinished(() => server.stop())
    return server
  }

  it('when the server stops, starts or is full', async () => {
    const server = await start()
    const { port } = server
    async function sleepDuring(end: () => Promise<void>): Promise<unknown> {
      const client = await connect({ port })
      const isAsleep = async () => (await server.sessions()).some(({ query }) => query.includes('pg_sleep'))
      const ending = until('the query runs', isAsleep).then(end)
      return client.query('SELECT pg_sleep(600)').finally(() => ending)
    }
    const idle = await connect({ port })
    await row('down', 'a shutdown', () => sleepDuring(() => server.shutDown()))
    await row('unclear', 'a client that has lost its connection', idle.query('SELECT'))
    await row('down', 'a closed port', connect({ port }))
    await row('down', 'a missing socket file', connect({ host: server.dir }))
    await server.restart()
    await row('unclear', 'a crash', () => sleepDuring(() => server.kill()))
    await server.restart()

    const standby = await startPostgres({ standbyOf: server })
    onTestFinished(() => standby.stop())
    await row('unclear', 'a standby', standby.query('CREATE TABLE rows ()'))
    // Such a standby starts up for ever. So `restart` ends only with the test.
    await standby.query('ALTER SYSTEM SET hot_standby = off')
    await standby.shutDown()
    standby.restart().catch(() => {})
    await until('the standby listens', () => standby.query('SELECT').then(Boolean, ({ severity }) => Boolean(severity)))
    await row('down', 'a start', connect({ port: standby.port }))

    await row('down', 'too many connections', async () => {
      for (;;) await connect({ port })
    })
  })

  it('when the server hangs', async () => {
    const { port, server } = await serve()
    server.removeAllListeners('connection').on('connection', (socket) => socket.resume().on('end', () => socket.end()))
    await row('unclear', 'the timeout of a client', connect({ port, connectionTimeoutMillis: 50 }))
    const pool = new pg.Pool({ host: HOST, port, max: 1, connectionTimeoutMillis: 50 })
    await Promise.all(['a pool', 'a full pool'].map((what) => row('unclear', what, pool.query('SELECT'))))
    await pool.end()
    const socket = new Socket()
    const connectTo = socket.connect.bind(socket)
    socket.connect = () => connectTo({ port, host: 'localhost', lookup: failingLookup('ENOTFOUND') })
    await row('down', 'an unknown host', connect({ port, stream: () => socket }))
  })

  it('when a statement fails', async () => {
    const { port } = await start()
    const client = await connect({ port })
    await client.query('CREATE TABLE rows (id int PRIMARY KEY CHECK (id > 0)); INSERT INTO rows VALUES (1)')
    const insert = (...values: unknown[]) => client.query('INSERT INTO rows VALUES ($1)', values)
    await row(NONE, 'a duplicate', insert(1))
    await row(NONE, 'a check', insert(0))
    await row(NONE, 'a null', insert(null))
    await row(NONE, 'a zero byte', insert('\0'))
    await row(NONE, 'a value that sounds like an outage', insert('connection timed out'))
    await row(NONE, 'a value too many', insert(2, 3))
    await row(NONE, 'a syntax error', client.query('SELEKT'))
    await row(NONE, 'a missing table', client.query('TABLE missing'))
    await row(NONE, 'a missing database', connect({ port, database: 'missing' }))
    await row(NONE, 'a wrong password', connect({ port, user: 'nobody', password: 'wrong' }))
    const sleep = async (config: pg.ClientConfig) => (await connect({ port, ...config })).query('SELECT pg_sleep(600)')
    await row('unclear', 'statement_timeout', sleep({ statement_timeout: 50 }))
    await row('unclear', 'query_timeout', sleep({ query_timeout: 50 }))
    await client.query('BEGIN; LOCK rows')
    await row('unclear', 'lock_timeout', (await connect({ port, lock_timeout: 50 })).query('TABLE rows'))
  })

  it('through PgBouncer', async () => {
    const server = await start()
    const pooler = await startPgBouncer(server, { query_wait_timeout: 0.1, client_login_timeout: 0 })
    onTestFinished(() => pooler.stop())
    const config = { connectionString: pooler.url }
    const client = await connect(config)
    await client.query('SELECT')
    await server.shutDown()
    await row('unclear', 'a server that is gone', client.query('SELECT'))
    await row('unclear', 'the next client', async () => (await connect(config)).query('SELECT'))
  })
})

it('reads the errors of ioredis', async () => {
  // A restart loads each key for a second, and answers in between.
  const slowLoad = ['--key-load-delay', '1000000', '--loading-process-events-interval-bytes', '1024']
  const server = await startRedis({ args: [...slowLoad, '--rdbcompression', 'no', '--busy-reply-threshold', '1'] })
  onTestFinished(() => server.stop())
  function connect(options: RedisOptions = {}): Redis {
    const client = new Redis(server.port, HOST, { enableReadyCheck: false, ...options }).on('error', () => {})
    onTestFinished(() => client.disconnect())
    return client
  }
  const redis = connect()
  await redis.set('text', 'a')
  await row(NONE, 'WRONGTYPE', redis.lpush('text', 'b'))
  await row(NONE, 'no number', redis.incr('text'))
  await row(NONE, 'an unknown command', redis.call('NOTHING', 'timed out'))
  await row(NONE, 'a bad script', redis.eval('return nothing', 0))
  await row(NONE, 'a bad transaction', redis.multi().call('SET', 'text').exec())
  await row('unclear', 'commandTimeout', connect({ commandTimeout: 50 }).blpop('list', 0))
  await row('unclear', 'socketTimeout', connect({ socketTimeout: 50, retryStrategy: null }).blpop('list', 0))

  async function during(what: string, expected: Symptom, begin: string, end: string): Promise<void> {
    const send = (line: string) => redis.call(...(line.split(' ') as [string]))
    await send(begin)
    await row(expected, what, connect().set('text', 'b'))
    await row(expected, `${what} in a transaction`, connect().multi().set('text', 'b').exec())
    await row(expected, `${what} in a script`, connect().eval(`return redis.call('SET', KEYS[1], 'b')`, 1, 'text'))
    await send(end)
  }
  const gone = await serve()
  await gone.close()
  await during('READONLY', 'unclear', `REPLICAOF ${HOST} ${gone.port}`, 'REPLICAOF NO ONE')
  await during('OOM', 'unclear', 'CONFIG SET maxmemory 1', 'CONFIG SET maxmemory 0')
  await during('NOREPLICAS', 'unclear', 'CONFIG SET min-replicas-to-write 1', 'CONFIG SET min-replicas-to-write 0')
  await redis.config('SET', 'maxclients', 1)
  await row('unclear', 'too many clients', connect({ retryStrategy: null }).get('text'))
  await redis.config('SET', 'maxclients', 100)

  const refusal = () => server.command('GET', 'text').then(String, String)
  await redis.mset(Array.from({ length: 1_200 }, (_, index) => `${index}`.padEnd(1_024)))
  await redis.save()
  const script = connect({ retryStrategy: null }).eval('while true do end', 0)
  await until('the script runs', async () => (await refusal()).includes('BUSY'))
  await row('unclear', 'BUSY', redis.get('text'))
  await Promise.all([row('unclear', 'a kill during a command', script), server.kill()])
  await row('down', 'a closed port', connect({ maxRetriesPerRequest: 1 }).get('text'))
  await row('down', 'no offline queue', connect({ enableOfflineQueue: false }).get('text'))
  await row('unclear', 'no reconnect', connect({ retryStrategy: null }).get('text'))
  const sentinels = [{ host: HOST, port: gone.port }]
  await row('down', 'no sentinel', connect({ sentinels, name: 'main', sentinelRetryStrategy: () => null }).get('text'))
  const cluster = new Redis.Cluster(sentinels, { clusterRetryStrategy: () => null }).on('error', () => {})
  await row('down', 'no node of a cluster', cluster.get('text'))
  server.restart().catch(() => {})
  await until('the server loads', async () => (await refusal()).includes('LOADING'))
  await row('down', 'LOADING', connect().get('text'))
})

it('reads wrapped errors, and those of user code', async () => {
  const closed = await serve()
  await closed.close()
  const refused = await HTTP_CLIENTS.fetch(closed).catch((error) => error)
  const thrown = (error: unknown) => Promise.reject(error)
  const wrap = (cause: unknown) => new Error('the order is not saved', { cause })
  await row('down', 'two causes', thrown(wrap(wrap(refused))))
  await row('down', 'Promise.any', Promise.any([thrown(new RangeError('no')), thrown(refused)]))
  await row('down', 'an Outage', thrown(wrap(new Outage())))
  await row('unclear', 'a status in a text', thrown(new Error('HTTP 503')))
  await row('unclear', 'a 429 in a text', thrown(new Error('request failed with status 429')))
  await row(NONE, 'a 404 in a text', thrown(new Error('HTTP 404')))
  await row(NONE, 'a URL in a text', thrown(new Error('no page at http://shop/512')))
  await row(NONE, 'a number in a text', thrown(new RangeError('the price 503 is too high')))
  await row(NONE, 'a TypeError', () => JSON.parse('{}').response.status)
  await row(NONE, 'a SyntaxError', () => JSON.parse('{'))
  const circle = wrap(undefined)
  await row(NONE, 'its own cause', thrown(Object.assign(circle, { cause: circle })))
})
