/** With `hidePayloads`, the errors that Millrace writes must not show a payload. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  batch,
  bytes,
  consume,
  type Delivery,
  drain,
  flatMapPayload,
  mapBatch,
  mergeMap,
  type Operator,
  pipe,
  Queue,
  rateLimit,
  route,
} from 'millrace'
import { Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { withoutQuotes } from '../../../src/contract/text/hidden-quotes.ts'
import { workOn } from '../../support/diagnosis/shop.ts'
import { bury, operatorOf, storeOf } from '../../support/http/routes/operator.ts'
import { queueOn } from '../../support/queues.ts'

const SECRET = 'sesame'
const validate = (value: unknown) => ({ issues: [{ message: `expected a number, received ${JSON.stringify(value)}` }] })
const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const
const rawJson = { ...bytes(), name: 'json' }

type Store = ReturnType<typeof storeOf>

/** Each handler lets Millrace refuse the payload, and quotes nothing itself. */
const HANDLERS: Record<string, (backend: Store, payload: string) => unknown> = {
  'a schema refuses an enqueue': (backend, payload) => new Queue('next', { backend, schema }).enqueue(payload),
  'a codec refuses an enqueue': (backend, payload) => new Queue('next', { backend, codec: bytes() }).enqueue(payload),
  'an option is wrong': (backend, payload) => new Queue('next', { backend }).enqueue(1, { priority: payload }),
  'JSON cannot hold a value': (backend, payload) => new Queue('next', { backend }).enqueue({ [payload]: Number.NaN }),
  'the payload has no JSON in it': (_, payload) => JSON.parse(payload),
}

const acks = mergeMap(() => {}, 1)

/** Each operator refuses what a function has made of the payload. */
const OPERATORS: Record<string, Operator<Delivery<never>, unknown>> = {
  route: route(({ payload }) => payload, { known: acks }),
  flatMapPayload: (source) =>
    pipe(
      source,
      flatMapPayload((payload) => payload),
      acks,
    ),
  mapBatch: (source) =>
    pipe(
      source,
      batch({ size: 1, withinMs: 0 }),
      mapBatch(([payload]) => payload, { concurrency: 1 }),
      acks,
    ),
  rateLimit: (source) => pipe(source, rateLimit({ limit: 1, perMs: 1, cost: ({ payload }) => payload }), acks),
}

async function expectHidden(backend: Store, paths: readonly string[]) {
  const [showing, hiding] = [operatorOf(backend), operatorOf(backend, { hidePayloads: true })]
  for (const path of paths) {
    expect(JSON.stringify(await showing.ask(path)), path).toContain(SECRET)
    const hidden = JSON.stringify(await hiding.ask(path))
    expect(hidden, path).not.toContain(SECRET)
    expect(hidden, path).toContain('(hidden)')
  }
  return hiding
}

/** The queue `q` has the dead letter `a`. */
async function expectHiddenLetter(backend: Store) {
  const ofQueue = ['dead-letters', 'dead-groups', 'messages?state=dead', 'search', 'history']
  const ofMessage = ['message', 'explain', 'outcome'].map((action) => `${action}?id=a`)
  const { ask } = await expectHidden(backend, [
    '/queues',
    ...[...ofQueue, ...ofMessage].map((path) => `/queues/q/${path}`),
  ])
  // Otherwise a client could guess the payload letter by letter.
  expect((await ask(`/queues/q/search?text=${SECRET}`)).messages).toEqual([])
  expect((await ask(`/queues/q/dead-groups?text=${SECRET}`)).groups).toEqual([])
  expect(await ask('/queues/q/count-dead', { text: SECRET })).toMatchObject({ count: 0 })
  const { error } = (await ask('/queues/q/history')).findings[0].remedy.action
  expect((await ask('/queues/q/dead-groups')).groups).toMatchObject([{ error }])
  expect(await ask('/queues/q/requeue-dead', { error })).toMatchObject({ count: 1 })
}

it.each([
  ['is no JSON', SECRET, {}],
  ['does not fit the schema', `"${SECRET}"`, { schema }],
])('hides why a stored payload %s', async (_, stored, options) => {
  const backend = storeOf('memory')
  await new Queue('q', { backend, codec: rawJson }).enqueue(Buffer.from(stored), { id: 'a' })
  await queueOn(backend, options, 'q').tryReceive()
  await expectHiddenLetter(backend)
})

it.each(Object.entries(HANDLERS))('hides the quote when %s', async (_, handle) => {
  const backend = storeOf('memory')
  const queue = queueOn(backend, { maxDeliveries: 1 }, 'q')
  await queue.enqueue(SECRET, { id: 'a' })
  await consume(queue.source({ until: 'empty' }), ({ payload }) => handle(backend, payload))
  await expectHiddenLetter(backend)
})

