/** A web server that takes jobs and shows their status, and the worker of those jobs. The routes have no login. */
import type { Server } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import Database from 'better-sqlite3'
import { Hono } from 'hono'
import { InvalidOptionError, type PageState } from 'millrace'
import { messageEvents } from 'millrace/http'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { addJob, listJobs, openJobs, runJobs, type Services } from './jobs.ts'
import { Rows } from './rows.ts'

const { PORT = 3000, MAIL_URL = 'http://127.0.0.1:4000/', SCENE_MS = 60_000, JOBS_REDIS_URL } = process.env

const jobs = openJobs(JOBS_REDIS_URL ? redisBackend(JOBS_REDIS_URL) : sqliteBackend('jobs.db'))
const rows = new Rows(new Database('application.db'))

/** The report and the encoder are stand-ins. */
const services: Services = {
  async sendMail(to, signal) {
    const response = await fetch(MAIL_URL, { method: 'POST', body: to, signal })
    if (!response.ok) throw new Error(`the mail server has answered ${response.status}`, { cause: response })
  },
  sendReport: async (month) => console.log(`the report for ${month} is sent`),
  encodeScene: (_row, _scene, signal) => sleep(Number(SCENE_MS), undefined, { signal }),
}

const app = new Hono()
  .post('/mails/:to', async (c) => c.json(await addJob(jobs, { kind: 'mail', row: rows.add(), ...c.req.param() }), 202))
  .post('/reports/:month{[\\d-]+}', async (c) =>
    c.json(await addJob(jobs, { kind: 'report', row: rows.add(), ...c.req.param() }), 202),
  )
  .post('/videos', async (c) => c.json(await addJob(jobs, { kind: 'video', row: rows.add(), scenes: 180 }), 202))
  .get('/failed', (c) => c.json(rows.failed()))
  .get('/jobs', async (c) => {
    try {
      return c.json(await listJobs(jobs, c.req.query('state') as PageState, c.req.query('after')))
    } catch (error) {
      if (error instanceof InvalidOptionError) return c.json({ error: error.message }, 400)
      throw error
    }
  })
  .get('/jobs/:id{[\\w-]{1,64}}', async (c) => {
    const status = await jobs.get(c.req.param('id'))
    return status ? Response.json(status) : c.notFound()
  })
  .get('/jobs/:id/events', (c) => messageEvents(jobs, c.req.param('id'), c.req.raw))
const options = { fetch: app.fetch, hostname: '127.0.0.1', port: Number(PORT) }
const server = serve(options, ({ port }) => console.log(`http://127.0.0.1:${port}`)) as Server

await runJobs(jobs, rows, services) // ends at SIGTERM or Ctrl-C

server.close()
await jobs.close() // ends the event streams, and their browsers resume them at the next server
server.closeAllConnections()
rows.database.close()
