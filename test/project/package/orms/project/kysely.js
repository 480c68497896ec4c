// The recipe of the manual, with the client that its table names.
import { Kysely, PostgresDialect } from 'kysely'
import { fromKysely } from 'millrace/postgres'
import { pool, shipments } from './shop.js'

const db = new Kysely({ dialect: new PostgresDialect({ pool }) })

export const placeOrder = (sku) =>
  db.transaction().execute(async (trx) => {
    await shipments.enqueueWithin(fromKysely(trx), { sku })
    await trx.insertInto('orders').values({ sku }).execute()
  })

export const ship = (delivery) =>
  db.transaction().execute(async (trx) => {
    if ((await delivery.ackWithin(fromKysely(trx))) !== 'settled') throw new Error('the claim has ended')
    await trx.insertInto('parcels').values(delivery.payload).execute()
  })
