/** A driver with only the required verbs gets a fallback or a typed refusal from each public call. */
import { type Backend, drain, mergeMap, pipe, Queue, rateLimit, Topic, UnsupportedError } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { Schedules, Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { FALLBACKS } from '../../src/contract/driver/whole-driver.ts'
import { onFakeClock } from '../support/fake-clock.ts'
import { lacking } from '../support/lacking.ts'

type Call = (queue: Queue<string>, backend: Backend) => unknown

/** The queue has a dead letter, a retry and a ready message, which all have the key `k`. */
function onBareDriver(call: Call, gaps = Object.keys(FALLBACKS)): Promise<unknown> {
  return onFakeClock(async () => {
    await using store = memoryBackend()
    const backend = lacking(store, gaps)
    const queue = new Queue<string>('q', { backend, perKey: {}, history: { keepMs: 60_000 }, onWarning() {} })
    await queue.enqueueAll(['dead', 'retry', 'ready'].map((id) => ({ id, key: 'k', payload: id })))
    await (await queue.receive()).deadLetter('no')
    await (await queue.receive()).requeue({ delayMs: 60_000, reason: 'later' })
    return await call(queue, backend)
  })
}

const idsOf = (messages: AsyncIterable<{ id: string }>) => Array.fromAsync(messages, ({ id }) => id)
const onReady = (call: (queue: Queue<string>) => unknown) => (queue: Queue<string>) =>
  queue.take().then(() => call(queue))

function workOnce(queue: Queue<string>): Promise<unknown> {
  const stop = new AbortController()
  void queue.outcome('ready').then(() => stop.abort())
  return queue.work(() => {}, { signal: stop.signal })
}

const ANSWERS: Record<string, [Call, unknown]> = {
  enqueue: [(queue) => queue.enqueue('x', { id: 'x' }), { id: 'x' }],
  enqueueAll: [(queue) => queue.enqueueAll([{ id: 'x', payload: 'x' }]), [{ id: 'x' }]],
  source: [
    (queue) =>
      drain(
        pipe(
          queue.source(),
          mergeMap(() => {}, 1),
        ),
        { until: 'idle' },
      ),
    { acked: 2 },
  ],
  receive: [(queue) => queue.receive().then((delivery) => delivery.ack()), 'settled'],
  tryReceive: [onReady((queue) => queue.tryReceive()), undefined],
  take: [(queue) => queue.take(), 'ready'],
  tryTake: [(queue) => queue.tryTake(), 'ready'],
  work: [workOnce, { acked: 1 }],
  get: [(queue) => queue.get('retry'), { state: 'delayed' }],
  watch: [(queue) => Array.fromAsync(queue.watch('dead')), [{ state: 'dead' }]],
  outcome: [onReady((queue) => queue.outcome('ready')), { state: 'done' }],
  idle: [(queue) => queue.purge().then(() => queue.idle()), undefined],
  cancel: [(queue) => queue.cancel('ready'), 'cancelled'],
  pause: [(queue) => queue.pause({ key: 'k' }).then(() => queue.tryTake()), undefined],
  resume: [(queue) => queue.resume({ key: 'k' }), undefined],
  stats: [(queue) => queue.stats(), { ready: 1, delayed: 1, dead: 1 }],
  size: [(queue) => queue.size(), 1],
  peek: [(queue) => idsOf(queue.peek({ key: 'k', state: 'ready' })), ['ready']],
  'peek of the history': [onReady((queue) => idsOf(queue.peek({ state: 'finished' }))), []],
  peekPage: [(queue) => queue.peekPage({ state: 'ready', key: 'k' }), { items: [{ id: 'ready' }], total: 1 }],
  explain: [(queue) => queue.explain('retry'), { state: 'delayed' }],
  configure: [(queue) => queue.configure({ maxDeliveries: 9 }), undefined],
  keyLimits: [(queue) => queue.keyLimits('k'), undefined],
  listKeyLimits: [(queue) => Array.fromAsync(queue.listKeyLimits()), []],
  rerun: [onReady((queue) => queue.rerun('ready')), undefined],
  purge: [(queue) => queue.purge(), 2],
  close: [(queue) => queue.close(), {}],
  deadLetters: [(queue) => idsOf(queue.deadLetters), ['dead']],
  'deadLetters.requeue': [(queue) => queue.deadLetters.requeue('dead'), true],
  'deadLetters.requeueAll': [(queue) => queue.deadLetters.requeueAll(), 1],
  'deadLetters.purge': [(queue) => queue.deadLetters.purge('dead'), true],
  'deadLetters.purgeAll': [(queue) => queue.deadLetters.purgeAll(), 1],
  retries: [(queue) => idsOf(queue.retries), ['retry']],
  'retries.count': [(queue) => queue.retries.count(), { count: 1, isPartial: false }],
  'topic.groups': [(_, backend) => new Topic('t', { backend }).groups(), []],
  'topic.removeGroup': [(_, backend) => new Topic('t', { backend }).removeGroup('g'), false],
}

const NO_READ = 'has no workflows and schedules, because its driver has no read()'
const transaction = { query: async () => ({ rows: [] }) }

/** A call, the `feature` of its error, and the end of the message if that names more than the feature. */
const REFUSALS: Record<string, [Call, string, string?]> = {
  'cancel with expect': [(queue) => queue.cancel('retry', { expect: { state: 'delayed' } }), 'cancel({ expect })'],
  retry: [(queue) => queue.retry('retry'), 'retry'],
  'peekPage of dead letters': [(queue) => queue.peekPage({ state: 'dead' }), 'newestDeadLetters'],
  setKeyLimits: [
    (queue) => queue.setKeyLimits('k', null),
    'keyLimits',
    'does not support setKeyLimits: its driver, or a wrapper, lacks that method',
  ],
  'a repair': [(queue) => queue.deadLetters.requeue('dead', { payload: 'x' }), 'inspect'],
  'purge of a key': [(queue) => queue.purge({ key: 'k' }), 'purge({ key })'],
  remove: [(queue) => queue.remove({ force: true }), 'remove'],
  enqueueIn: [(queue) => queue.enqueueIn({}, 'x'), 'ownTransactions'],
  cancelIn: [(queue) => queue.cancelIn({}, 'ready'), 'ownTransactions'],
  enqueueWithin: [(queue) => queue.enqueueWithin(transaction, 'x'), 'asyncTransactions'],
  enqueueAllWithin: [(queue) => queue.enqueueAllWithin(transaction, [{ payload: 'x' }]), 'asyncTransactions'],
  cancelWithin: [(queue) => queue.cancelWithin(transaction, 'ready'), 'asyncTransactions'],
  'retries.runAll': [(queue) => queue.retries.runAll(), 'endRetries'],
  'retries.deadLetterAll': [(queue) => queue.retries.deadLetterAll(), 'endRetries'],
  rateLimit: [
    (_, backend) => rateLimit({ backend, name: 'api', limit: 1, perMs: 1_000 }),
    'book',
    'cannot share a rateLimit. Give rateLimit() a backend on SQLite, PostgreSQL, Redis or etcd. The queue itself can stay on its current backend',
  ],
  Workflow: [(_, backend) => new Workflow('w', { backend }), 'read', NO_READ],
  Schedules: [(_, backend) => new Schedules('s', { backend }).get('a'), 'read', NO_READ],
}

it.for(Object.entries(ANSWERS))('%s answers', async ([, [call, answer]]) => {
  expect({ answer: await onBareDriver(call) }).toMatchObject({ answer })
})

it.for(Object.entries(REFUSALS))('%s is refused, and changes nothing', ([, [call, feature, text]]) =>
  onBareDriver(async (queue, backend) => {
    const error = await Promise.try(call, queue, backend).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(UnsupportedError)
    const message = `the memory backend ${text ?? `does not support ${feature}`}`
    expect(error).toMatchObject({ backend: 'memory', feature, message })
    expect(await queue.stats()).toMatchObject({ ready: 1, delayed: 1, dead: 1 })
  }),
)

it('the repair of a dead letter is refused without takeBack', async () => {
  const repair = onBareDriver((queue) => queue.deadLetters.requeue('dead', { payload: 'x' }), ['takeBack'])
  await expect(repair).rejects.toThrow(new UnsupportedError('memory', 'takeBack'))
})

it('a diagnosis finds what it finds with all verbs', async () => {
  const diagnose: Call = async (queue) => (await queue.diagnose()).map(({ code }) => code)
  const codes = await onBareDriver(diagnose)
  expect(codes).toContain('no-consumer')
  expect(codes).toEqual(await onBareDriver(diagnose, []))
})

it('the tables have each method of a queue', () => {
  const tried = ['diagnose', ...Object.keys(ANSWERS), ...Object.keys(REFUSALS)]
  const methods = Object.getOwnPropertyNames(Queue.prototype).filter((name) => !tried.includes(name))
  // `runWorker` and `request` call the driver as `work` and `outcome` do, and the others only name a cure.
  expect(methods.toSorted()).toEqual(['constructor', 'enqueueMany', 'request', 'result', 'runWorker'])
})
