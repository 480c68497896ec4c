// Saves orders through one ORM, and prints each error and the summary. Each second attempt fails, so a counted failure kills its message.
import { mergeMap, Queue, runWorker } from 'millrace'
import { memoryBackend } from 'millrace/memory'

const [orm, url, ...skus] = process.argv.slice(2)

const ORMS = {
  async 'Prisma 8'() {
    process.env.DATABASE_URL = url
    const { db } = await import('./prisma/db.js')
    return {
      save: (order) => db.orm.public.Order.upsert({ create: order, update: order }),
      close: () => db.close(),
    }
  },
  async 'Prisma 7'() {
    const [{ PrismaClient }, { PrismaPg }] = await Promise.all([import('@prisma/client'), import('@prisma/adapter-pg')])
    const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: url }) })
    return {
      save: (order) => prisma.order.createMany({ data: [order], skipDuplicates: true }),
      close: () => prisma.$disconnect(),
    }
  },
  async Sequelize() {
    const { Sequelize, DataTypes } = await import('sequelize')
    const sequelize = new Sequelize(url, { logging: false, define: { timestamps: false } })
    const Order = sequelize.define('order', { sku: { type: DataTypes.TEXT, primaryKey: true } })
    return { save: (order) => Order.bulkCreate([order], { ignoreDuplicates: true }), close: () => sequelize.close() }
  },
}

const database = await ORMS[orm]()
const orders = new Queue('orders', { backend: memoryBackend(), maxDeliveries: 2 })
await orders.enqueueAll(skus.map((sku) => ({ payload: { sku } })))

async function save({ payload, attempt }) {
  if (attempt > 1) throw new Error('a failure has counted')
  try {
    await database.save(payload)
  } catch (error) {
    console.log(`failed with ${error.code ?? error.name}`)
    throw error
  }
}

const { acked, deadLettered } = await runWorker(orders.source({ until: 'idle' }).pipe(mergeMap(save, 4)))
console.log(`${acked} saved, ${deadLettered} dead`)
await Promise.all([orders.close(), database.close()])
