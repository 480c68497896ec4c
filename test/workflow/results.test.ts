/** The way of a step's result, from its handler to the function of its run. */
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { Task, Workflow } from 'millrace/workflow'
import { expect, it, onTestFinished } from 'vitest'
import { served } from '../support/http/client.ts'

function setUp(work, options = {}) {
  const backend = faultyBackend(memoryBackend())
  const [task, workflow] = [new Task('task', { backend }), new Workflow('flow', { backend })]
  const stop = new AbortController()
  const workers = [workflow.work((run) => work(run, task), { signal: stop.signal, onFailure() {}, ...options })]
  onTestFinished(async () => {
    stop.abort()
    await Promise.allSettled(workers)
    await Promise.all([task.close(), workflow.close()])
  })
  const answer = (result: unknown) => workers.push(task.work(() => result, { signal: stop.signal }))
  return { backend, task, answer, outcome: async () => workflow.outcome((await workflow.start(null)).id) }
}

it.each([
  ['a suspended function', {}],
  ['each replay', { maxCachedBytes: 0 }],
])('%s gets the same copy of a result', async (_, options) => {
  const seen = new Set<string>()
  const { answer, outcome } = setUp(async (run, task) => {
    const result = await run.step('first', task, 1)
    seen.add(`${JSON.stringify(result)} ${1 / result.zero} ${Object.getPrototypeOf(result) === Object.prototype}`)
    result.rows[0].n += 1
    await run.step('second', task, 2)
  }, options)
  answer(JSON.parse('{"rows":[{"n":1}],"zero":-0,"__proto__":{"a":1}}'))
  expect(await outcome()).toMatchObject({ state: 'done' })
  expect([...seen]).toEqual(['{"rows":[{"n":1}],"zero":0,"__proto__":{"a":1}} Infinity true'])
})

it.each([
  ['keeps the digits of a long id', '1234567890123456800', { result: '1234567890123456800' }],
  ['fails its step if it grows too large', `[${'1e20,'.repeat(200_000)}1]`, { reason: /more than 1 MiB/ }],
])('a result from another language %s', async (_, text, { result, reason }) => {
  const { task, outcome } = setUp((run, to) => run.step('only', to, 1))
  const [client, ended] = [await served(task), outcome()]
  const { body } = await client.call('receive', '{"timeoutMs":10000}')
  await client.call('ack', `{"token":"${body.token}","result":${text}}`)
  expect(await ended).toMatchObject(reason ? { reason: expect.stringMatching(reason) } : { result })
})

it('the end of a run wakes its caller by an ack, without a cancel', async () => {
  const { backend, answer, outcome } = setUp((run, task) => run.step('only', task, 1))
  answer('done')
  expect(await outcome()).toEqual({ state: 'done', result: 'done' })
  expect(backend.calls).not.toContain('cancel')
})
