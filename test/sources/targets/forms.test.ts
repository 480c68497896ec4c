/** The forms in which people write a target. Nothing here connects, because a misread form would mean localhost. */
import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { rootCertificates } from 'node:tls'
import { inspect } from 'node:util'
import { InvalidOptionError } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { readTarget } from '../../../src/sources/etcd/target.ts'
import { readUrl } from '../../../src/sources/postgres/url.ts'
import { addressOf } from '../../../src/sources/redis/address/address.ts'
import { readDatabase } from '../../../src/sources/sqlite/path.ts'

const SECRET = 's3cr3t'
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'millrace-targets-')))
const pem = join(folder, 'ca.pem')
const PEM = Buffer.from(rootCertificates[0])
writeFileSync(pem, PEM)

function expectRefusal(read: (target: never) => unknown, target: unknown, cause: RegExp): void {
  let error: unknown
  try {
    read(target as never)
  } catch (thrown) {
    error = thrown
  }
  expect(error).toBeInstanceOf(InvalidOptionError)
  expect((error as Error).message).toMatch(cause)
  expect(inspect(error, { depth: 10, showHidden: true })).not.toContain(SECRET)
}

describe('a PostgreSQL target', () => {
  it.each<[unknown, object]>([
    [' "POSTGRESQL://u:p%2Fw @x@h:7/shop" ', { user: 'u', password: 'p/w @x', host: 'h', port: 7, database: 'shop' }],
    [new URL('postgres://u.ref:pw@[::1]/shop?pgbouncer=true'), { user: 'u.ref', host: '::1' }],
    ['postgres://u:pw@/shop?host=/cloudsql/a:b:c', { host: '/cloudsql/a:b:c', database: 'shop' }],
    ['postgres://%2Frun%2Fpostgresql/shop', { host: '/run/postgresql' }],
    ['postgres://h?user=a@b&options=-c%20a%3Db', { user: 'a@b', connectionParameters: { options: '-c a=b' } }],
    ['postgres://h/shop?sslrootcert=system', { ssl: expect.any(Object) }],
    ['postgres://h/shop?ssl=require', { ssl: true }],
    ['postgres://h/shop?ssl=false', { ssl: false }],
    ['postgres://h/shop?dbname=other&tls=true', { database: 'shop', ssl: false }],
  ])('%s reaches pg as it was meant', (target, meant) => {
    const client = new pg.Client(readUrl(target))
    expect({ ...client, password: client.password }).toMatchObject(meant)
  })

  it('takes its schema from millraceSchema, and leaves the parameter schema to Prisma', () => {
    expect(postgresBackend('postgres://h/shop?schema=public').schema).toBe('millrace')
    expect(postgresBackend('postgres://h/shop?millraceSchema=jobs').schema).toBe('jobs')
    expect(postgresBackend(new pg.Pool({ connectionString: 'postgres://h/shop?millraceSchema=jobs' })).schema).toBe(
      'jobs',
    )
    expectRefusal((url) => postgresBackend(url, { schema: 'b' }), 'postgres://h?millraceSchema=a', /differs/)
  })

  it.each<[unknown, RegExp]>([
    [undefined, /environment variable/],
    [`postgres://u:${SECRET}@undefined/shop`, /environment variable/],
    [`host=h password=${SECRET}`, /begins with postgres:.*not a list of keywords/],
    [`Server=h;Password=${SECRET}`, /not a list of keywords/],
    [`DATABASE_URL=postgres://u:${SECRET}@h`, /text before/],
    [`psql 'postgres://u:${SECRET}@h'`, /text before/],
    [`jdbc:postgresql://h/shop?password=${SECRET}`, /JDBC/],
    [`postgresql+asyncpg://u:${SECRET}@h`, /names a driver/],
    [`postgres://u:${SECRET}@h?ssl=maybe`, /ssl has an unknown value/],
    [`mysql://u:${SECRET}@h`, /begins with postgres:/],
    [{ connectionString: `postgres://u:${SECRET}@h` }, /a Pool of pg.*not the options of a pool/],
    ...['/', '?', '#'].map((sign) => [`postgres://u:12${sign}${SECRET}@h/shop`, /%2F/]),
    [`postgres://u:${SECRET}%@h`, /%25/],
    [`postgres://u:${SECRET}@h/sh\nop`, /line break/],
    [`postgres://u:${SECRET}@a,b/shop`, /several hosts/],
    [`postgres://u:${SECRET}@h:70000`, /port/],
    ['postgres://h?millrace_schema=jobs', /Write millraceSchema/],
    ['postgres://h?millraceSchema=public', /^millraceSchema must be/],
  ])('%j is refused with its cause', (target, cause) => expectRefusal(postgresBackend, target, cause))

  it.each<[string, RegExp]>([
    ['dbname=other', /dbname, which has no effect. Name the database in the path/],
    ['search_path=jobs', /search_path, which has no effect.*millraceSchema/],
    ['currentSchema=jobs', /currentSchema, which has no effect.*millraceSchema/],
    ['schema=public?sslmode=require', /second \? in the parameter schema/],
    ['sslMode=verify-full', /sslMode, which has no effect.*sslmode=verify-full/],
    ['tls=true', /tls, which has no effect.*sslmode=verify-full/],
    ['channel_binding=require', /channel_binding, which has no effect/],
    ['ssl=true&sslmode=disable', /ssl, which has no effect/],
    ['sslmode=verify-full&sslmode=disable', /sslmode, which has no effect/],
  ])('?%s is refused, because it would be ignored', (query, cause) => {
    const url = `postgres://u:${SECRET}@h/shop?${query}`
    expectRefusal(postgresBackend, url, cause)
    expectRefusal(postgresBackend, new pg.Pool({ connectionString: url }), /^target has/)
    expectRefusal((listenUrl) => postgresBackend('postgres://h', { listenUrl }), url, /^listenUrl has/)
  })

  it("takes the application's search_path beside the option schema, also in listenUrl", () => {
    const url = 'postgres://h/shop?search_path=shop'
    expect(postgresBackend(url, { schema: 'jobs', listenUrl: url }).name).toBe('postgres')
  })

  it('takes a pool whose own options give the TLS that its URL asks for', () => {
    const pool = new pg.Pool({ connectionString: 'postgres://h/shop?channel_binding=require', ssl: true })
    expect(postgresBackend(pool).name).toBe('postgres')
  })

  it.each<[string, RegExp]>([
    ['applicationName=shop', /applicationName .* has no effect. Write application_name$/],
    ['sslmode=verify-full&channel_binding=require&sslaccept=strict', /^$/],
    ['connection_limit=5&pool_timeout=2&connect_timeout=9&channel_binding=prefer&tls=false&dbname=shop', /^$/],
    [`password=a&${SECRET}`, /^$/],
    ['search_path=public&currentSchema=public', /^$/],
    ['search_path=shop,public&millraceSchema=jobs', /^$/],
    ['schema=public&pgbouncer=true&sslmode=verify-full&application_name=shop&millraceSchema=jobs&password=a?b=', /^$/],
  ])('?%s has the warning %s', async (query, warning) => {
    const warnings: string[] = []
    const backend = postgresBackend(`postgres://h/shop?${query}`)
    backend.warn = (_, message) => warnings.push(message)
    await backend.close()
    expect(warnings.join()).toMatch(warning)
  })

  it('names listenUrl if that is wrong', () => {
    expectRefusal((listenUrl) => postgresBackend('postgres://h', { listenUrl }), `u:${SECRET}@h`, /listenUrl must be/)
  })
})

