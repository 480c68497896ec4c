/** A row and its message in one transaction of your own; the effect and its ack in another. Both are all or nothing. */
import Database from 'better-sqlite3'
import { type Delivery, mergeMap, Queue, runWorker } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

const db = new Database('shop.db')
db.exec('CREATE TABLE orders (sku TEXT); CREATE TABLE parcels (sku TEXT)')
const orders = new Queue<string>('orders', { backend: sqliteBackend(db) })

const order = db.transaction((sku: string) => {
  db.prepare('INSERT INTO orders VALUES (?)').run(sku)
  orders.enqueueIn(db, sku)
  if (sku === '') throw new Error('an order of nothing') // neither the row nor the message stays
})
for (const sku of ['A-1', '', 'B-2']) {
  try {
    order.immediate(sku)
  } catch (error) {
    console.log('refused:', (error as Error).message)
  }
}

const pack = db.transaction((delivery: Delivery<string>) => {
  // Without its claim another worker packs this parcel, and there must be no second row.
  if (delivery.ackIn(db) !== 'settled') throw new Error('the claim is gone')
  db.prepare('INSERT INTO parcels VALUES (?)').run(delivery.payload)
})
await runWorker(orders.source({ until: 'idle' }).pipe(mergeMap((delivery) => pack.immediate(delivery), 2)))

console.log(db.prepare('SELECT (SELECT count(*) FROM orders) orders, count(*) parcels FROM parcels').get())
await orders.close()
db.close()

// Prints:
// refused: an order of nothing
// { orders: 2, parcels: 2 }
