import { Workflow } from 'millrace/workflow'
import { describe, expect, it } from 'vitest'
import { onFakeClock, pass } from '../../support/fake-clock.ts'
import { refusal } from '../../support/http/client.ts'
import { bury, killAll, operatorOf, storeOf, times } from '../../support/http/routes/operator.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { tick } from '../../support/wait.ts'

function setUp() {
  const backend = storeOf('memory')
  const callsOf = (verb: string) => backend.calls.filter((each) => each === verb).length
  return { backend, callsOf, queue: queueOn(backend, {}, 'q'), ...operatorOf(backend) }
}

describe('requests for the same scan', () => {
  it.each(['dead-groups', 'search?text=a', 'messages?state=dead'])('share it: %s', async (path) => {
    const { backend, queue, ask, callsOf } = setUp()
    await bury(queue, ['a'])
    await ask('/queues/q/stats')
    const read = backend.inject({ verb: 'deadLetters', kind: 'hold-reply' })
    const answers = Promise.all(times(10, () => ask(`/queues/q/${path}`)))
    await read.reached
    read.release()
    expect(new Set((await answers).map((answer) => JSON.stringify(answer))).size).toBe(1)
    expect(callsOf('deadLetters')).toBe(1)
  })

  it('get their answer although the first has gone', async () => {
    const { backend, queue, ask, send } = setUp()
    await bury(queue, ['a'])
    const read = backend.inject({ verb: 'deadLetters', kind: 'hold-reply' })
    const first = new AbortController()
    const gone = send('/queues/q/dead-groups', undefined, first.signal)
    await read.reached
    const second = ask('/queues/q/dead-groups')
    await ask('/queues/q/stats')
    first.abort()
    await gone
    read.release()
    expect(await second).toMatchObject({ total: 1 })
  })

  it('do not get the answer of one that began before a change', async () => {
    const { backend, queue, ask } = setUp()
    await bury(queue, ['a'])
    const read = backend.inject({ verb: 'deadLetters', kind: 'hold-reply' })
    const before = ask('/queues/q/dead-groups')
    await read.reached
    await ask('/queues/q/purge-dead', { all: true })
    read.release()
    expect([(await before).total, (await ask('/queues/q/dead-groups')).total]).toEqual([1, 0])
  })

  it('keep a costly answer, and mark it as stale once its own counts have changed', () =>
    onFakeClock(async () => {
      const { backend, queue, ask, callsOf } = setUp()
      await bury(queue, ['a'])
      const read = backend.inject({ verb: 'deadLetters', kind: 'hold-reply' })
      const first = ask('/queues/q/dead-groups')
      await read.reached.then(() => pass(1_000))
      read.release()
      await first.then(() => pass(3_000))
      await queue.enqueue('b')
      expect(await ask('/queues/q/dead-groups')).not.toHaveProperty('staleFrom')
      await killAll(queue)
      expect(await ask('/queues/q/dead-groups')).toMatchObject({ total: 1, staleFrom: expect.any(Number) })
      expect(callsOf('deadLetters')).toBe(1)
      await pass(10_000)
      expect(await ask('/queues/q/dead-groups')).toEqual({
        groups: expect.anything(),
        diedUntil: expect.any(Number),
        searched: 2,
        total: 2,
      })
    }))

  it('do not get the failure of an earlier one', async () => {
    const { backend, queue, ask, call } = setUp()
    await bury(queue, ['a'])
    backend.inject({ verb: 'deadLetters', kind: 'fail-request', error: new Error('broken') })
    expect((await call('/queues/q/dead-groups')).status).toBe(500)
    expect(await ask('/queues/q/dead-groups')).toMatchObject({ total: 1 })
  })
})

it('refuses a seventeenth scan at once, and takes it later', async () => {
  const { backend, queue, ask, call } = setUp()
  await queue.enqueue('a')
  const reads = backend.inject({ verb: 'list', kind: 'hold-reply', times: 16 })
  const searches = times(17, (at) => call(`/queues/q/search?state=ready&text=${at}`))
  expect(await Promise.race(searches)).toMatchObject(refusal(429, 'BUSY'))
  reads.remove()
  reads.release()
  await Promise.all(searches)
  expect(await ask('/queues/q/search?text=a')).toMatchObject({ searched: 1 })
})

it.each(['count-dead', 'requeue-dead', 'purge-dead'])('counts a step of %s among the scans', async (action) => {
  const { backend, queue, call } = setUp()
  await bury(queue, ['a'])
  const reads = backend.inject({ verb: 'deadLetters', kind: 'hold-reply', times: 16 })
  const steps = times(17, () => call(`/queues/q/${action}`, { text: 'b' }))
  expect(await Promise.race(steps)).toMatchObject(refusal(429, 'BUSY'))
  reads.release()
  await Promise.all(steps)
  expect((await call(`/queues/q/${action}`, { text: 'b' })).status).toBe(200)
})

it('cancels a run while sixteen scans are running', async () => {
  const { backend, queue, call } = setUp()
  await queue.enqueue('a')
  await new Workflow('order', { backend }).start(1, { id: 'r' })
  const reads = backend.inject({ verb: 'list', kind: 'hold-reply', times: 16 })
  const searches = times(17, (at) => call(`/queues/q/search?state=ready&text=${at}`))
  await Promise.race(searches)
  const cancelled = await call('/workflows/order/cancel-run', { id: 'r' })
  reads.release()
  await Promise.all(searches)
  expect(cancelled.status).toBe(200)
})

it('keeps a diagnosis for a second only, although it has watched for two', () =>
  onFakeClock(async () => {
    const { backend, queue, ask } = setUp()
    await queue.pause()
    await ask('/queues/q/stats')
    const read = backend.inject({ verb: 'stats', kind: 'hold-reply' })
    const first = ask('/queues/q/diagnose')
    await read.reached
    await pass(2_000)
    read.release()
    expect((await first).findings).toMatchObject([{ code: 'paused' }])
    await queue.resume()
    await pass(999)
    expect((await ask('/queues/q/diagnose')).findings).toMatchObject([{ code: 'paused' }])
    await pass(1)
    expect((await ask('/queues/q/diagnose')).findings).toEqual([])
  }))

it.each([['dead-groups'], ['search?text=b'], ['purge-dead', { all: true }]])(
  'reads no further page after an abort: %s',
  async (path, body = undefined) => {
    const { backend, queue, send, callsOf } = setUp()
    await bury(
      queue,
      times(300, () => 'a'),
    )
    const read = backend.inject({ verb: 'deadLetters', kind: 'hold-reply' })
    const request = new AbortController()
    const answer = send(`/queues/q/${path}`, body, request.signal)
    await read.reached
    request.abort()
    await tick()
    read.release()
    await answer
    for (let ticks = 0; ticks < 10; ticks += 1) await tick()
    expect(callsOf('deadLetters')).toBe(1)
    await expectStats(queue, { dead: 300 })
  },
)
