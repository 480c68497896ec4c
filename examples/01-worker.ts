/** A worker on a SQLite file. It stops on SIGTERM; kill it and start it again, and it goes on where it was. */
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'

await using mails = new Queue<{ to: string }>('mails', { backend: sqliteBackend('mails.db') })

// In a real system this is another process, such as a web server.
await mails.enqueueAll([{ payload: { to: 'ada@example.com' } }, { payload: { to: 'bob@example.com' } }])

async function send(to: string): Promise<void> {
  console.log('sent to', to)
  if (to.startsWith('bob')) process.kill(process.pid, 'SIGTERM')
}

const summary = await mails.runWorker(({ payload }) => send(payload.to))
console.log('acked', summary.acked, 'left', await mails.size())

// Prints:
// sent to ada@example.com
// sent to bob@example.com
// acked 2 left 0
