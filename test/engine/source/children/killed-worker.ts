/** Works a file off. One message kills this process, while the others still run. */
import { setTimeout } from 'node:timers/promises'
import { consume, Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import '../../../support/children/steady-timers.js'

const queue = new Queue('q', { backend: sqliteBackend(process.argv[2] as string), leaseMs: 600_000 })
const work = ({ id }) => (id === 'killer' ? process.kill(process.pid, 'SIGKILL') : setTimeout(20))
await consume(queue.source({ until: 'idle' }), work, { concurrency: 4 })
await queue.close()
process.disconnect()
