/** Under `fetch`, a message has left when the reader of the body has taken its last chunk. */
import { Queue } from 'millrace'
import type { DashboardOptions } from 'millrace/http'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { refusal } from '../../support/http/client.ts'
import { opened } from '../../support/http/mounted/mounts.ts'
import { tick, until } from '../../support/wait.ts'

const LARGE = 'x'.repeat(200_000)

async function withMessages(payloads: readonly string[], options: Partial<DashboardOptions> = {}) {
  const backend = faultyBackend(memoryBackend())
  const queue = new Queue('orders', { backend })
  await queue.enqueueAll(payloads.map((payload, index) => ({ payload, id: `m${index}` })))
  const untilClaimed = (count: number) =>
    until(`${count} are claimed`, async () => (await queue.stats()).claimed === count)
  return { ...opened({ ...options, backend }), backend, queue, untilClaimed }
}

describe.each([
  ['receive', {}],
  ['stream?autoAck=true', undefined],
])('%s releases its message, and counts no attempt,', (action, body) => {
  const path = `/queues/orders/${action}`

  it.each([
    ['the request aborts', 0],
    ['the request aborts', 1],
    ['the body is cancelled', 0],
    ['the body is cancelled', 1],
    ['the dashboard closes', 1],
  ])('when %s after %i of its chunks', async (cut, chunks) => {
    const { ops, send, queue, untilClaimed } = await withMessages([chunks === 0 ? 'a' : LARGE])
    const leaving = new AbortController()
    const reader = (await send(path, body, { signal: leaving.signal })).body?.getReader()
    await untilClaimed(1)
    await tick()
    if (chunks > 0) await reader?.read()
    if (cut === 'the request aborts') leaving.abort()
    else await (cut === 'the body is cancelled' ? reader?.cancel() : ops.close())
    await untilClaimed(0)
    expect(await queue.explain('m0')).toMatchObject({ state: 'ready', attempt: 1 })
    if (cut !== 'the body is cancelled') await expect(reader?.read()).rejects.toThrow('aborted this response')
  })

  it('when the request aborts while the store grants the claim', async () => {
    const { ops, send, queue, backend } = await withMessages(['a'])
    const claim = backend.inject({ verb: 'claim', kind: 'hold-reply' })
    const leaving = new AbortController()
    const response = send(path, body, { signal: leaving.signal })
    await claim.reached
    leaving.abort()
    claim.release()
    await response
    await ops.close()
    expect(await queue.explain('m0')).toMatchObject({ state: 'ready', attempt: 1 })
  })

  it('when the response stays unread for bodyTimeoutMs', async () => {
    const { send, queue, backend, untilClaimed } = await withMessages(['a'], { bodyTimeoutMs: 20 })
    const release = backend.inject({ verb: 'settle', kind: 'hold-reply' })
    await send(path, body)
    await release.reached
    release.release()
    await untilClaimed(0)
    expect(await queue.explain('m0')).toMatchObject({ state: 'ready', attempt: 1 })
  })
})

it('a stream claims one message more than its reader has taken', async () => {
  const { send, queue, untilClaimed } = await withMessages(['a', 'b', 'c', 'd'])
  const reader = (await send('/queues/orders/stream?credit=100')).body?.getReader()
  await untilClaimed(1)
  await reader?.read()
  await untilClaimed(2)
  await tick()
  expect(await queue.stats()).toMatchObject({ claimed: 2 })
  await reader?.cancel()
  await untilClaimed(1)
})

it('an unread response keeps its room in maxBufferedBytes', async () => {
  const { send, call } = await withMessages([LARGE, LARGE], { maxBufferedBytes: 300_000 })
  const first = await send('/queues/orders/receive', {})
  expect(await call('/queues/orders/receive', { timeoutMs: 0 })).toMatchObject(refusal(429, 'BUSY'))
  expect(await first.json()).toMatchObject({ id: 'm0', payload: LARGE })
  expect(await call('/queues/orders/receive', {})).toMatchObject({ body: { id: 'm1', attempt: 1 } })
  expect(await call('/queues/orders/receive', { timeoutMs: 0 })).toEqual({ status: 204, body: '' })
})

it('a long listing goes out in pieces, and HEAD waits for no reader', async () => {
  const { call } = await withMessages([LARGE, LARGE, LARGE])
  expect((await call('/queues/orders/peek')).body.messages).toHaveLength(3)
  expect(await call('/queues/orders/peek', undefined, { method: 'HEAD' })).toEqual({ status: 200, body: '' })
})

it.each([
  ['never ends', { pull: (body: ReadableStreamDefaultController) => body.enqueue(new Uint8Array(100)) }, 413, 'LIMIT'],
  ['falls silent', {}, 408, 'TIMEOUT'],
  [
    'breaks',
    { pull: (body: ReadableStreamDefaultController) => body.error(new Error('reset')) },
    400,
    'INVALID_OPTION',
  ],
])('a body that %s is refused', async (_, source, status, code) => {
  const { call } = opened({ maxBodyBytes: 1_000, ...(code === 'TIMEOUT' && { bodyTimeoutMs: 50 }) })
  const init = { method: 'POST', body: new ReadableStream(source), duplex: 'half' } as const
  expect(await call('/queues/orders/push', undefined, init)).toMatchObject(refusal(status, code))
})
