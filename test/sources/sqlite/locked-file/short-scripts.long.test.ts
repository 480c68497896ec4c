/** The last connection to close locks the whole file for a moment. So does each command, and each short script. */
import { expect, it } from 'vitest'
import { bundleCommand, start } from '../../../support/cli/running.ts'
import { scaled } from '../../../support/scale.ts'
import { fillShop } from '../../../support/sources/sqlite/locked-file/shop.ts'

const { millrace } = await bundleCommand()

/** Ends with its parent's pipe. Its write gives the close a log to copy. */
const SCRIPT = `
  const Database = require('better-sqlite3')
  process.stdin.on('close', () => process.exit()).resume()
  setInterval(() => {
    const database = new Database(process.argv[1])
    database.exec('CREATE TABLE IF NOT EXISTS visits (at); INSERT INTO visits VALUES (1)')
    database.close()
  }, 5)`
const LINES = [
  ['status'],
  ['dead', 'orders'],
  ['enqueue', 'orders', '1'],
  ['peek', 'orders'],
  ['why', 'orders', 'routed'],
]
const ROUNDS = scaled(10)

it('three commands at a time succeed beside a script that opens and closes the file', {
  timeout: scaled(120_000),
}, async () => {
  const path = await fillShop()
  const script = start(process.execPath, ['-e', SCRIPT, path])
  const ends: { verb: string; code: unknown; out: string; err: string }[] = []
  const runCommands = async (first: number) => {
    for (let round = 0; round < ROUNDS; round += 1) {
      const [verb, ...words] = LINES[(first + round) % LINES.length]
      ends.push({ verb, ...(await millrace(verb, `sqlite:${path}`, ...words)) })
    }
  }
  await Promise.all([0, 1, 2].map(runCommands))
  script.child.stdin.end()
  expect(await script.ended).toMatchObject({ code: 0, err: '' })

  const lacksLetter = ({ verb, out }) => ['status', 'dead'].includes(verb) && !out.includes('in refused')
  const failed = ends.filter((end) => end.code !== 0 || end.err || lacksLetter(end))
  expect(failed, `of ${ends.length} commands`).toEqual([])
})
