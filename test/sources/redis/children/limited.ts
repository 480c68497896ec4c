/** `limited.ts URL`: finishes each message when the test has counted its claim. */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { work } from '../../../support/worker.ts'

keepSteadyTime()

const [, , url = ''] = process.argv
await work(new Queue<string>('limited', { backend: redisBackend(url), leaseMs: 1_000, maxDeliveries: 1_000 }), 'ask')