it.each(Object.entries(OPERATORS))('hides the quote in an error of %s', async (_, operator) => {
  const backend = storeOf('memory')
  const queue = queueOn(backend, { maxDeliveries: 1 }, 'q')
  await queue.enqueue(SECRET, { id: 'a' })
  await drain(operator(queue.source()), { onFailure() {} })
  await expectHiddenLetter(backend)
})

it('hides the quote in the last error of a message that waits', async () => {
  const backend = storeOf('memory')
  const queue = queueOn(backend, {}, 'q')
  await queue.enqueue(SECRET, { id: 'a' })
  const cause = await new Queue('next', { backend, schema }).enqueue(SECRET).catch((error) => error)
  await (await queue.receive())?.requeue({ delayMs: 3_600_000, reason: new Error('no invoice', { cause }) })
  const paths = ['peek', 'explain?id=a', 'message?id=a', 'messages?state=delayed']
  await expectHidden(
    backend,
    paths.map((path) => `/queues/q/${path}`),
  )
})

it('hides the input of a step that its schema has refused', async () => {
  const backend = storeOf('memory')
  const order = new Workflow<string>('order', { backend })
  const ship = new Queue('ship', { backend, schema })
  const stopped = new AbortController()
  const working = order.work((run) => run.step('ship', ship, SECRET), { signal: stopped.signal })
  onTestFinished(async () => void (await Promise.all([stopped.abort(), working])))
  await order.start(SECRET, { id: 'r' })
  await order.outcome('r')
  await expectHidden(backend, ['/workflows', '/workflows/order/runs', '/workflows/order/run?id=r'])
})

it.each(['key', 'id', 'undoReasons', 'toJSON', '__proto__'])('hides the input of an undo named %s', async (name) => {
  const backend = storeOf('memory')
  const order = workOn(new Workflow('order', { backend }), async (run) => {
    run.undo(name, () => JSON.parse(SECRET), { retry: { baseMs: 0 } })
    throw new Error('broken')
  })
  await order.start(null, { id: 'r' })
  await order.outcome('r')
  await expectHidden(backend, ['/workflows/order/runs', '/workflows/order/run?id=r'])
})

it("shows a handler's own error, and an id whatever it says", async () => {
  const backend = storeOf('memory')
  await bury(queueOn(backend, {}, 'q'), ['Error: no customer Ann'], 'PayloadError: ')
  expect(
    (await operatorOf(backend, { hidePayloads: true }).ask('/queues/q/messages?state=dead')).messages,
  ).toMatchObject([{ id: 'PayloadError: 0', errors: ['Error: no customer Ann'] }])
})

/** The layers whose errors a worker may store. */
const LAYERS = ['broker', 'contract', 'engine', 'operators', 'queue', 'sinks', 'workflow']
/** A name, an id or a key, which the dashboard shows anyway. */
const IS_NAME = /^(\w+\.)*(name|id|key|run|step|queue|workflow|source|unreached)$/
/** These files quote settings and names, which no payload can reach. */
const OF_SETTINGS = /schedules|error-base/
/** These warnings quote a setting, or the id of a run. */
const IN_WARNINGS = /causes.(stores\.ts (from|to)|workflows\.ts (other|cron|schedules))$/

it('hides each error in the source that quotes more than a name', () => {
  const root = join(import.meta.dirname, '../../../src')
  const files = LAYERS.flatMap((layer) =>
    readdirSync(join(root, layer), { recursive: true, encoding: 'utf8' }).map((file) => join(layer, file)),
  )
  const quotes = files
    .filter((file) => file.endsWith('.ts') && !OF_SETTINGS.test(file))
    .flatMap((file) => {
      const text = readFileSync(join(root, file), 'utf8')
      // A `BatchError` only wraps another error.
      const errors = [...text.matchAll(/(?:new|class) (?!Batch)(\w*Error)\b/g)]
      return [...text.matchAll(/describeValue\(([^)]*)\)/g)].map(({ 1: value = '', index }) => {
        const nearest = errors.toSorted((one, other) => Math.abs(one.index - index) - Math.abs(other.index - index))[0]
        return { file, value, error: nearest?.[1] }
      })
    })
  const shown = quotes
    .filter(({ file, value }) => !IN_WARNINGS.test(`${file} ${value}`))
    .filter(({ error }) => withoutQuotes(`${error}: ${SECRET}`).includes(SECRET))
  expect(quotes).toContainEqual({ file: join('operators', 'route.ts'), value: 'name', error: 'PipelineError' })
  expect(shown.filter(({ value, error }) => !IS_NAME.test(value) && error !== 'SettingsConflictError')).toEqual([])
})
