/** Syncs three mailboxes into `mails.db`. If you stop it or kill it, the next run continues. */
import Database from 'better-sqlite3'
import { runWorker } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { type Mail, openSync, TokenRevoked } from './pipeline.ts'
import { Provider } from './provider.ts'

const provider = new Provider()
provider.deliver('ada', 180)
provider.deliver('bob', 2)
provider.deliver('bob', 1, 'a mail without headers')
provider.revoked.add('eve')

const database = new Database('mails.db').exec(`
  PRAGMA journal_mode = WAL;
  CREATE TABLE IF NOT EXISTS mails (account TEXT, id TEXT, subject TEXT, PRIMARY KEY (account, id));
  CREATE TABLE IF NOT EXISTS cursors (account TEXT PRIMARY KEY, cursor TEXT)`)
const upsertMail = database.prepare('INSERT OR REPLACE INTO mails VALUES (:account, :id, :subject)')
const upsertCursor = database.prepare('INSERT OR REPLACE INTO cursors VALUES (?, ?)')
const selectCursor = database.prepare<[string], string>('SELECT cursor FROM cursors WHERE account = ?').pluck()

const sync = openSync(sqliteBackend('sync.db'), provider.api, {
  cursorOf: (account) => selectCursor.get(account),
  saveMails: database.transaction((mails: readonly Mail[]) => {
    for (const mail of mails) upsertMail.run(mail)
  }),
  saveCursor: (account, cursor) => upsertCursor.run(account, cursor),
})
for (const account of ['ada', 'bob', 'eve']) await sync.request(account)

await runWorker(sync.pipeline({ until: 'idle' }), {
  onFailure: ({ id, next, error }) => {
    if (next === 'dead-letter' && error instanceof TokenRevoked) console.log(`Please reconnect ${id}.`)
    else if (next === 'retry') console.error(`The sync of ${id} will try again: ${error}`)
  },
}).catch((error) => {
  // After Ctrl-C, the lines below say how far the sync has come.
  if (error.name !== 'AbortError') throw error
  process.exitCode = 1
})

const saved = database.prepare('SELECT count(*) FROM mails').pluck().get()
console.log(`Saved: ${saved}. Set aside: ${await sync.badMails.size()}.`)
console.log(`This run has fetched ${provider.usage.fetched} mails.`)

// Prints:
// Please reconnect eve.
// Saved: 182. Set aside: 1.
// This run has fetched 183 mails.
