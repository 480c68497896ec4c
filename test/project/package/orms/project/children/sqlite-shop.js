/**
 * Stores orders through a client while it enqueues, and prints what both have confirmed: `node sqlite-shop.js CLIENT TARGET FIRST`.
 * TARGET is the argument of `sqliteBackend`, and FIRST says whether the `client` or the `queue` opens its file first.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

const [name, target, first] = process.argv.slice(2)
const ROUNDS = 100
const TABLE = 'CREATE TABLE IF NOT EXISTS orders (sku TEXT PRIMARY KEY)'

/** Each transaction stays open for a moment, as one does that awaits a service. */
const CLIENTS = {
  async libsql() {
    const [{ drizzle }, { sql }] = await Promise.all([import('drizzle-orm/libsql'), import('drizzle-orm')])
    const db = drizzle('file:shop.db')
    const store = (sku) =>
      db.transaction(async (tx) => {
        await tx.run(sql.raw(TABLE))
        await tx.run(sql`INSERT INTO orders VALUES (${sku})`)
        await sleep(2)
      })
    return { store }
  },
  async prisma() {
    const { PrismaBetterSqlite3 } = await import('@prisma/adapter-better-sqlite3')
    const { PrismaClient } = await import('./generated/index.js')
    const prisma = new PrismaClient({ adapter: new PrismaBetterSqlite3({ url: 'file:shop.db' }) })
    const save = async (tx, sku) => {
      await tx.$executeRawUnsafe(TABLE)
      await tx.order.create({ data: { sku } })
      await sleep(2)
    }
    return { store: (sku) => prisma.$transaction((tx) => save(tx, sku), { maxWait: 60_000, timeout: 60_000 }) }
  },
  async turso() {
    const db = await (await import('@tursodatabase/database')).connect('shop.db')
    const store = async (sku) => {
      await db.exec(`BEGIN IMMEDIATE; ${TABLE}; INSERT INTO orders VALUES ('${sku}')`)
      await sleep(2)
      await db.exec('COMMIT')
    }
    return { store }
  },
  'node:sqlite': async () => direct(new (await import('node:sqlite')).DatabaseSync('shop.db')),
  'better-sqlite3': async () => direct(new (await import('better-sqlite3')).default('shop.db')),
}

function direct(db) {
  async function store(sku) {
    db.exec(`BEGIN IMMEDIATE; ${TABLE}; INSERT INTO orders VALUES ('${sku}')`)
    await sleep(2)
    db.exec('COMMIT')
  }
  return { db, store }
}

const result = { orders: [], messages: [], refusals: [] }
let client = first === 'client' || target === 'db' ? await CLIENTS[name]() : undefined
const queue = new Queue('jobs', { backend: sqliteBackend(target === 'db' ? client.db : target) })

const store = (sku) => client.store(sku).then(() => result.orders.push(sku))
const enqueue = (id) =>
  queue.enqueue(id, { id }).then(
    () => result.messages.push(id),
    ({ message }) => result.refusals.push(message),
  )

await (first === 'client' ? store('first') : enqueue('first'))
client ??= await CLIENTS[name]()
for (let round = 0; round < ROUNDS; round += 1)
  await Promise.all([store(`${round}`), enqueue(`${round}a`).then(() => enqueue(`${round}b`))])
await queue.close()
console.log(JSON.stringify(result))
