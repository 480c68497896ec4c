/**
 * A chat room with presence. Start several of these servers: they share nothing but Redis.
 *
 * Each tab is a group in two ephemeral topics. Its group in `room` keeps its messages while it is away. Its group in
 * `online` stays empty and expires soon, so the names of those groups say who is here, also after a server was killed.
 */
import { EventEmitter, once } from 'node:events'
import { readFileSync } from 'node:fs'
import { serve } from '@hono/node-server'
import { delay, race } from 'abort-controller-x'
import { Hono } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { csrf } from 'hono/csrf'
import { HTTPException } from 'hono/http-exception'
import { streamSSE } from 'hono/streaming'
import { consume, Topic } from 'millrace'
import { redisBackend } from 'millrace/redis'

const backend = redisBackend(process.env['REDIS_URL'] ?? 'redis://127.0.0.1:6379')
const online = new Topic('online', { backend, ephemeral: { idleMs: 3_000 } })
const room = new Topic<{ name: string; text: string }>('room', {
  backend,
  ephemeral: { idleMs: 300_000 },
  // One claim at a time keeps the order, also while a killed server still holds a message.
  limits: { maxLength: 50, whenFull: 'dropOldest', maxClaimed: 1 },
  leaseMs: 3_000,
})

/** Sends an event to a tab. Fulfils when the tab confirms it, because a cut connection loses events without an error. */
type Send = (event: string, data: unknown, signal: AbortSignal) => Promise<void>

async function sendMessages(tab: string, isBack: boolean, send: Send, signal: AbortSignal): Promise<void> {
  // A new source cannot know that an earlier group of this name has expired.
  if (isBack && !(await room.groups()).includes(tab)) await send('gap', {}, signal)
  await using inbox = await room.group(tab)
  await send('joined', {}, signal)
  const source = inbox.source()
  source.events.subscribe((event) => {
    if (event.type === 'gap') send('gap', event, signal).catch(() => {})
  })
  await consume(source, ({ id, payload, signal }) => send('message', { id, ...payload }, signal), {
    signal,
    afterAbort: 'keep',
  })
}

async function sendPresence(tab: string, name: string, send: Send, signal: AbortSignal): Promise<void> {
  const member = `${tab}.${Buffer.from(name).toString('base64url')}`
  const nameOf = (group: string) => Buffer.from(group.slice(group.indexOf('.') + 1), 'base64url').toString()
  try {
    for (;;) {
      // Opening a group puts off its expiry.
      await (await online.group(member)).close()
      await send('presence', (await online.groups()).map(nameOf).sort(), signal)
      await delay(signal, 500)
    }
  } finally {
    await online.removeGroup(member)
  }
}

function check(value: string | undefined, pattern: RegExp): string {
  if (!value || !pattern.test(value)) throw new HTTPException(400, { message: `expected ${pattern}` })
  return value
}

const NAME = /^.{1,24}$/
const page = readFileSync(new URL('index.html', import.meta.url), 'utf8')
const receipts = new EventEmitter().setMaxListeners(0)
const app = new Hono().use(csrf(), bodyLimit({ maxSize: 2_000 }))

app.get('/', (c) => c.html(page))

app.post('/messages', async (c) => {
  await room.publish({ name: check(c.req.query('name'), NAME), text: check(await c.req.text(), /^.{1,500}$/s) })
  return c.body(null, 204)
})

app.post('/receipts/:id', (c) => c.body(null, receipts.emit(`receipt ${c.req.param('id')}`) ? 204 : 404))

app.get('/events', (c) => {
  const tab = check(c.req.query('tab'), /^[\w-]{36}$/)
  const name = check(c.req.query('name'), NAME)
  return streamSSE(c, async (stream) => {
    const gone = new AbortController()
    stream.onAbort(() => gone.abort())
    const send: Send = async (event, data, signal) => {
      const id = crypto.randomUUID()
      const timeout = setTimeout(() => gone.abort(), 10_000)
      void stream.writeSSE({ id, event, data: JSON.stringify(data) })
      await once(receipts, `receipt ${id}`, { signal }).finally(() => clearTimeout(timeout))
    }
    await race(gone.signal, (signal) => [
      sendMessages(tab, c.req.query('isBack') === 'true', send, signal),
      sendPresence(tab, name, send, signal),
    ]).catch((error) => gone.signal.aborted || console.error(error))
  })
})

serve({ fetch: app.fetch, hostname: '127.0.0.1', port: Number(process.env['PORT'] ?? 3000) }, ({ address, port }) =>
  console.log(`http://${address}:${port}`),
)
