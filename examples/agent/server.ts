/** Works on the runs of the agent, and serves their page. */
import { readFileSync } from 'node:fs'
import type { Server } from 'node:http'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { csrf } from 'hono/csrf'
import { runEvents } from 'millrace/http'
import { sqliteBackend } from 'millrace/sqlite'
import { Workflow } from 'millrace/workflow'
import { agent } from './agent.ts'

const trips = new Workflow<string, string>('trip', {
  backend: sqliteBackend('agent.db'),
  leaseMs: 5_000,
  // Each tenant plans three trips at once, and the tenants take turns.
  perKey: { concurrency: 3 },
})

const app = new Hono()
  .use(csrf())
  .get('/', (c) => c.html(readFileSync(new URL('index.html', import.meta.url), 'utf8')))
  // A real service takes the tenant from its login.
  .post('/runs', async (c) => c.json(await trips.start(await c.req.text(), { key: c.req.query('tenant') || 'guest' })))
  .get('/runs/:id', (c) => runEvents(trips, c.req.param('id'), c.req.raw))
  .post('/runs/:id/:step', async (c) =>
    c.json(await trips.send(c.req.param('id'), c.req.param('step'), (await c.req.text()) === 'Book')),
  )

const address = { hostname: '127.0.0.1', port: Number(process.env['PORT'] ?? 3000) }
const server = serve({ fetch: app.fetch, ...address }, ({ port }) => console.log(`http://127.0.0.1:${port}`)) as Server
await trips.runWorker(agent, { blockWhen: (error) => error instanceof TypeError })
// The streams of open runs would keep the process alive. Their browsers resume them at the next server.
server.close().closeAllConnections()
await trips.close()
