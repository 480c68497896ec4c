/**
 * A user's program that runs on any release: `node program.mjs DIST URL`. The test sends the name of a task and its
 * arguments, and gets the result or the error.
 */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { openBank } from './bank.js'
import { fillAgain } from './fill-again.js'
import { fillBank } from './fill-bank.js'
import { fillCodecs } from './fill-codecs.js'
import { fillDeadlines, fillInstances } from './fill-deadlines.js'
import { fillCancels, fillDueRetries } from './fill-due-retries.js'
import { fillImports } from './fill-imports.js'
import { fillLetters } from './fill-letters.js'
import { fillMarks } from './fill-marks.js'
import { fillOutages } from './fill-outages.js'
import { fillOverrides } from './fill-overrides.js'
import { fillPlans, fillRunOutages } from './fill-plans.js'
import { fillBoundedMaps, fillRetryMarks } from './fill-retry-marks.js'
import { fillShop, until } from './fill-shop.js'
import { fillTurns } from './fill-turns.js'
import { importFile } from './imports.js'
import { CENTURY_MS, SOON_MS } from './shop.js'
import '../../../../support/children/steady-timers.js'

const [dist, url] = process.argv.slice(2)
const load = (path) => import(pathToFileURL(`${dist}/${path}`).href)
const millrace = await load('index.js')
const { Queue, bytes } = millrace

const [, kind, rest] = /^(\w+):(.*)$/.exec(url)
const factory = (await load(`sources/${kind}/index.js`))[`${kind}Backend`]
const [, hosts, prefix] = /^\/\/([^/]+)\/(.*)$/.exec(rest) ?? []
const connect = () => factory({ sqlite: rest, redis: url, postgres: url, etcd: { hosts, prefix } }[kind])
const backend = connect()

/** A lease that outlasts each test. */
const LONG_MS = 600_000
const retention = { outcomesMs: CENTURY_MS, maxOutcomes: 1_000 }

const queues = new Map()
function queue(name, options = {}) {
  if (!queues.has(name)) queues.set(name, new Queue(name, { backend, leaseMs: LONG_MS, ...options }))
  return queues.get(name)
}

/** The payload of each message is its id. */
const add = (to, id, options = {}) => to.enqueue(id, { id, ...options })

async function claimed(from, id, options = {}) {
  await add(from, id, options)
  return from.tryReceive()
}

async function fillEnded(kinds) {
  await (await claimed(kinds, 'done')).ack()
  await (await claimed(kinds, 'done-with-result')).ack({ total: 7 })
  await (await claimed(kinds, 'forwarded')).forward(queue('next'), 'was-forwarded')
  await (await claimed(kinds, 'dead', { key: 'k', headers: { h: 'v' } })).deadLetter('broken')
  await (await claimed(kinds, 'dead-later')).requeue({ reason: 'first try' })
  await (await kinds.tryReceive()).deadLetter('second try')
  await add(kinds, 'purged')
  await kinds.purge({ state: 'ready' })
  await add(kinds, 'cancelled')
  await kinds.cancel('cancelled')
}

/** Leaves three claims behind. Only a crash leaves the claim of a `take`, so this program calls the driver itself. */
async function fillClaimed(kinds) {
  const driver = backend.open(kinds.name, { close: async () => {} })
  const left = []
  for (const id of ['claimed', 'claimed-and-cancelled', 'taken']) {
    await add(kinds, id)
    const token = { session: 'crashed', seq: left.length + 1, floor: 1 }
    const { claims } = await driver.claim({
      token,
      max: 1,
      leaseMs: LONG_MS,
      take: id === 'taken',
      consumer: 'crashed',
    })
    left.push({ id, token: claims[0].token, leaseMs: SOON_MS })
  }
  await kinds.cancel('claimed-and-cancelled')
  await (await claimed(kinds, 'retried-later')).requeue({ delayMs: CENTURY_MS })
  await (await claimed(kinds, 'retried')).requeue()
  // Not earlier. Otherwise a stall could end a lease, and the next claim would get that message.
  await driver.renew(left)
}

async function fillWaiting(kinds) {
  await add(kinds, 'low', { priority: 9 })
  await kinds.enqueueAll(['b', 'a', 'c'].map((id) => ({ id, payload: id })))
  await add(kinds, 'with-details', { key: 'customer "7"/é', headers: { trace: 'ü\n' } })
  await add(kinds, 'id with ☃/{}%')
  await kinds.enqueue('x'.repeat(17_000), { id: 'large' })
  await add(kinds, 'lives-long', { ttlMs: CENTURY_MS })
  await add(kinds, 'delayed', { delayMs: CENTURY_MS })
  await add(kinds, 'due', { delayMs: SOON_MS })
  await add(kinds, 'expires', { ttlMs: SOON_MS })
  await add(queue('perishable', { ttlMs: SOON_MS, whenExpired: 'dead-letter' }), 'dies')
}