describe('a Redis target', () => {
  const h = { host: 'h' }
  const sentinels = [
    { host: 'a', port: 26_379 },
    { host: 'b', port: 7 },
  ]

  it.each<[unknown, object]>([
    ['REDISS://u:pw@h', { ...h, username: 'u', password: 'pw', tls: {} }],
    ['valkey://h:7/2/', { ...h, port: 7, db: 2 }],
    ['valkeys://h', { ...h, tls: {} }],
    ['\uFEFF rediss://h\r\n', { ...h, tls: {} }],
    ['"redis://h"', h],
    [" 'redis://h' ", h],
    [new URL('redis://:p%2Fw@h:7'), { ...h, port: 7, username: '', password: 'p/w' }],
    [{ url: 'redis://h/1' }, { ...h, db: 1 }],
    [
      { url: new URL('rediss://h'), tls: { ca: 'x' }, db: undefined },
      { ...h, tls: { ca: 'x' } },
    ],
    ['redis://:a@b:c d@h', { ...h, username: '', password: 'a@b:c d' }],
    ['redis://[::1]:7', { host: '::1', port: 7 }],
    ['redis://my_host:/', { host: 'my_host' }],
    ['redis://h?db=3&family=6&password=a@b&keyPrefix=p:', { ...h, db: 3, family: 6, password: 'a@b', keyPrefix: 'p:' }],
    ['redis://h?ssl=True', { ...h, tls: {} }],
    ['rediss://h?tls=false', { ...h, tls: {} }],
    [`rediss://h?ca=${pem}`, { ...h, tls: { ca: PEM } }],
    ['/run/r.sock', { path: '/run/r.sock' }],
    ['unix:/run/r.sock?db=1', { path: '/run/r.sock', db: 1 }],
    ['redis+unix://:pw@/run/r.sock', { path: '/run/r.sock', username: '', password: 'pw' }],
    ['redis://?path=/run/r.sock', { path: '/run/r.sock' }],
    ['redis+sentinel://a,b:7/main/2?sentinelPassword=s', { sentinels, name: 'main', db: 2, sentinelPassword: 's' }],
    ['rediss+sentinel://a,b:7/m', { sentinels, name: 'm', tls: {}, sentinelTLS: {}, enableTLSForSentinelMode: true }],
    [
      { host: '::1', port: '7' },
      { host: '::1', port: '7' },
    ],
    [{ host: 'h', url: undefined }, h],
    [{}, {}],
  ])('is understood: %j', (target, options) => {
    expect(addressOf(target as never)).toEqual({ options, warnings: [] })
  })

  it.each<[unknown, RegExp]>([
    [undefined, /environment variable/],
    ['undefined', /environment variable/],
    [{ url: undefined }, /^target.url .* environment variable/],
    [`redis://:${SECRET}@undefined:undefined`, /environment variable/],
    ['redis://h/myapp', /database that is not a number/],
    ['redis://h/-1', /database that is not a number/],
    ['redis:///run/r.sock', /unix:\/\/\/PATH/],
    ['redis://h:0', /port/],
    ['redis://h:65536', /port/],
    [{ host: 'h', port: Number.NaN, password: SECRET }, /port/],
    ['redis://::1', /brackets/],
    [`redis://:${SECRET}%@h`, /%25/],
    ...['/', '?', '#'].flatMap((sign): [string, RegExp][] => [
      [`redis://u:${SECRET}${sign}x@h`, /%2F, %3F and %23/],
      [`redis://u:123${sign}${SECRET}@h`, /%2F, %3F and %23/],
    ]),
    [`redis://:${SECRET}@`, /no host/],
    [`redis:u:${SECRET}@h`, /must begin with redis:\/\//],
    [`"redis://u:${SECRET}@h`, /begins with redis:\/\//],
    [`h:6380,password=${SECRET},ssl=True`, /begins with redis:\/\//],
    ['redis://h\n:7', /line break/],
    ['redis://a,b', /redis\+cluster:\/\//],
    ['redis+cluster://a/1', /only database 0/],
    ['redis+sentinel://a', /name the master/],
    ['redis://h?db=1&db=2', /twice/],
    ['redis://h?hashTag=', /hashTag/],
    ['redis://h?tls=maybe', /neither true nor false/],
    [`redis://h?ca=${pem}`, /rediss:/],
    [`rediss://h?ca=${pem}x`, /ca .* ENOENT/],
    [`rediss://h?cert=${pem}`, /both cert and key/],
    [{ host: `redis://:${SECRET}@h` }, /^target.host /],
    [{ host: 'h:7' }, /^target.host /],
    [{ socket: { host: 'h' }, password: SECRET }, /no option socket/],
    [Promise.resolve(), /a client of ioredis/],
    ['redis://h?hashtag=t', /hashtag, which has no effect. Write hashTag/],
    ['redis://h?key_prefix=staging:', /key_prefix, which has no effect. Write keyPrefix/],
    ['redis://h?namespace=staging', /Write keyPrefix/],
    ['redis://h?database=2', /Name the database in the path/],
    ['redis://h/1?db=2', /Name the database in the path/],
    [`redis://:${SECRET}@h?TLS=true`, /TLS, which has no effect.*rediss:/],
    ['redis://h?ssl_cert_reqs=required', /rediss:/],
    ['redis://h?tls=false&ssl=true', /rediss:/],
  ])('is refused with the cause: %j', (target, cause) => expectRefusal(addressOf, target, cause))

  it.each<[unknown, string]>([
    [`redis://h?Password=${SECRET}%40x`, 'the parameter Password of the Redis URL has no effect. Write password'],
    [`redis://h?Password=${SECRET}@x`, 'the parameter Password of the Redis URL has no effect. Write password'],
    [{ host: 'h', url: 'redis://other' }, expect.stringContaining('the url has no effect')],
  ])('means what it meant in a release, with a warning: %j', (target, warning) => {
    expect(addressOf(target as never)).toMatchObject({ options: h, warnings: [warning] })
  })

  it.each([
    `redis://h?auth=${SECRET}%40x`,
    `redis://h?${SECRET}`,
    'redis://h?pool_size=5&ssl_cert_reqs=none&database=0',
    'rediss://h?ssl_cert_reqs=required',
  ])('lets the parameters of other clients pass: %s', (url) => {
    expect(addressOf(url)).toMatchObject({ options: h, warnings: [] })
  })
})

describe('an etcd target', () => {
  const both = ['a:2379', 'b:7']

  it.each<[unknown, object, string?]>([
    ['a,b:7', { hosts: both }],
    [{ hosts: ' a, b:7 ' }, { hosts: both }],
    [{ hosts: ['"a"', 'b:7'], prefix: 'p/' }, { hosts: both }, 'p/'],
    ['etcd:2379', { hosts: ['etcd:2379'] }],
    ['HTTPS://a:1/,https://b', { hosts: ['https://a:1', 'https://b'] }],
    [{ hosts: 'ipv4:10.0.0.1:1,10.0.0.2:1' }, { hosts: ['ipv4:10.0.0.1:1,10.0.0.2:1'] }],
    [' ETCD://u:p%2F@w@a,b:7/team/', { hosts: both, auth: { username: 'u', password: 'p/@w' } }, 'team/'],
    ['etcd://[::1]//50%@x/', { hosts: ['[::1]:2379'] }, '/50%@x/'],
    [new URL('etcds://a'), { hosts: ['https://a:2379'] }],
    [`etcds://a:1/p?ca=${pem}`, { hosts: ['https://a:1'], credentials: { rootCertificate: PEM } }, 'p'],
  ])('is understood: %j', (target, options, prefix = '') => {
    expect(readTarget(target as never)).toEqual({ options, prefix })
  })

  it.each<[unknown, RegExp]>([
    [{ hosts: undefined }, /environment variable/],
    ['etcd://undefined:2379', /environment variable/],
    ['etcd://', /no host/],
    ['a,,b', /empty/],
    ['a:99999', /port/],
    ['http://a:1,https://b:1', /with https:\/\/ and hosts without/],
    [{ hosts: 'http://a:1/team' }, /prefix/],
    [`http://u:${SECRET}@a:1`, /without a user/],
    [`redis://:${SECRET}@a`, /without a user/],
    [`etcd://:${SECRET}@a`, /no user/],
    [`etcd://u:${SECRET}/x@a`, /%2F/],
    [`etcd://u:12/${SECRET}@a:1`, /%2F/],
    [`etcd://a/p?ca=${pem}`, /etcds:/],
    [`etcds://a?password=${SECRET}`, /no parameters/],
  ])('is refused with the cause: %j', (target, cause) => expectRefusal(readTarget, target, cause))
})

describe('a SQLite target', () => {
  const file = join(folder, 'a b.db')

  it.each<[string | URL, string]>([
    ...['x.db', 'sqlite:x.db', 'SQLite3://x.db', 'file:x.db', ' "x.db"\r', 'sqlite:///./x.db'].map(
      (form): [string, string] => [form, resolve('x.db')],
    ),
    ...['sqlite:', 'sqlite://', 'sqlite:///', 'file:', 'file://'].map((form): [string, string] => [form + file, file]),
    [new URL(`file://${file}`), file],
    ['~/millrace-x.db', join(homedir(), 'millrace-x.db')],
    ['sqlite:~/millrace-x.db', join(homedir(), 'millrace-x.db')],
    ['sqlite:50%.db', resolve('50%.db')],
    ['jobs:2026.db', resolve('jobs:2026.db')],
    ['sqlite::memory:', ':memory:'],
    ['sqlite:///:memory:', ':memory:'],
  ])('is understood: %j', (target, database) => {
    expect(readDatabase(target)).toEqual({ database, warnings: [] })
  })

  it.each<[unknown, RegExp]>([
    ['undefined', /environment variable/],
    ['sqlite:', /environment variable/],
    ['sqlite:///millrace-x.db', /Write sqlite:millrace-x.db or sqlite:\/millrace-x.db/],
    ['file:x.db?mode=ro', /parameters/],
    ['file://server/x.db', /local file/],
    ['C:\\data\\x.db', /Windows/],
    ['sqlite:///C:/data/x.db', /Windows/],
    [`redis://u:${SECRET}@h`, /another store/],
    [`sqlite://u:${SECRET}@h/x.db`, /a user/],
  ])('is refused with the cause: %j', (target, cause) => expectRefusal(readDatabase, target, cause))

  it('is the file of that very name if a release has made one, with a warning', () => {
    mkdirSync(join(folder, 'odd'))
    const odd = join(folder, 'odd', 'x.db ')
    for (const path of [odd, odd.trim()]) writeFileSync(path, '')
    expect(readDatabase(odd)).toEqual({ database: odd, warnings: [expect.stringContaining('has an odd name')] })
  })
})
