/** Messages through the HTTP server: a push, a receive and an ack for each, singly and in batches of 100. */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { Queue } from 'millrace'
import { serve } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { sqliteBackend } from 'millrace/sqlite'
import { PAYLOAD } from './support/messages.ts'
import { runBench } from './support/runner.ts'
import { type Contender, timed } from './support/scenario.ts'
import { chosen, scaled } from './support/trial.ts'

const BATCH = 100

interface Delivery {
  readonly token: string
}

const folder = mkdtempSync(join(tmpdir(), 'millrace-bench-'))
process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
const backends = [memoryBackend(), sqliteBackend(join(folder, 'queue.db'), { durability: 'normal' })]
const queues = backends.map((backend) => new Queue(backend.name, { backend }))
const server = await serve({ queues, authorize: () => true })

/** Not `fetch`, whose own cost for each request would favour the batches. */
async function post<Answer>({ name }: Queue, action: string, body: object): Promise<Answer> {
  const sent = request(`${server.url}/queues/${name}/${action}`, { method: 'POST' }).end(JSON.stringify(body))
  const [response] = await once(sent, 'response')
  if (response.statusCode !== 200) throw new Error(`${action} has status ${response.statusCode}`)
  return json(response) as Promise<Answer>
}

async function moveOne(queue: Queue): Promise<void> {
  await post(queue, 'push', { payload: PAYLOAD })
  const { token } = await post<Delivery>(queue, 'receive', {})
  await post(queue, 'ack', { token })
}

async function moveBatch(queue: Queue): Promise<void> {
  await post(queue, 'batch/push', { messages: new Array(BATCH).fill({ payload: PAYLOAD }) })
  const { messages } = await post<{ messages: Delivery[] }>(queue, 'batch/receive', { limit: BATCH })
  await post(queue, 'batch/ack', { messages: messages.map(({ token }) => ({ token })) })
}

/** Counts only the messages that the store has acked. */
function contender(name: string, queue: Queue, times: number, move: typeof moveOne): Contender {
  async function run() {
    const before = await queue.stats()
    const sample = await timed(0, async () => {
      for (let left = scaled(times); left > 0; left -= 1) await move(queue)
    })
    return { ...sample, operations: (await queue.stats()).ackedTotal - before.ackedTotal }
  }
  return { name, run }
}

await runBench({
  title: 'HTTP: push, receive and ack',
  payload: '200 bytes of JSON',
  durability: "none; SQLite with 'normal'",
  packages: ['millrace', 'hono', 'better-sqlite3'],
  notes: ['One client awaits each request on one connection. It shares a warm process with the server.'],
  scenarios: chosen(
    queues.map((queue) => ({
      title: `${queue.name}: batches of ${BATCH} beside single requests`,
      baseline: 'single',
      goal: { contender: 'batches', ratio: 5 },
      staysWarm: true,
      contenders: [contender('batches', queue, 20, moveBatch), contender('single', queue, 300, moveOne)],
    })),
  ),
})
await server.close()
await Promise.all(backends.map((backend) => backend.close()))