async function fillOtherQueues() {
  await add(queue('bare'), 'plain')
  await queue('binary', { codec: bytes() }).enqueue(Uint8Array.of(0, 49, 255), { id: 'bytes' })
  await add(queue('{odd}: name/%'), 'odd')
  const paused = queue('paused')
  await add(paused, 'held')
  await paused.pause()
  const aged = queue('aged', { ageing: { stepMs: 1, cap: 10 } })
  await add(aged, 'above-the-cap', { priority: 11 })
  await add(aged, 'old', { priority: 5 })
  // Ageing counts real time.
  await sleep(20)
  await add(aged, 'urgent', { priority: 0 })
}

const held = []
const handled = []
let stopping
let driver
let accounts
let seq = 0

const tasks = {
  /** Stores every kind of message that all releases have. */
  async fill() {
    const kinds = queue('kinds', { retention, maxDeliveries: 3, limits: { maxLength: 100 } })
    await fillOtherQueues()
    await fillEnded(kinds)
    await fillClaimed(kinds)
    await fillWaiting(kinds)
  },

  /** Stores turns, limits, rates and topics. */
  async fillLimitsAndTopics() {
    const limited = queue('limited', { perKey: { concurrency: 1 }, rate: { limit: 100, perMs: 1_000 } })
    for (const id of ['a1', 'a2', 'b1', 'c1']) await add(limited, id, { key: id[0] })
    await limited.pause({ key: 'c' })
    const news = new millrace.Topic('news', { backend })
    for (const name of ['mail', 'push']) await news.group(name)
    await news.publish('headline')
  },

  /** Stores a history, and a commit that the queue has not taken over yet. The engine would take it over, so the driver acks. */
  async fillTransactions() {
    const within = queue('within', { history: { keepMs: CENTURY_MS } })
    await (await claimed(within, 'finished')).ack()
    await add(within, 'acked-within')
    const { claims } = await tasks.drive('within', 'claim', {
      max: 1,
      leaseMs: SOON_MS,
      take: false,
      consumer: 'acker',
    })
    const [{ id, token }] = claims
    const client = new (await import('pg')).Client(url)
    await client.connect()
    await client.query('BEGIN')
    await driver.asyncTransactions.ack(client, { kind: 'ack', id, token, result: Buffer.from('7') })
    await within.enqueueWithin(client, 'enqueued-within')
    await client.query('COMMIT')
  },

  /** Stores finished messages, with a result, an error and a log. */
  async fillHistory() {
    const kept = queue('kept', { history: { keepMs: CENTURY_MS } })
    const first = await claimed(kept, 'done', { key: 'k', headers: { h: 'v' } })
    first.log('a line')
    await first.requeue({ reason: 'first try' })
    await (await kept.tryReceive()).ack({ total: 7 })
    await add(kept, 'cancelled')
    await kept.cancel('cancelled')
  },

  /** Stores a cursor, the room of a key, and queues that have reached their bounds. */
  async fillCursorsAndBounds() {
    const resumed = await claimed(queue('resumed'), 'half done')
    await resumed.advance({ row: 7 })
    await resumed.release()
    const roomy = queue('roomy', { perKey: { maxLength: 2 } })
    await add(roomy, 'ready', { key: 'a' })
    await add(roomy, 'delayed', { key: 'a', delayMs: CENTURY_MS })
    const history = { keepMs: CENTURY_MS, maxBytes: 25_000 }
    const bounded = queue('bounded', { retention: { ...retention, maxDead: 2 }, history })
    for (const id of ['a', 'b', 'c']) {
      await (await claimed(bounded, `dead ${id}`)).deadLetter('broken')
      await bounded.enqueue('x'.repeat(10_000), { id: `done ${id}` })
      await (await bounded.tryReceive()).ack()
    }
    await until(async () => (await bounded.stats()).trimmedTotal === 1)
  },

  fillBank: async (stage) => fillBank(await load('workflow/index.js'), backend, stage),

  fillTurns: async () => fillTurns(await load('workflow/index.js'), backend),

  fillAgain: async () => fillAgain(await load('workflow/index.js'), backend),

  fillImports: () => fillImports(millrace, backend),

  fillOutages: () => fillOutages(millrace, backend),

  fillMarks: () => fillMarks(millrace, backend),

  fillLetters: () => fillLetters(millrace, backend, connect()),

  fillCodecs: () => fillCodecs(millrace, backend),

  fillOverrides: () => fillOverrides(millrace, backend),

  async fillDeadlines() {
    await fillDeadlines(millrace, await load('http/index.js'), backend)
    if (kind !== 'etcd') await fillInstances(millrace, await load('workflow/index.js'), backend)
  },

  async fillDueRetries() {
    if (kind === 'postgres') {
      const client = new (await import('pg')).Client(url)
      await client.connect()
      await fillCancels(millrace, await load('workflow/index.js'), connect(), client)
    }
    await fillDueRetries(millrace, backend)
  },

  async fillRetryMarks() {
    if (kind !== 'etcd') await fillBoundedMaps(millrace, await load('workflow/index.js'), backend)
    await fillRetryMarks(millrace, backend)
  },

  /** Lists a key, which builds an index on Redis. */
  listKey: (name, key) => Array.fromAsync(queue(name).peek({ key, state: 'delayed' }), ({ id }) => id),

  async fillPlans() {
    await fillPlans(millrace, backend)
    if (kind !== 'etcd') await fillRunOutages(await load('workflow/index.js'), backend)
  },

  importFile: (name, options) => importFile(millrace, backend, name, options),

  fillShop: async () => fillShop(await load('workflow/index.js'), backend),

  /** Works on the runs of `bank.js`, until `stop`. */
  async workInBank(world, options) {
    const bank = openBank(await load('workflow/index.js'), backend, 'old', { leaseMs: LONG_MS, ...options })
    Object.assign(bank.world, world)
    accounts = bank.accounts
    stopping = bank.work()
  },

  callAccounts: (method, ...args) => accounts[method](...args),

  async add(name, entries, options) {
    for (const [id, payload = id] of entries) await queue(name, options).enqueue(payload, { id })
  },

  async addMany(name, prefix, count) {
    for (let from = 0; from < count; from += 400) {
      const numbers = Array.from({ length: Math.min(400, count - from) }, (_, index) => from + index)
      await queue(name).enqueueAll(numbers.map((number) => ({ id: prefix + number, payload: prefix + number })))
    }
  },

  /** Works off all queues, and returns what they held. */
  async takeAll() {
    const found = {}
    for (const name of await backend.queues()) {
      const from = queue(name)
      const [taken, dead] = [[], []]
      for (let next = await from.tryReceive(); next; next = await from.tryReceive()) {
        const { payload, attempt, key, headers, priority } = next
        taken.push({ payload, attempt, key, headers, priority, settled: await next.ack() })
      }
      for await (const { id, reason, errors } of from.deadLetters) dead.push({ id, reason, errors })
      const { oldestReadyAgeMs: _, ...stats } = await from.stats()
      found[name] = { taken, dead, stats }
    }
    return found
  },

  /** Calls a method of a queue. */
  call: (name, method, ...args) => queue(name)[method](...args),

  async hold(name) {
    held.push(await queue(name).tryReceive())
    return held.at(-1)?.id
  },

  /** Calls a verb of the driver, as the HTTP server does for its clients. */
  async drive(name, verb, ...args) {
    driver ??= backend.open(name, { close: async () => {} })
    seq += 1
    const token = { session: `process-${process.pid}`, seq, floor: seq }
    return verb === 'claim' ? driver.claim({ ...args[0], token }) : driver[verb](...args, token)
  },

  /** Serves queues over HTTP, and returns the URL. */
  async serve(names) {
    const { serve } = await load('http/index.js')
    return (await serve({ queues: names.map((name) => queue(name)), authorize: () => true })).url
  },

  /** Holds a message, and returns when its signal has aborted. */
  async holdUntilAborted(name) {
    held.push(await queue(name).receive())
    await once(held.at(-1).signal, 'abort')
    return held.at(-1).signal.reason.code
  },

  settle: (method, ...args) => held.shift()[method](...args),

  /** Works until `stop`. The first attempt of each tenth message fails, and each hundredth is a dead letter. */
  async work(name, options) {
    const controller = new AbortController()
    const handle = async (delivery) => {
      if (delivery.id.endsWith('00')) return delivery.deadLetter('poison')
      if (delivery.id.endsWith('0') && delivery.attempt === 1) return delivery.requeue({ delayMs: 5 })
      if ((await delivery.ack()) === 'settled') handled.push(delivery.id)
    }
    const flow = millrace.pipe(queue(name, options).source({ signal: controller.signal }), millrace.mergeMap(handle, 8))
    const ended = millrace.run(flow).catch((error) => (error.name === 'AbortError' ? undefined : Promise.reject(error)))
    // The test gets a failure when it asks for the stop.
    ended.catch(() => {})
    stopping = () => {
      controller.abort()
      return ended
    }
  },

  /** Works with one lane on a merge of queues, until `stop`. */
  async workOnMerge(names) {
    const { merge, mergeMap, pipe, run } = millrace
    const stop = new AbortController()
    const handler = mergeMap(({ id }) => void handled.push(id), 1)
    const ended = run(pipe(merge(names.map((name) => queue(name).source())), handler), { signal: stop.signal })
    stopping = () => Promise.all([stop.abort(), ended])
  },

  handled: async () => handled,

  async stop() {
    await stopping()
    return handled
  },
}

process.on('message', async ({ number, task, args }) => {
  try {
    process.send({ number, result: await tasks[task](...args) })
  } catch ({ code, message }) {
    process.send({ number, error: { code, message } })
  }
})
