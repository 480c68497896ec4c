/** Appends the numbers of rows to a file, ten at a time. From the row `slowFrom` on it is slow, so that the test can interrupt it. */

import { appendFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { catchAbortError } from 'abort-controller-x'
import { consume, type Delivery, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import '../../../support/children/steady-timers.js'

const [kind, url, file, slowFrom] = process.argv.slice(2)
const backend = { sqlite: sqliteBackend, redis: redisBackend, postgres: postgresBackend, etcd: etcdBackend }[kind](url)
const imports = new Queue<number>('imports', { backend, onWarning() {} })
const stop = new AbortController()
process.on('SIGTERM', () => stop.abort())

async function* importRows({ payload: rows, cursor = 0 }: Delivery<number>): AsyncGenerator<number> {
  for (let row = cursor; row < rows; row += 10) {
    appendFileSync(file, Array.from({ length: 10 }, (_, index) => `${row + index}\n`).join(''))
    process.send(row)
    await sleep(row < Number(slowFrom) ? 0 : 100)
    yield row + 10
  }
}

await consume(imports.source({ until: 'idle' }), importRows, { resumable: true, signal: stop.signal }).catch(
  catchAbortError,
)
await backend.close()
process.disconnect()
