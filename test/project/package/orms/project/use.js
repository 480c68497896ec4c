/** Takes a recipe of the manual through a commit and a rollback of each of its transactions, and tries its client outside one: `node use.js RECIPE`. */
import assert from 'node:assert/strict'

const { pool, shipments } = await import('./shop.js')
const { placeOrder, ship, outside } = await import(`./${process.argv[2]}`)
const sku = `it's "$1" \\ ☃`

await pool.query('CREATE TABLE orders (sku text PRIMARY KEY); CREATE TABLE parcels (sku text PRIMARY KEY)')
await assert.rejects(shipments.enqueueWithin(outside, { sku }), /must be an open transaction/)
await placeOrder(sku)
await assert.rejects(placeOrder(sku))

// The acks of a batch share a second statement. So the recipe acks three messages at once, as if they were one.
await shipments.enqueueAll([{ payload: { sku } }, { payload: { sku } }])
const batch = [await shipments.receive(), await shipments.receive(), await shipments.receive()]
const delivery = {
  payload: batch[0].payload,
  async ackWithin(transaction) {
    const answers = await Promise.all(batch.map((member) => member.ackWithin(transaction)))
    return answers.find((answer) => answer !== 'settled') ?? 'settled'
  },
}
await assert.rejects(batch[0].ackWithin(outside), /must be an open transaction/)
await assert.rejects(delivery.ackWithin(outside), /must be an open transaction/)
assert.equal((await shipments.stats()).claimed, 3)
await pool.query('INSERT INTO parcels VALUES ($1)', [sku])
await assert.rejects(ship(delivery))
await pool.query('DELETE FROM parcels')
await ship(delivery)

assert.deepEqual((await pool.query('TABLE parcels')).rows, [{ sku }])
console.log(JSON.stringify(await shipments.stats()))
await shipments.close()
// The recipes do not export their clients.
process.exit()
