/** Imports customers from CSV files. A stop costs no saved row, and a bad row costs only itself. */
import { stat } from 'node:fs/promises'
import {
  batch,
  checkpoint,
  type Delivery,
  deadLetter,
  type Flow,
  mapParts,
  mapPayload,
  mergeMap,
  type PartCounts,
  pipe,
  type Queue,
} from 'millrace'
import { BadFile, findHeader, type Position, type Row, readRows } from './csv.ts'

export const COLUMNS = ['email', 'name', 'city'] as const

export interface Upload {
  readonly path: string
  readonly modifiedAt: number
}

export interface Customer extends Readonly<Record<(typeof COLUMNS)[number], string>> {
  readonly row: number
  /** The cells beyond the last column, as after a comma without quotes. */
  readonly surplus: string
}

/** The result of an import, over all its attempts. */
export interface Result {
  readonly saved: number
  readonly rejected: number
  readonly rejectedRows: readonly (Customer & { readonly reason: string })[]
}

class BadRow extends Error {}

/** `save` and `tell` must be safe to repeat, because after a crash the work of the last second comes again. */
export function importCustomers(
  uploads: Flow<Delivery<Upload>>,
  badRows: Queue<Customer>,
  save: (customers: Customer[]) => unknown,
  tell: (result: Result, upload: Upload) => unknown,
): Flow<unknown> {
  const saveRows = (rows: Flow<Delivery<Customer>>) =>
    pipe(
      rows,
      mapPayload(check),
      batch({ size: 500, withinMs: 50 }),
      mergeMap((members) => save(members.map(({ payload }) => payload)), 2),
    )
  return pipe(
    uploads,
    deadLetter({ when: (error) => error instanceof BadFile }),
    mapParts(customersOf, saveRows, {
      name: 'customers',
      resumable: true,
      // Any other error, such as a full disk, retries the file from its first unsaved row.
      setAside: { to: badRows, when: (error) => error instanceof BadRow, max: 100 },
    }),
    mergeMap(async ({ payload }) => tell(await resultOf(payload.counts, badRows), payload.whole), 1),
  )
}

/** Also takes the `parts` of `uploads.explain(id)`, for a file that is unfinished or has failed. */
export async function resultOf(counts: PartCounts, badRows: Queue<Customer>): Promise<Result> {
  const rejectedRows: Result['rejectedRows'][number][] = []
  for await (const { payload, headers } of badRows.peek({ ids: counts.setAsideIds }))
    if (payload) rejectedRows.push({ ...payload, reason: headers['millrace-reason'] ?? '' })
  return { saved: counts.done, rejected: counts.setAside, rejectedRows }
}

async function* customersOf({ path, modifiedAt }: Upload, { cursor }: Delivery<Upload>) {
  // In an edited file, the checkpoint would point to another row.
  if ((await stat(path)).mtimeMs !== modifiedAt) throw new BadFile('the file has changed. Import it again')
  const header = await findHeader(path, COLUMNS)
  checkQuotes(header, header)
  const indexes = COLUMNS.map((column) => header.cells.indexOf(column))
  const width = header.cells.findLastIndex(Boolean) + 1
  let count = 0
  for await (const { cells, end } of readRows(path, header, (cursor as Position | undefined) ?? header.end)) {
    checkQuotes({ cells, end }, header)
    const [email = '', name = '', city = ''] = indexes.map((index) => cells[index])
    yield { row: end.row, email, name, city, surplus: cells.slice(width).join(' ').trim() }
    if (++count % 1_000 === 0) yield checkpoint(end)
  }
}

/**
 * An unclosed quote swallows all rows up to the next quote, also in a column that nobody reads. That cell has several lines. Also, it
 * looks like rows, or a bad end has left its opening quote in it, or its row has too many cells.
 */
function checkQuotes({ cells, end }: Row, header: Row & { readonly delimiter: string }): void {
  const hasRows = (cell: string) => cell.includes('@') && cell.split(header.delimiter).length >= COLUMNS.length
  const isTooWide = cells.slice(header.cells.length).some(Boolean)
  if (cells.some((cell) => /[\r\n]/.test(cell) && (hasRows(cell) || cell.startsWith('"') || isTooWide)))
    throw new BadFile(`row ${end.row} has an unclosed quote. Close it, or put that cell on one line`)
}

function check(customer: Customer): Customer {
  const { email, name, city, surplus } = customer
  if (surplus) throw new BadRow(`no column is left for ${surplus}`)
  if (/[\r\n]/.test(name + city)) throw new BadRow('a cell has several lines')
  if (!/^[^\s@]+@[^\s@]+$/.test(email)) throw new BadRow('the email is not valid')
  if (!name) throw new BadRow('the name is missing')
  return customer
}
