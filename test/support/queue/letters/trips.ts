/** Draws the round trip of a dead letter: a message, two queues, a way out and a way back. */
import * as fc from 'fast-check'
import { bytes, json } from 'millrace'
import { codecsOfFiles, codecsOfValues, FILES } from './codecs.ts'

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

const [OF_VALUES, OF_FILES] = [codecsOfValues({ json }), codecsOfFiles({ bytes })]
export const CODECS = { ...OF_VALUES, ...OF_FILES }

/** Values that `json()` refuses. */
const date = fc.date({ noInvalidDate: true })
const rich = fc.oneof(
  date,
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
  date: optional(date),
  rich: optional(rich),
  file: fc.constantFrom(...Object.values(FILES)),
  schema: fc.constantFrom(...Object.keys(SCHEMAS), 'converts'),
  homeCodec: fc.constantFrom('json', 'json', ...Object.keys(CODECS)),
  otherCodec: fc.constantFrom('json', 'json', 'json', 'bytes', ...Object.keys(CODECS)),
  changesPayload: fc.boolean(),
  wayOut: fc.constantFrom('own', 'to', 'to', 'all', 'all'),
  backends: fc.constantFrom('one in memory', 'two in memory', 'one store', 'one store twice', 'two stores'),
  wayBack: fc.constantFrom('library', 'library at once', 'worker', 'command', 'dashboard'),
  /** Where a repair begins: with the stored input, with the payload that the caller is shown, or with the right input. */
  repair: fc.constantFrom('none', 'none', 'stored', 'shown', 'right'),
})

function isPossible({ homeCodec, otherCodec, wayOut, backends, wayBack, repair }): boolean {
  // Without `all`, the types let only files into a queue of files.
  if (wayOut === 'to' && otherCodec in OF_FILES && !(homeCodec in OF_FILES)) return false
  // A limit of the manual: a tool takes each unmarked letter in a queue of bytes for the stored message.
  const isTool = wayBack === 'command' || wayBack === 'dashboard'
  if (isTool && wayOut === 'to' && otherCodec === 'bytes' && homeCodec === 'zipped file') return false
  if (homeCodec in OF_FILES && repair !== 'none') return false
  if (repair === 'stored' && wayBack !== 'library') return false
  if (wayBack === 'library at once') return repair === 'none'
  if (wayBack === 'worker') return wayOut !== 'own'
  if (wayBack === 'dashboard') return !backends.startsWith('two')
  return wayBack === 'library' || !backends.endsWith('memory')
}

export const trips = anyTrip.filter(isPossible).map(({ amount, plain, date, rich, file, ...trip }) => {
  if (trip.homeCodec in OF_FILES) return { ...trip, schema: 'none', payload: file }
  const odd = { v8: rich, sealed: rich, wrapped: date, revived: date }[trip.homeCodec] ?? plain
  return { ...trip, payload: { amount, country: ' Frnace ', note: 'fragile', items: ['a', 'b'], odd } }
})

/** No short sample is sure to draw a codec that writes JSON, with a value that a queue of `json()` refuses. */
export const TRIPS_OF_OWN_JSON = ['wrapped', 'revived', 'sealed'].flatMap((homeCodec) =>
  ['library', 'command'].map((wayBack) => ({
    ...{ id: 'a', priority: 0, payload: { amount: 25, at: new Date(0) }, schema: 'none', repair: 'none' },
    ...{ homeCodec, otherCodec: 'json', backends: 'one store', wayOut: 'all', wayBack },
  })),
)
