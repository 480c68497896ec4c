/** The rows, and the ways to change one in place. A second change always gives another result than the first. */

export interface Row {
  readonly id: number
  price: number
  note?: string
  readonly line: { readonly tax: { rate: number }; readonly tags: string[] }
  readonly padding: number[]
  /** It outlives the row, and no step changes it. */
  readonly subscriber: object
  /** The rows of a file share it, and it leads to the line of each. */
  order?: { readonly lines: readonly Row['line'][] }
}

export const PLACES = {
  'a field': (row: Row) => (row.price *= 100),
  'a new field': (row: Row) => (row.note = `${row.note}!`),
  'a nested field': (row: Row) => (row.line.tax.rate += 1),
  'a nested array': (row: Row) => row.line.tags.push('seen'),
  'the end of a long array': (row: Row) => row.padding.push(1),
}

export class Entity {}

export function rowOf(id: number, padding: number, subscriber = {}): Row {
  return { id, price: 5, line: { tax: { rate: 0 }, tags: [] }, padding: new Array(padding).fill(0), subscriber }
}

export function fileOf(rows: readonly Row[]): Row[] {
  const order = { lines: rows.map(({ line }) => line) }
  return rows.map((row) => Object.assign(Object.create(Object.getPrototypeOf(row)), { order }, row))
}

/** Shows each place that a step may change. */
export function describeRow({ id, price, note, line, padding }: Row): string {
  return JSON.stringify({ id, price, note, rate: line.tax.rate, tags: line.tags, padding: padding.length })
}
