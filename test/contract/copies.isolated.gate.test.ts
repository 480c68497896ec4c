import * as one from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend, marbles } from 'millrace/testing'
import { lastValueFrom, mergeMap, Observable } from 'rxjs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { onFakeClock } from '../support/fake-clock.ts'
import { frames } from '../support/marbles/handlers.ts'

// A library, a bundler or a hot reload loads every module once more.
vi.resetModules()
const other = await import('millrace')
const otherMemory = await import('millrace/memory')
const otherHttp = await import('millrace/http')

async function filled() {
  const backend = memoryBackend()
  const queue = new one.Queue<string>('in', { backend })
  onTestFinished(async () => {
    await queue.close({ graceMs: 0 })
    await backend.close()
  })
  await queue.enqueue('a', { id: 'a' })
  return { backend, queue, source: queue.source({ until: 'empty' }) }
}

function failWith(error: unknown): () => never {
  return () => {
    throw error
  }
}

describe('two copies of Millrace in one process', () => {
  it('recognise each error of the other as its own class, and as no other', () => {
    const classesOf = (copy: object) =>
      Object.values(copy).filter((value) => value?.prototype instanceof Error && value.name !== 'MillraceError')
    const ours = classesOf(one)
    expect(ours).toContain(one.RetryAfter)
    for (const Class of classesOf(other)) {
      const error = /^(RequestFailed|NotEmpty)Error$/.test(Class.name) ? new Class('no') : new Class(1, 'taken', [])
      expect(ours).not.toContain(Class)
      expect(error).toBeInstanceOf(one.MillraceError)
      expect(ours.filter((each) => error instanceof each).map(({ name }) => name)).toEqual([Class.name])
    }
  })

  it('take neither a plain object nor a base class for more than it is', () => {
    class Throttled extends one.RetryAfter {}
    expect(new Throttled(1)).toBeInstanceOf(other.RetryAfter)
    expect(new other.RetryAfter(1)).not.toBeInstanceOf(Throttled)
    expect({ code: 'ERR_MILLRACE_RETRY_AFTER', ms: 1 }).not.toBeInstanceOf(one.MillraceError)
    expect(Object.assign(new Error('no'), { code: 'ENOENT' })).not.toBeInstanceOf(one.MillraceError)
  })

  it("count no attempt for the other's RetryAfter", () =>
    onFakeClock(async () => {
      const { queue } = await filled()
      await (await queue.receive())?.fail(new other.RetryAfter(0))
      expect(await queue.tryReceive()).toMatchObject({ id: 'a', attempt: 1 })
    }))

  it("wait for the other's backend while it is down", () =>
    marbles(async ({ scheduler }) => {
      const backend = faultyBackend(otherMemory.memoryBackend({ scheduler }))
      backend.inject({ verb: 'enqueue', kind: 'fail-request', error: new other.BackendUnavailableError('down') })
      expect(await new one.Queue('q', { backend }).enqueue('a')).toMatchObject({ status: 'enqueued' })
    }))

  it("let a handler use the other's queue while their backend closes", () =>
    marbles(async ({ scheduler }) => {
      const backend = memoryBackend({ scheduler })
      const [jobs, out] = [new one.Queue('jobs', { backend }), new other.Queue('out', { backend })]
      await jobs.enqueue('a')
      let status: unknown
      const handler = async () => {
        await frames(10)
        status = (await out.enqueue('b')).status
      }
      const ended = one.consume(jobs.source(), handler).catch(() => {})
      await frames(1)
      await Promise.all([backend.close(), ended])
      expect(status).toBe('enqueued')
    }))

  it.each(['forward', 'fan out', 'move'])("%s to the other's queue", async (way) => {
    const { backend, queue, source } = await filled()
    const to = new other.Queue<string>('out', { backend })
    const moving = one.deadLetter({ to, when: () => true })
    if (way === 'move') await one.consume(one.pipe(source, moving), failWith(new Error('no')), { onFailure() {} })
    else if (way === 'forward') await one.toQueue(source, to)
    else await one.toQueue(source, [to])
    expect(await to.tryTake()).toBe('a')
    expect(await queue.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0, dead: 0 })
  })

  it("refuse the other's flow at once, and claim nothing", () =>
    onFakeClock(async () => {
      const { queue, source } = await filled()
      expect(() => other.pipe(source, other.retryLater())).toThrow('another copy of Millrace')
      expect(() => one.pipe(source, other.mergeMap(String, 1))).toThrow('another copy of Millrace')
      await expect(other.consume(source, () => {})).rejects.toThrow('another copy of Millrace')
      expect(await queue.tryReceive()).toMatchObject({ deliveryCount: 1 })
    }))

  it("refuse the other's deliveries behind an operator of RxJS", async () => {
    const { queue, source } = await filled()
    const handler = vi.fn()
    const hidden = new Observable<one.Delivery<string>>((subscriber) => source.subscribe(subscriber))
    await expect(other.consume(hidden, handler)).rejects.toThrow('another copy of Millrace')
    const handled = queue.source().pipe(mergeMap(other.handle(handler)))
    await expect(lastValueFrom(handled)).rejects.toThrow('another copy of Millrace')
    expect(handler).not.toHaveBeenCalled()
    expect(await queue.receive()).toMatchObject({ attempt: 1 })
  })

  it("refuse to serve the other's queue over HTTP", async () => {
    const { queue } = await filled()
    await expect(otherHttp.serve({ queues: [queue], authorize: () => true, port: 0 })).rejects.toThrow(
      'another copy of Millrace',
    )
  })
})
