/** Draws the round trip of a dead letter: a message, two queues, a way out and a way back. */
import { deserialize, serialize } from 'node:v8'
import { gunzipSync, gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { bytes, json } from 'millrace'

export function schemaOf(change) {
  const validate = (order) =>
    typeof order?.amount === 'number' ? { value: change(order) } : { issues: [{ message: 'has no amount' }] }
  return { '~standard': { version: 1, vendor: 'test', validate } }
}

export const SCHEMAS = {
  none: undefined,
  checks: schemaOf((order) => order),
  strips: schemaOf(({ note: _, ...order }) => order),
  fills: schemaOf((order) => ({ currency: 'EUR', ...order, country: order.country.trim() })),
  converts: schemaOf((order) => ({ ...order, amount: 100 * order.amount })),
}

export const CODECS = {
  json: json(),
  loose: json({ strict: false }),
  gzip: {
    name: 'gzip',
    encode: (value) => gzipSync(JSON.stringify(value)),
    decode: (stored) => JSON.parse(gunzipSync(stored).toString()),
  },
  // Returns the bytes in a payload as a view of the stored message.
  v8: { name: 'v8', encode: serialize, decode: deserialize },
  bytes: bytes(),
}

/** Values that only the codec `v8` keeps. */
const rich = fc.oneof(
  fc.date({ noInvalidDate: true }),
  fc.uint8Array({ minLength: 1, maxLength: 4 }),
  fc.array(fc.string(), { minLength: 1, maxLength: 2 }).map((items) => new Set(items)),
)
const plain = fc.jsonValue({ maxDepth: 2, stringUnit: 'binary' }).map((value) => JSON.parse(JSON.stringify(value)))
const name = fc.string({ unit: fc.constantFrom(...'ab7 /"é🙂%'), minLength: 1, maxLength: 6 })
const optional = (arbitrary) => fc.option(arbitrary, { nil: undefined, freq: 4 })

const anyTrip = fc.record({
  id: name,
  key: optional(name),
  priority: fc.nat(9),
  headers: optional(fc.dictionary(fc.constantFrom('trace', 'tenant'), name, { minKeys: 1, noNullPrototype: true })),
  amount: fc.integer({ min: 1, max: 200 }),
  plain,
  rich: optional(rich),
  schema: fc.constantFrom(...Object.keys(SCHEMAS), 'converts'),
  homeCodec: fc.constantFrom('json', 'json', 'loose', 'gzip', 'v8'),
  otherCodec: fc.constantFrom('json', ...Object.keys(CODECS)),
  changesPayload: fc.boolean(),
  wayOut: fc.constantFrom('own', 'to', 'to', 'all', 'all'),
  backends: fc.constantFrom('one in memory', 'two in memory', 'one file', 'one file twice', 'two files'),
  wayBack: fc.constantFrom('library', 'library at once', 'worker', 'command', 'dashboard'),
  /** Where a repair begins: with the stored input, with the payload that the caller is shown, or with the right input. */
  repair: fc.constantFrom('none', 'none', 'stored', 'shown', 'right'),
})

function isPossible({ otherCodec, wayOut, backends, wayBack, repair }): boolean {
  if (wayOut === 'to' && otherCodec === 'bytes') return false
  if (repair === 'stored' && wayBack !== 'library') return false
  if (wayBack === 'library at once') return repair === 'none'
  if (wayBack === 'worker') return wayOut !== 'own'
  if (wayBack === 'dashboard') return !backends.startsWith('two')
  return wayBack === 'library' || !backends.endsWith('memory')
}

export const trips = anyTrip.filter(isPossible).map(({ amount, plain, rich, ...trip }) => {
  const isRich = trip.homeCodec === 'v8' && rich !== undefined
  const payload = { amount, country: ' Frnace ', note: 'fragile', items: ['a', 'b'], odd: isRich ? rich : plain }
  return { ...trip, isRich, payload }
})
