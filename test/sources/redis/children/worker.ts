/** `worker.ts URL` */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { keepSteadyTime } from '../../../support/steady-time.ts'
import { work } from '../../../support/worker.ts'

keepSteadyTime()

const [, , url = ''] = process.argv
await work(new Queue<string>('shared', { backend: redisBackend(url) }), 'handle')
