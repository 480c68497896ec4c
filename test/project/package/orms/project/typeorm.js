// The recipe of the manual, with the client that its table names.
import { DataSource } from 'typeorm'
import { shipments } from './shop.js'

const db = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize()

export const placeOrder = (sku) =>
  db.transaction(async (manager) => {
    await shipments.enqueueWithin(manager, { sku })
    await manager.query('INSERT INTO orders VALUES ($1)', [sku])
  })

export const ship = (delivery) =>
  db.transaction(async (manager) => {
    if ((await delivery.ackWithin(manager)) !== 'settled') throw new Error('the claim has ended')
    await manager.query('INSERT INTO parcels VALUES ($1)', [delivery.payload.sku])
  })
