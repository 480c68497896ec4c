/** The function of a split: it reads the file as its `Reader` says, with that reader's mistakes. */
import { checkpoint } from 'millrace'
import { sleep } from '../../workload/actor.ts'
import type { App } from './app.ts'
import { type Item, type Line, type Row, SHAPES } from './file.ts'
import type { Reader, Split } from './scenario.ts'

const FETCH_MS = 2

/** The lines in the order in which the reader of a split returns them. */
export function linesFor({ reader }: Split, lines: readonly Line[]): readonly Line[] {
  return reader.checkpoints?.kind === 'keyset' ? lines.toSorted((one, other) => one.id - other.id) : lines
}

/** The lines of each item. */
export function itemsFor(split: Split, lines: readonly Line[], start = 0): Line[][] {
  const { chunk = 1 } = split.reader
  const rest = linesFor(split, lines).slice(start)
  return Array.from({ length: Math.ceil(rest.length / chunk) }, (_, at) => rest.slice(at * chunk, (at + 1) * chunk))
}

export async function* read(app: App, split: Split, cursor: string | undefined) {
  const { job, reader } = split
  const { checkpoints, breaksAfter } = reader
  const lines = linesFor(split, app.setting.lines)
  const breaksAt = breaksAfter && breaksAfter * (checkpoints ? 1 : app.journal.all('broke off', job).length + 1)
  const reused: Row[] = []
  let start = startOf(split, lines, cursor)
  let count = 0
  app.note({ type: 'opened', job, cursor, start })
  await sleep(FETCH_MS)
  for (const item of itemsFor(split, lines, start)) {
    if (count === breaksAt) breakOff(app, job)
    yield itemOf(reader, item.map(SHAPES[app.scenario.shape]), reused)
    app.note({ type: 'taken', job, start })
    reused.length = 0
    start += item.length
    count += 1
    if (!checkpoints || count % checkpoints.page !== 0 || item.length < (reader.chunk ?? 1)) continue
    if (checkpoints.endsEmpty && start === lines.length) break
    const token = tokenOf(split, lines, start)
    app.note({ type: 'checkpoint', job, cursor: token, start })
    yield checkpoint(token)
    await sleep(FETCH_MS)
  }
  if (checkpoints?.endsEmpty) yield checkpoint('')
}

function itemOf({ chunk, reusesChunk }: Reader, rows: Row[], reused: Row[]): Item {
  if (!reusesChunk || !chunk) return chunk ? rows : (rows[0] as Row)
  reused.push(...rows)
  return reused
}

function breakOff(app: App, job: string): never {
  app.note({ type: 'broke off', job })
  throw new Error('the connection is lost')
}

function tokenOf({ reader }: Split, lines: readonly Line[], start: number): string {
  return String(reader.checkpoints?.kind === 'offset' ? start : lines[start - 1]?.id)
}

function startOf({ reader: { checkpoints } }: Split, lines: readonly Line[], cursor: string | undefined): number {
  if (!cursor || !checkpoints || checkpoints.ignoresCursor) return 0
  return checkpoints.kind === 'offset' ? Number(cursor) : lines.filter(({ id }) => id <= Number(cursor)).length
}
