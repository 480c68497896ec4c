import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import Database from 'better-sqlite3'
import { parse } from 'csv-parse/sync'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'
import { STEADY } from '../../support/child.ts'
import { endLeases } from '../../support/end-leases.ts'

const EXAMPLES = new URL('../../../examples/', import.meta.url)
const main = await bundled(new URL('import/main.ts', EXAMPLES))
const SIGNAL_AT_ROW = `--import=${new URL('children/signal-at-row.js', import.meta.url)}`

/** Imports `customers.csv` of a folder. The process sends itself the signal while it saves that row, or a later one. */
async function importIn(cwd: string, signal = '', row = 0) {
  const env = { ...process.env, SIGNAL: signal, ROW: `${row}` }
  const running = promisify(execFile)(process.execPath, [STEADY, SIGNAL_AT_ROW, main, 'customers.csv'], { cwd, env })
  const end = await running.catch((error) => error)
  const database = new Database(join(cwd, 'customers.db'))
  const emails = database.prepare('SELECT email FROM customers').pluck().all() as string[]
  database.close()
  return {
    ...end,
    lines: end.stdout.trimEnd().split('\n'),
    rows: emails.map((email) => Number.parseInt(email, 10)).sort((one, other) => one - other),
  }
}

/** The header is row 1. */
function folderWith(count: number, lineOf: (row: number) => string) {
  const cwd = mkdtempSync(join(tmpdir(), 'millrace-import-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const rows = Array.from({ length: count }, (_, index) => index + 2)
  writeFileSync(join(cwd, 'customers.csv'), ['Email,Name,City,Note', ...rows.map(lineOf)].join('\r\n'))
  return { cwd, rows }
}

it('the import prints what its page says, and then saves only the corrected rows', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'millrace-import-'))
  const run = async (path: string) =>
    (await promisify(execFile)(process.execPath, [STEADY, main, path], { cwd })).stdout
  const printed = await run(fileURLToPath(new URL('import/customers.csv', EXAMPLES)))
  expect(readFileSync(new URL('README.md', EXAMPLES), 'utf8')).toContain(`customers.csv\n${printed}\`\`\``)

  const rejected = join(cwd, 'customers.rejected.csv')
  writeFileSync(rejected, readFileSync(rejected, 'utf8').replace('grace.', 'grace@').replace('""', 'Alan Turing'))
  expect(await run(rejected)).toBe('2 saved, 0 rejected\n')
  expect(await run(rejected)).toBe('This file was imported before.\n')

  const database = new Database(join(cwd, 'customers.db'))
  const names = database.prepare('SELECT name FROM customers ORDER BY email').pluck().all()
  database.close()
  expect(names).toEqual([
    'Lovelace, Ada',
    'Alan Turing',
    'Robert "Bob" O’Neil',
    'Grace Hopper',
    'Jürgen Weiß',
    'Šárka Nová',
  ])
})

it('an import of 50,000 rows tells the right numbers and rows, through three stops and a kill', async () => {
  const isBad = (row: number) => row % 701 === 2 || row === 50_001
  const { cwd, rows } = folderWith(
    50_000,
    (row) => `${row}${isBad(row) ? '.' : '@'}example.com,"Weiß, Jürgen",Köln,"one\ntwo"`,
  )
  const [good, bad] = [rows.filter((row) => !isBad(row)), rows.filter(isBad)]

  for (const [signal, row] of [
    ['SIGTERM', 7_000],
    ['SIGINT', 18_000],
    ['SIGKILL', 29_000],
    ['SIGTERM', 40_000],
  ] as const) {
    const end = await importIn(cwd, signal, row)
    expect(end.rows.length).toBeLessThan(good.length)
    if (signal === 'SIGKILL') {
      expect(end.signal).toBe(signal)
      await endLeases(`sqlite:${join(cwd, 'imports.db')}`)
    } else {
      expect(end).toMatchObject({ code: 1, stderr: 'Run it again to go on.\n' })
      expect(end.lines[0]).toBe(`${end.rows.length} saved, ${end.lines.length - 1} rejected`)
    }
  }

  const end = await importIn(cwd)
  expect(end.stderr).toBe('')
  expect(end.lines).toEqual([
    '49927 saved, 73 rejected',
    ...bad.map((row) => `Row ${row} is in customers.rejected.csv: Error: the email is not valid`),
  ])
  expect(end.rows).toEqual(good)
  const rejected = parse(readFileSync(join(cwd, 'customers.rejected.csv')), { bom: true, columns: true })
  expect(rejected).toMatchObject(
    bad.map((row) => ({ row: `${row}`, email: `${row}.example.com`, name: 'Weiß, Jürgen' })),
  )
})

it('an import that meets an unclosed quote fails, and tells what it has done up to that row', async () => {
  const notes = { 1200: '"big', 1690: '"small"' }
  const { cwd } = folderWith(3_300, (row) => `${row}@example.com,${row === 9 ? '' : 'Al'},Rome,${notes[row] ?? ''}`)
  const end = await importIn(cwd)
  expect(end).toMatchObject({ code: 1, stderr: expect.stringContaining('row 1200 has an unclosed quote') })
  expect(end.lines).toEqual([
    '1197 saved, 1 rejected',
    'Row 9 is in customers.rejected.csv: Error: the name is missing',
  ])
  expect(end.rows).toHaveLength(1_197)
})
