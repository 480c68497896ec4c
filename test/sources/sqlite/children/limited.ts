/** `limited.ts PATH`: finishes each message when the test has counted its claim. */
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { work } from '../../../support/worker.ts'

keepSteadyTime()

const [, , path = ''] = process.argv
const backend = sqliteBackend(path, { durability: 'normal' })
await work(new Queue<string>('limited', { backend, leaseMs: 1_000, maxDeliveries: 1_000 }), 'ask')
