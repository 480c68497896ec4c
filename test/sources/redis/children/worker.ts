/** `worker.ts URL` */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { keepSteadyTime } from '../../../support/steady-time.js'
import { work } from '../../../support/worker.js'

keepSteadyTime()

const [, , url = ''] = process.argv
await work(new Queue<string>('shared', { backend: redisBackend(url) }), 'handle')
