/** A server with a small heap meets large payloads, and clients that do not finish. It must live, and go on answering. */
import { once } from 'node:events'
import { connect } from 'node:net'
import { Queue } from 'millrace'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { bundled } from '../support/bundled.ts'
import { Child } from '../support/child.ts'
import { backendOf } from '../support/http/backends.ts'
import { clientOf } from '../support/http/client.ts'
import { scaled } from '../support/scale.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { until } from '../support/wait.ts'

/** All payloads together are larger than the heap. */
const [COUNT, HEAP_MB] = [40, 32]
const PAYLOAD = 'x'.repeat(1_000_000)

const [program, redis] = await Promise.all([bundled(new URL('./other-server.ts', import.meta.url)), startRedis()])
afterAll(() => redis.stop())

async function start(store: string, name: string, heapMb = 64) {
  const child = new Child<string>(
    program,
    [store, redis.url, name],
    [process.execPath, `--max-old-space-size=${heapMb}`],
  )
  const url = await child.hear()
  /** Sends a text, and reads only the beginning of the answer. */
  const send = (text: string | Buffer) => {
    const socket = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => {})
    onTestFinished(() => void socket.destroy())
    socket.write(text)
    return once(socket, 'readable').then(() => String(socket.read(12)))
  }
  return { send, ...clientOf(url, name) }
}

it('lists and streams more payloads than its heap holds', async () => {
  const backend = backendOf('redis', redis.url)
  onTestFinished(() => backend.close())
  const queue = new Queue('large', { backend, maxDeliveries: 1 })
  for (let count = 0; count < COUNT; count += 1) await queue.enqueue(PAYLOAD)
  const { send, text, call } = await start('redis', 'large', HEAP_MB)
  expect((await text('peek?limit=100')).length).toBeGreaterThan(COUNT * PAYLOAD.length)
  await Promise.all(Array.from({ length: COUNT }, () => send('GET /queues/large/stream HTTP/1.1\r\nHost: x\r\n\r\n')))
  await until('each stream has a message', async () => (await call('stats')).body['claimed'] === COUNT)
})

it('refuses the unfinished bodies beyond its budget, and takes a small one', async () => {
  const { send, call } = await start('memory', 'q')
  const request = Buffer.from(`POST /queues/q/push HTTP/1.1\r\nHost: x\r\nContent-Length: 1048576\r\n\r\n${PAYLOAD}`)
  const answers: string[] = []
  const count = scaled(80)
  for (let sent = 0; sent < count; sent += 1)
    void send(request).then(
      (head) => answers.push(head),
      () => {},
    )
  await until('it holds 64 MiB at most', () => answers.length >= count - (64 * 2 ** 20) / PAYLOAD.length)
  expect(new Set(answers)).toEqual(new Set(['HTTP/1.1 429']))
  expect((await call('push', { payload: 1 })).status).toBe(200)
})

it('takes a megabyte that is deep and then wide, and refuses one that is only deep', async () => {
  const { call } = await start('memory', 'q')
  const nested = (depth: number, inner = '') => `{"payload":${'['.repeat(depth)}${inner}${']'.repeat(depth)}}`
  expect((await call('push', nested(3_000, `${'[],'.repeat(330_000)}1`))).status).toBe(200)
  expect((await call('push', nested(500_000))).body['message']).toContain('5000 levels')
})
