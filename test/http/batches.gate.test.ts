import { type QueueOptions, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { describe, expect, it, onTestFinished } from 'vitest'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { refusal, served, socketPair, tokensOf, untilNoConsumer, untilWaiting } from '../support/http/client.ts'
import { opened } from '../support/http/mounted/mounts.ts'
import { expectStats, filled, memoryQueue } from '../support/queues.ts'
import { until } from '../support/wait.ts'

const LEASE_LOST = { code: 'ERR_MILLRACE_LEASE_LOST' }
const idsOf = (messages: readonly { id?: unknown }[]) => messages.map(({ id }) => id)

describe('batch/push', () => {
  it('stores 100 messages with one store call, in order and digit for digit', async () => {
    const { queue, backend } = memoryQueue()
    const { call, text } = await served(queue)
    const ids = Array.from({ length: 99 }, (_, index) => `m${index}`)
    const messages = [...ids, 'm0'].map((id) => `{"id": "${id}", "key": null, "payload": [1234567890123456789, "]}"]}`)
    expect((await call('batch/push', `{"messages": [${messages}]}`)).body).toEqual({
      results: [...ids.map((id) => ({ id, status: 'enqueued' })), { id: 'm0', status: 'duplicate' }],
    })
    expect(backend.calls.filter((verb) => verb === 'enqueue')).toHaveLength(1)
    const answer = await text('batch/receive', { limit: 100 })
    expect(idsOf(JSON.parse(answer).messages)).toEqual(ids)
    expect(answer).toContain('"payload":[1234567890123456789,"]}"]')
  })

  const validate = async (value: unknown) => (value === 'bad' ? { issues: [{ message: 'too bad' }] } : { value })
  const strict: Partial<QueueOptions<unknown>> = {
    schema: { '~standard': { version: 1, vendor: 'test', validate } },
    limits: { maxPayloadBytes: 10 },
  }

  it.each([
    ['{"payload": 1, "priority": -1}', 400, 'messages[1].priority must be'],
    ['{"payload": 1, "delay": 5}', 400, 'there is no option messages[1].delay'],
    ['{"payload": 1, "id": "@request/1"}', 400, 'messages[1].id'],
    ['{"id": "a"}', 400, 'messages[1] needs either payload or payloadBase64'],
    ['{"payload": 1, "payload": 2}', 400, 'messages[1] has'],
    ['{"payload": {"a": 1, "a": 2}}', 400, 'messages[1].payload has the name'],
    ['{"payloadBase64": "ew=="}', 400, 'messages[1].payloadBase64 is not JSON in UTF-8'],
    ['[]', 400, 'messages[1] must be a JSON object'],
    ['{"payload": "bad"}', 422, 'messages[1].payload does not fit the schema'],
    ['{"payload": "a long text"}', 413, 'messages[1].payload: maxPayloadBytes is 10'],
  ])('names the index and the field of %s, and stores nothing', async (second, status, message) => {
    const { queue, backend } = memoryQueue(strict)
    const { call } = await served(queue)
    const push = () => call('batch/push', `{"messages": [{"payload": 1}, ${second}]}`)
    const expected = { status, body: { message: expect.stringContaining(message) } }
    expect(await push()).toMatchObject(expected)
    expect(await backend.queues()).toEqual([])
    await queue.enqueue(0)
    expect(await push()).toMatchObject(expected)
    await expectStats(queue, { enqueuedTotal: 1 })
  })

  it('refuses a whole batch that has another shape, is too large, or does not fit the queue', async () => {
    const { queue } = memoryQueue({ limits: { maxLength: 2 } })
    const { call } = await served(queue, { maxBodyBytes: 2_000 })
    const push = (count: number, payload = '') => call('batch/push', { messages: Array(count).fill({ payload }) })
    for (const body of ['', [], { payload: 1 }, { messages: {} }, { messages: [], key: 'k' }])
      expect(await call('batch/push', body)).toMatchObject(refusal(400, 'INVALID_OPTION'))
    expect(await push(101)).toMatchObject(refusal(413, 'LIMIT'))
    expect(await push(2, 'x'.repeat(1_000))).toMatchObject(refusal(413, 'LIMIT'))
    expect(await push(3)).toMatchObject(refusal(413, 'LIMIT'))
    expect(await push(0)).toEqual({ status: 200, body: { results: [] } })
    await expectStats(queue, { enqueuedTotal: 0 })
    await push(1)
    expect(await push(2)).toMatchObject(refusal(429, 'QUEUE_FULL'))
  })

  it('publishes to each group of a topic', async () => {
    const topic = new Topic('news', { backend: memoryBackend() })
    onTestFinished(async () => void (await topic.close()))
    const [mail, audit] = [await topic.group('mail'), await topic.group('audit')]
    const { call } = await served(topic)
    await call('batch/push', { messages: [{ payload: 1 }, { payload: 2 }] })
    const { body } = await call('batch/receive?group=mail', { limit: 5 })
    await call('batch/ack?group=mail', tokensOf(body.messages))
    await expectStats(mail, { ackedTotal: 2 })
    await expectStats(audit, { ready: 2 })
  })

  it('confirms a stored batch while another response fills maxBufferedBytes', async () => {
    const { call, send } = opened({ maxBufferedBytes: 1 })
    await call('/queues/q/push', { payload: 'x'.repeat(20_000) })
    await send('/queues/q/receive', {})
    const messages = Array.from({ length: 100 }, (_, index) => ({ id: `${index}`.padEnd(138, 'x'), payload: 1 }))
    expect((await call('/queues/q/batch/push', { messages })).body.results).toHaveLength(100)
  })
})

describe('batch/receive', () => {
  it('waits only for the first message, and claims no more than its limit', async () => {
    const { queue } = memoryQueue()
    const { call, receiveBatch } = await served(queue)
    for (const body of [{}, { limit: 0 }, { limit: 101 }])
      expect(await call('batch/receive', body)).toMatchObject(refusal(400, 'INVALID_OPTION'))
    expect(await call('batch/receive', { limit: 3, timeoutMs: 0 })).toEqual({ status: 200, body: { messages: [] } })
    const received = receiveBatch(3)
    await untilWaiting(queue)
    await queue.enqueueAll([...'abcde'].map((id) => ({ id, payload: id })))
    expect(idsOf(await received)).toEqual([...'abc'])
    await expectStats(queue, { claimed: 3 })
    expect(idsOf(await receiveBatch(3))).toEqual([...'de'])
    await untilNoConsumer(queue)
  })

  it('keeps its answer within maxBodyBytes, and sends a larger message alone', async () => {
    const { queue, backend } = await filled(...[1, 500, 500, 2_000, 1].map((length) => 'ä'.repeat(length)))
    const { receiveBatch } = await served(queue, { maxBodyBytes: 2_000 })
    for (const ids of [['m0', 'm1'], ['m2'], ['m3'], ['m4']])
      expect(await receiveBatch(5)).toMatchObject(ids.map((id) => ({ id, attempt: 1, deliveryCount: 1 })))
    // Only the first request has claimed more than it could send.
    expect(backend.calls.filter((verb) => verb === 'settle')).toHaveLength(1)
  })

  it.each([
    ['the client hangs up', 'hold-request'],
    ['the client hangs up', 'hold-reply'],
    ['the server closes', 'hold-request'],
    ['the server closes', 'hold-reply'],
  ] as const)('consumes nothing if %s during the second claim (%s)', async (cut, kind) => {
    const { queue, backend } = await filled('a', 'b', 'c')
    const { server } = await served(queue)
    const { client, accepted } = await socketPair(server.url)
    const claim = backend.inject({ verb: 'claim', kind, nth: 2 })
    client.write(
      `POST /queues/${queue.name}/batch/receive HTTP/1.1\r\nHost: x\r\nContent-Length: 11\r\n\r\n{"limit":5}`,
    )
    await claim.reached
    if (cut === 'the client hangs up') {
      client.destroy()
      await until('the server has seen the end', () => accepted.closed)
    }
    const ended =
      cut === 'the server closes'
        ? server.close()
        : until('no claim is left', async () => (await queue.stats()).claimed === 0)
    claim.release()
    await ended
    await expectStats(queue, { ready: 3, claimed: 0 })
    for (const id of ['m0', 'm1', 'm2'])
      expect(await queue.tryReceive()).toMatchObject({ id, attempt: 1, deliveryCount: 1 })
  })

  it('consumes nothing if the client hangs up in the middle of the answer', async () => {
    const { call, send } = opened()
    await call('/queues/q/batch/push', { messages: [...'abc'].map((id) => ({ id, payload: id.repeat(40_000) })) })
    const reader = (await send('/queues/q/batch/receive', { limit: 5 })).body?.getReader()
    await reader?.read()
    expect((await call('/queues/q/stats')).body).toMatchObject({ claimed: 3 })
    await reader?.cancel()
    const { messages } = (await call('/queues/q/batch/receive', { limit: 5 })).body
    expect(messages).toMatchObject([...'abc'].map((id) => ({ id, attempt: 1, deliveryCount: 1 })))
  })
})

describe('batch/receive, as time passes,', () => {
  it('sends a message alone that has lost its lease twice', () =>
    onFakeClock(async () => {
      const { call } = opened()
      const push = (ids: string, priority: number) =>
        call('/queues/q/batch/push', { messages: [...ids].map((id) => ({ id, priority, payload: 1 })) })
      const receive = async () => idsOf((await call('/queues/q/batch/receive', { limit: 9 })).body.messages).join('')
      await push('xy', 1)
      for (const _ of ['first', 'second']) {
        expect(await receive()).toBe('xy')
        await pass(60_000)
      }
      await push('ab', 0)
      await push('cd', 2)
      for (const ids of ['ab', 'x', 'y', 'cd']) expect(await receive()).toBe(ids)
    }))

  it('sends its first message alone if the second claim takes a second', () =>
    onFakeClock(async () => {
      const { queue, backend } = await filled('a', 'b')
      const claim = backend.inject({ verb: 'claim', kind: 'hold-reply', nth: 2 })
      const received = opened({ backend }).call(`/queues/${queue.name}/batch/receive`, { limit: 2 })
      await claim.reached
      await pass(1_000)
      claim.release()
      expect(idsOf((await received).body.messages)).toEqual(['m0'])
      await expectStats(queue, { ready: 1, claimed: 1 })
    }))
})

describe('a batch of settlements', () => {
  it.each([
    ['ack', { result: 1 }, 'acked'],
    ['fail', { reason: 'broken' }, 'delayed'],
    ['release', { cursor: 1 }, 'ready'],
    ['extend', { leaseMs: 5_000 }, 'extended'],
  ])('gives each message its own result: %s', async (action, args, state) => {
    const { queue, backend } = await filled('a', 'b', 'c')
    const { call, receiveBatch } = await served(queue)
    const batch = tokensOf(await receiveBatch(3), args)
    await call('ack', { token: batch.messages[1]?.token })
    const results = [{ state }, LEASE_LOST, { state }]
    expect(await call(`batch/${action}`, batch)).toMatchObject({ status: 200, body: { results } })
    expect(backend.calls.filter((verb) => verb === 'settle')).toHaveLength(action === 'extend' ? 1 : 2)
  })

  it('settles nothing if one token is malformed, and makes no queue for stale tokens', async () => {
    const { queue } = await filled('a')
    const { call, receiveBatch } = await served(queue)
    const { messages } = tokensOf(await receiveBatch(1))
    expect(await call('batch/ack', { messages: [...messages, { token: 'x' }] })).toMatchObject({
      status: 400,
      body: { message: expect.stringContaining('messages[1].token must be') },
    })
    await expectStats(queue, { claimed: 1 })
    const other = memoryQueue()
    expect((await (await served(other.queue)).call('batch/ack', { messages })).body).toMatchObject({
      results: [LEASE_LOST],
    })
    expect(await other.backend.queues()).toEqual([])
  })
})

it('authorize gets the same access for a batch as for its single route', async () => {
  const { queue, backend } = memoryQueue()
  const seen: object[] = []
  const { call } = await served(queue, { authorize: ({ request: _, ...access }) => seen.push(access) < 0 })
  for (const action of ['push', 'receive', 'ack', 'fail', 'release', 'extend']) {
    for (const path of [action, `batch/${action}`])
      expect(await call(`${path}?group=g`, {})).toMatchObject(refusal(403, 'FORBIDDEN'))
    expect(seen.splice(0)).toEqual(Array(2).fill({ queue: queue.name, action, group: 'g' }))
  }
  expect(backend.calls).toEqual([])
})

it('an authorize that refuses the path of a single route refuses its batch', async () => {
  const { queue } = memoryQueue()
  const authorize = ({ request }) => !request.url.includes(`/queues/${encodeURIComponent(queue.name)}/push`)
  const [server, board] = [await served(queue, { authorize }), opened({ authorize })]
  const body = { messages: [{ payload: 1 }] }
  for (const path of ['batch/push', '%62atch/push/']) {
    expect(await server.call(path, body)).toMatchObject(refusal(403, 'FORBIDDEN'))
    expect(await board.call(`/queues/${encodeURIComponent(queue.name)}/${path}`, body)).toMatchObject(
      refusal(403, 'FORBIDDEN'),
    )
  }
  expect((await server.call('batch/receive', { limit: 1, timeoutMs: 0 })).body).toEqual({ messages: [] })
})

describe('authorizeBatch', () => {
  const pushes = (count: number) => ({ messages: Array(count).fill({ payload: 1 }) })

  it('keeps a quota of ten messages, however they are pushed', async () => {
    const { queue } = memoryQueue()
    let used = 0
    const spend = (count: number) => {
      used += count
      return used <= 10
    }
    const { call } = await served(queue, { authorize: () => spend(1), authorizeBatch: ({ count }) => spend(count - 1) })
    await call('push', { payload: 1 })
    await call('batch/push', pushes(8))
    expect(await call('batch/push', pushes(100))).toMatchObject(refusal(403, 'FORBIDDEN'))
    expect(await queue.stats()).toMatchObject({ ready: 9 })
  })

  it('gets the count of each batch route in a dashboard, and its refusal changes nothing', async () => {
    const seen: object[] = []
    const { call } = opened({ authorizeBatch: async (access) => seen.push(access) < 0 })
    for (const payload of [1, 2]) await call('/queues/q/push', { payload })
    const { body } = await call('/queues/q/receive', {})
    const claims = tokensOf([body, body])
    const bodies = {
      push: pushes(2),
      receive: { limit: 2 },
      ack: claims,
      fail: claims,
      release: claims,
      extend: claims,
    }
    for (const [action, body] of Object.entries(bodies)) {
      expect(await call(`/queues/q/batch/${action}`, body)).toMatchObject(refusal(403, 'FORBIDDEN'))
      expect(seen.splice(0)).toMatchObject([{ action, queue: 'q', count: 2 }])
    }
    expect((await call('/queues/q/stats')).body).toMatchObject({ ready: 1, claimed: 1 })
  })

  it('must be a function, and allows only by true', async () => {
    const { queue } = memoryQueue()
    await expect(served(queue, { authorizeBatch: 10 })).rejects.toThrow('serve.authorizeBatch must be a function')
    const { call } = await served(queue, { authorizeBatch: () => 10 })
    expect(await call('batch/push', pushes(1))).toMatchObject(refusal(403, 'FORBIDDEN'))
  })
})

it.each(['replace', 'again'])('a push that has one id twice with %s keeps the newer payload', async (ifExists) => {
  const { call, receiveBatch } = await served(memoryQueue().queue)
  const messages = ['older', 'newer'].map((payload) => ({ id: 'a', ifExists, payload }))
  const { results } = (await call('batch/push', { messages })).body
  expect(results).toMatchObject([{ status: 'enqueued' }, { status: 'replaced' }])
  expect(await receiveBatch(2)).toMatchObject([{ payload: 'newer' }])
})

it('hidePayloads refuses batch/receive', async () => {
  const { call } = opened({ hidePayloads: true })
  expect(await call('/queues/q/batch/receive', { limit: 1 })).toMatchObject(refusal(403, 'FORBIDDEN'))
})

it('a queue and a message may have the name batch', async () => {
  const { call } = opened()
  for (const base of ['/queues/batch', '/queues/batch%2Fbatch']) {
    await call(`${base}/push`, { id: 'batch', payload: 1 })
    expect(idsOf((await call(`${base}/batch/receive`, { limit: 5 })).body.messages)).toEqual(['batch'])
  }
})
