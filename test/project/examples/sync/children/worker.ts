/** Runs the pipeline of the example until its queue is idle. It appends each write to a log file, which survives a kill. */
import { appendFileSync, readFileSync } from 'node:fs'
import { runWorker } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { openSync } from '../../../../../examples/sync/pipeline.ts'
import { Provider } from '../../../../../examples/sync/provider.ts'
import { keepSteadyTime } from '../../../../support/steady-time.ts'
import { ACCOUNTS, type Entry, entriesOf, GOOD_MAILS } from '../mailboxes.ts'

keepSteadyTime()
process.on('disconnect', () => process.exit(1))
const [url = '', log = ''] = process.argv.slice(2)

const provider = new Provider()
for (const account of ACCOUNTS) {
  provider.deliver(account, 1, 'no headers')
  provider.deliver(account, GOOD_MAILS)
}

const append = (entries: readonly Entry[]) =>
  appendFileSync(log, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''))
const sync = openSync(url.startsWith('redis') ? redisBackend(url) : postgresBackend(url), provider.api, {
  cursorOf: (account) =>
    entriesOf(readFileSync(log, 'utf8')).findLast((entry) => entry.account === account && 'cursor' in entry)?.cursor,
  saveMails: (mails) => append(mails.map(({ account, id }) => ({ account, id }))),
  saveCursor: (account, cursor) => append([{ account, cursor }]),
})

await runWorker(sync.pipeline({ until: 'idle', leaseMs: 3_000 }), { onFailure: () => {} })
process.exit(0)
