// The recipe of the manual, in the words of Prisma 7.
import { PrismaPg } from '@prisma/adapter-pg'
import { PrismaClient } from '@prisma/client'
import { fromPrisma } from 'millrace/postgres'
import { pool, shipments } from './shop.js'

const prisma = new PrismaClient({ adapter: new PrismaPg(pool) })

export const placeOrder = (sku) =>
  prisma.$transaction(async (tx) => {
    await shipments.enqueueWithin(fromPrisma(tx), { sku })
    await tx.order.create({ data: { sku } })
  })

export const ship = (delivery) =>
  prisma.$transaction(async (tx) => {
    if ((await delivery.ackWithin(fromPrisma(tx))) !== 'settled') throw new Error('the claim has ended')
    await tx.parcel.create({ data: delivery.payload })
  })
