/**
 * The files with the stores that the releases have written in `live/writing.release.test.ts`.
 *
 * Many dumps of PostgreSQL have the same schema. So such a file has only the rows, behind a line with the name of its schema and the
 * digest of the whole dump.
 */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'

const WRITTEN = new URL('../../../project/releases/stores/written/', import.meta.url)
/** The place of the rows in a schema. */
const GAP = '-- rows\n'
const ROWS = /^INSERT INTO millrace_store\.[\s\S]*^SELECT pg_catalog\.setval.*\n/m

const read = (file: string): string => readFileSync(new URL(file, WRITTEN), 'utf8')
const digestOf = (dump: string): string => createHash('sha256').update(dump).digest('hex')

export function fileOf(name: string, kind: string): URL {
  return new URL(`${name}.${kind}.${kind === 'sqlite' || kind === 'postgres' ? 'sql' : 'jsonl'}`, WRITTEN)
}

/** Throws unless the dump comes out byte for byte as it was written. */
export function readDump(name: string, kind: string): string {
  const text = readFileSync(fileOf(name, kind), 'utf8')
  if (kind !== 'postgres') return text
  const [head, schema, digest] = /^-- (\S+) (\w+)\n/.exec(text)
  const dump = read(schema).replace(GAP, () => text.slice(head.length))
  if (digestOf(dump) !== digest) throw new Error(`the dump ${name} or its schema ${schema} has changed`)
  return dump
}

export function writeDump(name: string, kind: string, dump: string): void {
  if (kind !== 'postgres') return writeFileSync(fileOf(name, kind), dump)
  const schema = dump.replace(ROWS, GAP)
  const known = readdirSync(WRITTEN).find((file) => file.endsWith('.schema.sql') && read(file) === schema)
  const file = known ?? `${name.split('-')[0]}.schema.sql`
  if (!known) writeFileSync(new URL(file, WRITTEN), schema, { flag: 'wx' })
  writeFileSync(fileOf(name, kind), `-- ${file} ${digestOf(dump)}\n${ROWS.exec(dump)[0]}`)
}
