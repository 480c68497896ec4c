import { consume, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { describe, expect, it, vi } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

const DOWN = { faults: [{ verb: 'claim', kind: 'fail-request', times: 1_000 }] } as const
const fail = () => Promise.reject(new Error('out of paper'))

function processWarnings(): string[] {
  const codes: string[] = []
  vi.spyOn(process, 'emitWarning').mockImplementation((warning, options) => {
    codes.push(options?.code ?? warning.code)
  })
  return codes
}

describe('listening to the events silences no warning', () => {
  it('of an outage', () =>
    marbles(async ({ testQueue }) => {
      const codes = processWarnings()
      const source = testQueue('', undefined, DOWN).source()
      source.events.subscribe(() => {})
      source.subscribe()
      await frames(10)
      expect(codes).toEqual(['MILLRACE_UNREACHABLE'])
      await source.stop()
    }))

  it('of a failure, or of a changed setting', async () => {
    const codes = processWarnings()
    const backend = memoryBackend()
    await new Queue('q', { backend, maxDeliveries: 2 }).enqueue('a')
    const source = new Queue('q', { backend, maxDeliveries: 1 }).source({ until: 'empty' })
    source.events.subscribe(() => {})
    await consume(source, fail)
    expect(codes).toEqual(['MILLRACE_SETTING_CHANGED', 'MILLRACE_DEAD_LETTER'])
  })
})

it('a receive without a timeout warns of an outage, because its caller gets no error', () =>
  marbles(async ({ testQueue }) => {
    const codes = processWarnings()
    const stop = new AbortController()
    const receiving = testQueue('', undefined, DOWN).receive({ signal: stop.signal })
    await frames(10)
    expect(codes).toEqual(['MILLRACE_UNREACHABLE'])
    stop.abort()
    await expect(receiving).rejects.toMatchObject({ name: 'AbortError' })
  }))

describe('onWarning', () => {
  async function warningsOf(options = {}, onWarning = vi.fn()) {
    const queue = new Queue('orders', { backend: memoryBackend(), onWarning })
    await queue.enqueue('a', { id: 'order-1' })
    await consume(queue.source({ until: 'empty' }), fail, options)
    return onWarning.mock.calls.flat()
  }

  it('takes the warnings in place of the process', async () => {
    const codes = processWarnings()
    const [warning] = await warningsOf()
    expect(warning).toBeInstanceOf(Error)
    expect(warning).toMatchObject({
      ...{
        name: 'MillraceWarning',
        code: 'MILLRACE_FAILED',
        queue: 'orders',
        event: { type: 'failed', id: 'order-1' },
      },
      message: expect.stringMatching(/"orders".*"order-1".*out of paper/),
    })
    expect(codes).toEqual([])
  })

  it('gets no failure that onFailure takes', async () => {
    expect(await warningsOf({ onFailure: () => {} })).toEqual([])
  })

  it('may throw, and the process warns of that', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    await warningsOf({}, vi.fn(fail))
    expect(warn.mock.calls).toEqual([[new Error('out of paper')]])
  })

  it('of a topic takes the warnings of its groups', async () => {
    const onWarning = vi.fn()
    const news = new Topic('news', { backend: memoryBackend(), onWarning })
    await news.group('mail')
    await news.publish('a')
    await consume(news.source({ group: 'mail', until: 'empty' }), fail)
    expect(onWarning.mock.calls).toMatchObject([[{ code: 'MILLRACE_FAILED', queue: '@topic/news/mail' }]])
  })

  it('must be a function', () => {
    expect(() => new Queue('q', { backend: memoryBackend(), onWarning: console })).toThrow('QueueOptions.onWarning')
  })
})
