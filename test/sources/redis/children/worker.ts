/** `worker.ts URL` */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { work } from '../../../support/worker.js'

const [, , url = ''] = process.argv
await work(new Queue<string>('shared', { backend: redisBackend(url) }), 'handle')
