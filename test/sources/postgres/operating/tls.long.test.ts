/** TLS, and URLs in the shapes that hosted services hand out. Each leads to a server of this test. */

import { readFileSync } from 'node:fs'
import { postgresBackend } from 'millrace/postgres'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../../support/servers/postgres/stalls.ts'
import {
  expectRefusal,
  expectToWork,
  hasListener,
  PASSWORD,
  Rig,
} from '../../../support/sources/postgres/operating/rig.ts'
import { until } from '../../../support/wait.ts'

ignorePostgresStalls()

const server = await startPostgres({ tls: true })
afterAll(() => server.stop())

const USERS = ['shop', 'postgres.project', 'shop@server']
for (const user of USERS) await server.query(`CREATE ROLE "${user}" LOGIN SUPERUSER PASSWORD '${PASSWORD}'`)
const TRUST = `sslrootcert=${server.certificate}`

function urlOf(search: string, user = 'shop'): string {
  return `postgresql://${encodeURIComponent(user)}:${encodeURIComponent(PASSWORD)}@localhost:${server.port}/postgres?${search}`
}

/** Checks the connections for calls, and the one for hints. */
async function expectToReach(rig: Rig, target: Parameters<Rig['backend']>[0]): Promise<void> {
  await until('earlier tests have left', async () => !(await hasListener(server)))
  const queue = rig.client(target)
  const received = queue.receive()
  await Promise.race([received, until('the consumer listens', () => hasListener(server))])
  await queue.enqueue('a')
  expect(await (await received).ack()).toBe('settled')
}

it.each([
  ['an authority of its own', urlOf(`sslmode=verify-full&${TRUST}`)],
  ['channel_binding', urlOf(`sslmode=require&channel_binding=require&${TRUST}`)],
  [
    'a dot in the user, and the parameters of Prisma',
    urlOf(`pgbouncer=true&connection_limit=1&schema=public&${TRUST}`, USERS[1]),
  ],
  ['an @ in the user', urlOf(`ssl=true&${TRUST}`, USERS[2])],
  ['no check of the certificate', urlOf('sslmode=no-verify')],
  ['the meaning that psql gives to require', urlOf('sslmode=require&uselibpqcompat=true')],
])('a URL with %s works', (_, url) => expectToReach(new Rig(onTestFinished), url))

it('a pool with its own certificate and password works', async () => {
  const rig = new Rig(onTestFinished)
  const login = { host: 'localhost', port: server.port, database: 'postgres', user: 'shop', password: PASSWORD }
  await expectToReach(rig, rig.pool({ ...login, ssl: { ca: readFileSync(server.certificate) } }))
})

it('a URL with the folder of a Unix socket works', async () => {
  const rig = new Rig(onTestFinished)
  const { dir, port } = await rig.use(startPostgres({ settings: { unix_socket_directories: '.' } }))
  await expectToWork(rig.client(`postgresql://postgres@/postgres?host=${dir}&port=${port}`))
})

it.each([
  ['no TLS', urlOf(''), /no pg_hba.conf entry.*(no encryption|SSL off)/],
  ['an unknown authority', urlOf('sslmode=require'), /self.signed certificate.*sslrootcert/],
])('a URL with %s is refused with the cause', (_, url, cause) =>
  expectRefusal(new Rig(onTestFinished).client(url), cause),
)

it('a URL that names a missing file is refused at once', () => {
  expect(() => postgresBackend(urlOf(`${TRUST}.missing`))).toThrow(/no such file.*cert.pem.missing/)
})
