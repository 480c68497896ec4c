// It closes nothing. The test adds the guide's lines to a copy.
import fastify from 'fastify'
import { Redis } from 'ioredis'
import { work } from './job.js'

await new Redis(process.env.REDIS_URL).ping()
const app = fastify()
await app.listen({ host: '127.0.0.1', port: 0 })
await work()
