/**
 * Adds up the coverage of several runs of the tests, and fails if they cover too few lines of `src` together.
 *
 *     npm run coverage -- 95 coverage/quick coverage/thorough
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Whether a test has run each line, by its file and its number. */
const lines = new Map<string, boolean>()

function addReport(folder: string): void {
  let file = ''
  for (const record of readFileSync(join(folder, 'lcov.info'), 'utf8').split('\n')) {
    if (record.startsWith('SF:')) file = record
    const [, line, hits] = /^DA:(\d+),(\d+)/.exec(record) ?? []
    if (line) lines.set(`${file}:${line}`, lines.get(`${file}:${line}`) || hits !== '0')
  }
}

const [minimum, ...folders] = process.argv.slice(2)
for (const folder of folders) addReport(folder)
const percent = (100 * [...lines.values()].filter(Boolean).length) / lines.size
console.log(`${folders.join(' and ')}: ${percent.toFixed(2)} % of ${lines.size} lines, and the minimum is ${minimum} %`)
if (!(percent >= Number(minimum))) process.exitCode = 1
