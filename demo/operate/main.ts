/**
 * The demo of the dashboard: a small shop in trouble and a pipeline on a bad day, on SQLite.
 *
 *     npm run demo:operate
 *
 * Find the shop's six troubles on the dashboard or with the command, and fix them. Each run begins with a new store.
 */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { serveStore } from '../../src/cli/serve.ts'
import { shellWord } from '../../src/contract/text/safe-text.ts'
import { sqliteBackend } from '../../src/sources/sqlite/index.ts'
import '../../scripts/from-sources.ts'

// These import `millrace`, which must be the same copy as that of the server.
const { playBadDays } = await import('./bad-days.ts')
const { Shop } = await import('./shop.ts')

const stop = new AbortController()
// npm passes a Ctrl-C on, so the signal comes twice.
for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => stop.abort())

const folder = mkdtempSync(join(tmpdir(), 'millrace-'))
// Warnings go to a file, so that the address stays on the screen. The workers inherit the variable.
const warnings = join(folder, 'warnings.log')
process.env['NODE_REDIRECT_WARNINGS'] = warnings
process.removeAllListeners('warning').on('warning', (warning) => appendFileSync(warnings, `${warning}\n`))

const url = `sqlite:${join(folder, 'shop.db')}`
const backend = sqliteBackend(url, { durability: 'normal' })
const shop = new Shop(backend)
try {
  await shop.open()
  console.log(`A small shop has six troubles, and all show within 20 s. Find them, and fix them without losing a message.

Two things to know of this shop:
- It starts workers by its schedules. Where a queue needs one, run the schedule now.
- It has two bugs. The fix for the payouts is live. To deploy the fix for the labels, run that schedule now.

Beside the shop, three workers have the bad day of examples/bad-day, on the queues "files" and "bad-rows".
Open "files" to watch their pipeline. Their warnings are in ${warnings}

Ctrl-C ends the demo, and counts the messages. In another terminal, in this folder:

  npx millrace status ${shellWord(url)}

Or open the dashboard:
`)
  await Promise.all([serveStore(backend, { host: '127.0.0.1', port: 0 }, stop.signal), playBadDays(url, stop.signal)])
  await shop.close()
  const { handled, repeated, waiting, lost } = await shop.ledger.balance()
  console.log(
    `\n${handled} messages were handled, ${repeated} of them twice. ${waiting} are still in their queues, and ${lost.length} were lost.`,
  )
  if (lost.length > 0) console.log(`Purged or cancelled: ${lost.slice(0, 10).join(', ')}`)
} finally {
  await shop.close()
  await backend.close()
  rmSync(folder, { recursive: true })
}
