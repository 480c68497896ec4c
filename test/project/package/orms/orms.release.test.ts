/** Runs the recipes of the manual with the real ORMs. The first line of each block is a comment with its file. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { ROOT } from '../../../support/package/run.ts'
import { HANG_MS } from '../../../support/real-time.ts'
import { startPostgres } from '../../../support/servers/postgres/server.ts'
import type { Project } from '../project.ts'
import { installOrms } from './install.real-time.ts'

const page = readFileSync(join(ROOT, 'docs/manual/transactions.md'), 'utf8')
const blocks = Object.fromEntries(
  [...page.matchAll(/^```js\n\/\/ (.*?)\n(.*?)^```$/gms)].map((match) => match.slice(1)),
)

function changed(code: string, from: string, to: string): string {
  if (!code.includes(from)) throw new Error(`the recipe lacks ${from}`)
  return code.replace(from, to)
}

const inProject = (file: string) => readFileSync(new URL(`project/${file}`, import.meta.url), 'utf8')

const PLUGINS = `plugins: [new kysely.CamelCasePlugin(), new kysely.ParseJSONResultsPlugin()]`
const RECIPES = {
  'pg.js': blocks['pg.js'],
  'drizzle.js': blocks['drizzle.js'],
  'drizzle-on-postgres.js': changed(
    changed(blocks['drizzle.js'], 'node-postgres', 'postgres-js'),
    '(pool)',
    '(String(process.env.DATABASE_URL))',
  ),
  'knex.js': `${inProject('knex.js')}\nawait db.raw((await import('millrace/postgres')).postgresSchema())`,
  'kysely.js': inProject('kysely.js'),
  'kysely-with-plugins.js': `import * as kysely from 'kysely'\n${changed(inProject('kysely.js'), 'dialect:', `${PLUGINS}, dialect:`)}`,
  'typeorm.js': inProject('typeorm.js'),
  'prisma.js': blocks['prisma.js'],
  // A slow machine could miss Prisma's own limits of 2 s and 5 s.
  'prisma7.js': changed(
    inProject('prisma7.js'),
    'adapter:',
    `transactionOptions: { maxWait: ${HANG_MS}, timeout: ${HANG_MS} }, adapter:`,
  ),
}

/** The client of each recipe outside any transaction, which the types need not accept. */
const OUTSIDE = {
  pg: 'pool',
  drizzle: 'fromDrizzle(db, sql)',
  knex: 'fromKnex(db)',
  kysely: 'fromKysely(db)',
  typeorm: 'db.manager',
  prisma: 'fromPrisma(db)',
  prisma7: 'fromPrisma(prisma)',
}

const node = process.execPath
const server = await startPostgres()
afterAll(() => server.stop())
let project: Project

beforeAll(async () => {
  project = await installOrms()
  for (const [file, code] of Object.entries({ ...blocks, ...RECIPES })) project.write(file, code)
})

it.each(Object.keys(RECIPES))(
  '%s commits and rolls back an enqueue and three acks, and refuses both outside',
  async (file) => {
    await server.query(`CREATE DATABASE "${file}"`)
    project.write(`run-${file}`, `${RECIPES[file]}\nexport const outside = ${OUTSIDE[file.split(/\W/)[0]]}`)
    const stats = await project.run('env', `DATABASE_URL=${new URL(file, server.url)}`, node, 'use.js', `run-${file}`)
    expect(JSON.parse(stats)).toMatchObject({ enqueuedTotal: 3, ackedTotal: 3, ready: 0, claimed: 0 })
  },
)

it.each(['Knex', 'Kysely', 'TypeORM'])('the recipe for %s passes the client that the table names', (orm) => {
  const [, client] = new RegExp(`^\\| ${orm}'s .* \\| \`(.*)\` \\|$`, 'm').exec(page)
  expect(RECIPES[`${orm.toLowerCase()}.js`]).toContain(`enqueueWithin(${client},`)
})

it('a transaction of Prisma 8 without its adapter gets an error that names fromPrisma', async () => {
  await server.query('CREATE DATABASE bare')
  project.write('bare.js', changed(RECIPES['prisma.js'], 'fromPrisma(tx)', 'tx'))
  const running = project.run('env', `DATABASE_URL=${new URL('bare', server.url)}`, node, 'use.js', 'bare.js')
  await expect(running).rejects.toThrow(/InvalidOptionError: transaction must be .* fromPrisma/)
})

it('the first example of the page on PostgreSQL stores its message', async () => {
  const [, code] = /^```ts\n(.*?)^```$/ms.exec(readFileSync(join(ROOT, 'docs/manual/postgres.md'), 'utf8'))
  project.write('first.ts', changed(code, 'postgres://localhost/shop', server.url))
  await project.run(node, 'first.ts')
  expect(await server.query('SELECT queue, state FROM millrace.readable')).toEqual([
    { queue: 'orders', state: 'ready' },
  ])
})

it('the transactions of the ORMs fit the types of the adapters', async () => {
  project.write(
    'client.js',
    `import { pool, shipments } from './shop.js'\nshipments.enqueueWithin(await pool.connect(), 1)`,
  )
  const flags = '--noEmit --checkJs --strict --noImplicitAny false --skipLibCheck --module nodenext --types node'.split(
    ' ',
  )
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  expect(await project.run('node', compiler, ...flags, 'client.js', ...Object.keys(RECIPES))).toBe('')
})
