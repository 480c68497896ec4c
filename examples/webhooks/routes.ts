/** The web server's routes. They have no login, so only your own application may reach them. */
import { Hono } from 'hono'
import { csrf } from 'hono/csrf'
import type { Queue } from 'millrace'
import type { Endpoints } from './endpoints.ts'
import type { Liveness } from './liveness.ts'

export function routes(hooks: Queue<string>, endpoints: Endpoints, liveness: Liveness): Hono {
  return new Hono()
    .use(csrf())
    .get('/live', (c) => c.body(null, liveness.isAlive ? 200 : 503))
    .put('/endpoints/:name{[\\w-]{1,64}}', async (c) => {
      const { url, owner } = (await c.req.json<Record<string, unknown>>().catch(() => null)) ?? {}
      if (typeof url !== 'string' || !/^https?:/.test(url) || !URL.canParse(url))
        return c.text('url must be an HTTP address', 400)
      if (typeof owner !== 'string') return c.text('owner must be a mail address', 400)
      await endpoints.save(c.req.param('name'), { url, owner })
      return c.body(null, 204)
    })
    .post('/endpoints/:name/events', async (c) => {
      // The key is the endpoint, and not the customer. So a dead endpoint does not delay its owner's other endpoints.
      const key = c.req.param('name')
      if (!(await endpoints.find(key))) return c.notFound()
      return c.json(await hooks.enqueue(await c.req.text(), { key }), 202)
    })
}
