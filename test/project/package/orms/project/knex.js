// The recipe of the manual, with the client that its table names.
import knex from 'knex'
import { fromKnex } from 'millrace/postgres'
import { shipments } from './shop.js'

const db = knex({ client: 'pg', connection: process.env.DATABASE_URL })

export const placeOrder = (sku) =>
  db.transaction(async (trx) => {
    await shipments.enqueueWithin(fromKnex(trx), { sku })
    await trx('orders').insert({ sku })
  })

export const ship = (delivery) =>
  db.transaction(async (trx) => {
    if ((await delivery.ackWithin(fromKnex(trx))) !== 'settled') throw new Error('the claim has ended')
    await trx('parcels').insert(delivery.payload)
  })
