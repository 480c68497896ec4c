/** Runs orders while their store is full, and reports how often each step has run. Arguments: the URL of the store, and what fills it. */
import { appendFileSync, rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { type Run, Task, Workflow } from 'millrace/workflow'

export interface OrdersReport {
  /** The answer or the error code of each call that was made while the store was full. */
  readonly whileFull: Readonly<Record<string, unknown>>
  readonly stepsWhileFull: number
  readonly states: readonly string[]
  readonly repeated: readonly string[]
  readonly refunds: number
}

const FULL_MS = 15_000
const ORDERS = 24
const RECEIPT = 'x'.repeat(5_000)

const [url = '', filler] = process.argv.slice(2)
const backend = url.startsWith('redis') ? redisBackend(url) : sqliteBackend(url)
const quiet = { backend, onWarning() {} }
const orders = new Workflow<number, void>('orders', { ...quiet, limits: { maxRunning: 12 } })
const ship = new Task<number, string>('ship', quiet)
const manual = new Task<null, void>('manual', quiet)
const backlog = new Queue<string>('backlog', quiet)

const calls: string[] = []
let refunds = 0
const filled = Promise.withResolvers<() => Promise<unknown>>()
let isFilling = false
function call({ id }: { readonly id: string }): string {
  // The store fills up during a quick callback, whose result needs a checkpoint, while slow callbacks are running too.
  if (!isFilling && id.includes('/book/') && calls.some((each) => each.includes('/print/'))) {
    isFilling = true
    filled.resolve(fill())
  }
  calls.push(id)
  return RECEIPT
}

/** Has each kind of step. The slow closure outlives its activation, and renews its lease. */
async function order(run: Run, number: number): Promise<void> {
  if (number < 0) return run.step('manual', manual, null)
  run.undo('refund', () => void refunds++)
  await run.sleep('begin', 1_000)
  await run.do('charge', call)
  await run.do('book', call)
  await run.do('print', (context) => {
    context.emit('printing')
    return sleep(1_200, call(context))
  })
  await run.map('parcels', ship, [1, 2, 3], { concurrency: 2 })
  await run.sleep('transit', 2_000)
  await run.do('mail', call)
}

async function fillWithBacklog(): Promise<void> {
  for (const size of [100_000, 4_000, 200]) {
    try {
      for (;;) await backlog.enqueue('x'.repeat(size))
    } catch {
      // The next size fills the gaps.
    }
  }
}

/** Resolves to the function that makes room again. */
async function fill(): Promise<() => Promise<unknown>> {
  if (filler === 'maxmemory') {
    const redis = new Redis(url)
    await redis.config('SET', 'maxmemory', 1)
    return () => redis.config('SET', 'maxmemory', 0).finally(() => redis.disconnect())
  }
  if (filler === 'a backlog') return fillWithBacklog().then(() => () => backlog.purge())
  for (const size of [1_048_576, 4_096]) {
    try {
      for (;;) appendFileSync(`${url}.ballast`, Buffer.alloc(size))
    } catch {
      // The next size fills the gaps.
    }
  }
  return async () => rmSync(`${url}.ballast`)
}

const shutdown = new AbortController()
const ofWorker = { signal: shutdown.signal, onFailure() {}, handleSignals: false }
const workers = [orders.runWorker(order, { ...ofWorker, concurrency: 4 }), ship.runWorker(call, ofWorker)]
await orders.start(-1, { id: 'cancelled' })
while ((await manual.size()) === 0) await sleep(10)
const ids = Array.from({ length: ORDERS }, (_, number) => `order ${number}`)
await Promise.all(ids.map((id, number) => orders.start(number, { id })))

const makeRoom = await filled.promise
const [callsBefore, untilRoom] = [calls.length, sleep(FULL_MS)]
const answerOf = (asking: Promise<unknown>) => asking.catch(({ code }) => code)
const large = 'x'.repeat(200_000)
const whileFull = {
  start: await answerOf(orders.start(large as never)),
  send: await answerOf(orders.send('cancelled', 'value', large)),
  enqueue: await answerOf(backlog.enqueue(large)),
  cancel: await answerOf(orders.cancel('cancelled')),
  outcome: await answerOf(orders.outcome('cancelled', { timeoutMs: FULL_MS }).then(({ state }) => state)),
}
// A producer takes the pages that the runs free, so the store stays full.
const producing = setInterval(() => filler === 'a backlog' && backlog.enqueue(RECEIPT).catch(() => {}), 10)
await untilRoom
clearInterval(producing)
const stepsWhileFull = calls.length - callsBefore
await makeRoom()

const states = await Promise.all(ids.map(async (id) => (await orders.outcome(id)).state))
shutdown.abort()
await Promise.all(workers)
await backend.close()
const repeated = calls.filter((id, at) => calls.indexOf(id) < at)
process.send?.({ whileFull, stepsWhileFull, states, repeated, refunds } satisfies OrdersReport)
process.disconnect()
