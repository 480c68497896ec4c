import { inspect } from 'node:util'
import {
  batch,
  deadLetter,
  type Failure,
  flatMapPayload,
  mapPayload,
  mergeMap,
  Outage,
  pipe,
  run,
  runWorker,
} from 'millrace'
import { expect, it } from 'vitest'
import { filled, queueOn } from '../support/queues.ts'
import { expectUnfinished } from '../support/unfinished.ts'

const refuse = () => Promise.reject(new Error('refused'))
const noRetry = deadLetter({ when: () => true })

async function failuresOf(...[source, ...operators]): Promise<Failure[]> {
  const failures: Failure[] = []
  await run(pipe(source, ...operators), { onFailure: (failure) => failures.push(failure) })
  return failures
}

it('a failure and its event have the payload, and no log of them shows it', async () => {
  const { source } = await filled({ card: 'secret' })
  const events: Failure[] = []
  source.events.subscribe((event) => event.type === 'failed' && events.push(event))
  const both = [...(await failuresOf(source, noRetry, mergeMap(refuse, 1))), ...events]
  expect(both.map(({ payload }) => payload)).toEqual([{ card: 'secret' }, { card: 'secret' }])
  expect(JSON.stringify(both) + inspect(both, { depth: null })).not.toContain('secret')
})

it('a hook may still assign its own field of that name', async () => {
  const [failure] = await failuresOf((await filled('a')).source, noRetry, mergeMap(refuse, 1))
  expect(Object.assign(failure, { payload: 'mine' }).payload).toBe('mine')
})

it('downstream of a stage, it is the payload of the message', async () => {
  const [{ payload }] = await failuresOf((await filled('7')).source, noRetry, mapPayload(Number), mergeMap(refuse, 1))
  expect(payload).toBe('7')
})

it.each([false, true])('for a part, it is the whole message (set aside: %s)', async (setsAside) => {
  const { source, backend } = await filled(['good', 'bad'])
  const split = flatMapPayload((rows) => rows, setsAside ? { setAside: { to: queueOn(backend) } } : {})
  const save = mergeMap(({ payload }) => payload === 'bad' && refuse(), 1)
  const [{ payload, part, setAsideTo }] = await failuresOf(source, noRetry, split, save)
  expect([payload, part, setAsideTo !== undefined]).toEqual([['good', 'bad'], [1], setsAside])
})

it('for a batch, each failure has the payload of its own message', async () => {
  const { source } = await filled('m0', 'm1')
  const failures = await failuresOf(source, noRetry, batch({ size: 2, withinMs: 60_000 }), mergeMap(refuse, 1))
  expect(failures.filter(({ batchSize }) => batchSize)).not.toEqual([])
  expect(failures.map(({ payload }) => payload)).toEqual(failures.map(({ id }) => id))
})

it('a result that cannot be stored has it too', async () => {
  const [{ payload, next }] = await failuresOf(
    (await filled('a')).source,
    mergeMap(() => 1n, 1, { storeResult: true }),
  )
  expect([payload, next]).toEqual(['a', 'none'])
})

it('a failure in an outage has it too', async () => {
  const stop = new AbortController()
  const flow = pipe(
    (await filled('a')).source,
    mergeMap(() => Promise.reject(new Outage()), 1),
  )
  await expectUnfinished(
    runWorker(flow, { handleSignals: false, signal: stop.signal, onFailure: (failure) => stop.abort(failure) }),
  )
  expect(stop.signal.reason).toMatchObject({ payload: 'a', outage: {} })
})

it('a message that does not decode causes no failure, and get() shows it without a payload', async () => {
  const { queue, backend } = await filled('a')
  const schema = { '~standard': { version: 1, vendor: 'test', validate: () => ({ issues: [{ message: 'no' }] }) } }
  const picky = queueOn(backend, { schema, onWarning: () => {} }, queue.name)
  expect(await failuresOf(picky.source({ until: 'empty' }), mergeMap(refuse, 1))).toEqual([])
  expect(await picky.get('m0')).toEqual({
    id: 'm0',
    state: 'dead',
    attempts: 1,
    reason: expect.stringContaining('cannot be decoded'),
    enqueuedAt: expect.any(Number),
    endedAt: expect.any(Number),
  })
})
