import { BackendError, ClosedError, pipe } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { faultyBackend } from 'millrace/testing'
import { Workflow } from 'millrace/workflow'
import { catchError, map, of, Subject, switchMap } from 'rxjs'
import { describe, expect, it, vi } from 'vitest'
import { crashes } from '../support/crashes.ts'
import { onFakeClock, pass } from '../support/fake-clock.ts'
import { memoryQueue, queueOn } from '../support/queues.ts'

async function videos() {
  const { queue: web, backend } = memoryQueue()
  await web.enqueue('talk.mov', { id: 'a' })
  return { backend, web, worker: queueOn(backend, {}, web.name) }
}

describe('a subscriber without an error callback', () => {
  const forms = {
    'a callback': (watcher, next) => watcher.subscribe(next),
    'an observer': (watcher, next, complete) => watcher.subscribe({ next, complete }),
    'a pipe': (watcher, next) => watcher.pipe(map((status) => status)).subscribe(next),
    'a switchMap': (watcher, next) => {
      const ids = new Subject()
      const subscription = pipe(
        ids,
        switchMap(() => watcher),
      ).subscribe(next)
      ids.next('a')
      return subscription
    },
  }

  describe.each(Object.keys(forms))('in %s', (form) => {
    it.each(['a close', 'an abort'])('ends quietly at %s, and does not complete', (end) =>
      onFakeClock(async () => {
        const [errors, stop, next, complete] = [crashes(), new AbortController(), vi.fn(), vi.fn()]
        const { web } = await videos()
        const runs = new Workflow('runs', { backend: memoryBackend() })
        await runs.start('', { id: 'a' })
        const subscriptions = [web, runs].map((owner) =>
          forms[form](owner.watch('a', { signal: stop.signal }), next, complete),
        )
        await pass(100)
        if (end === 'an abort') stop.abort()
        await Promise.all([web.close(), runs.close()])
        await pass(100)

        expect(errors).toEqual([])
        expect(next).toHaveBeenCalled()
        expect(complete).not.toHaveBeenCalled()
        expect(subscriptions.map(({ closed }) => closed)).toEqual([true, true])
      }),
    )
  })

  it('still lets catchError see the close', () =>
    onFakeClock(async () => {
      const { web } = await videos()
      const next = vi.fn()
      web
        .watch('a')
        .pipe(catchError((error) => of(error)))
        .subscribe(next)
      await pass(100)
      await web.close()
      await pass(100)
      expect(next).toHaveBeenLastCalledWith(expect.any(ClosedError))
    }))

  it("still reports an error of the store, and a ClosedError of the program's own call", () =>
    onFakeClock(async () => {
      const errors = crashes()
      const { backend, web, worker } = await videos()
      await worker.close()
      web
        .watch('a')
        .pipe(switchMap(() => worker.enqueue('b')))
        .subscribe()
      await pass(100)
      backend.inject({ verb: 'inspect', kind: 'fail-request', error: new BackendError('no permission') })
      web.watch('a').subscribe()
      await pass(100)
      expect(errors).toEqual([expect.any(ClosedError), expect.any(BackendError)])
    }))
})

it('a progress never runs backwards after an outage of the worker', () =>
  onFakeClock(async () => {
    const store = memoryBackend()
    const backend = faultyBackend(store)
    const web = queueOn(faultyBackend(store), {}, 'videos')
    await web.enqueue('talk.mov', { id: 'a' })
    const delivery = await queueOn(backend, { onWarning() {} }, 'videos').receive()
    const stored: number[] = []
    let outage: ReturnType<typeof backend.inject> | undefined
    for (let step = 1; step <= 200; step += 1) {
      if (step === 20) outage = backend.inject({ verb: 'renew', kind: 'fail-request', times: Number.POSITIVE_INFINITY })
      if (step === 100) outage.remove()
      delivery.progress(step)
      await pass(100)
      stored.push((await web.get('a')).progress ?? 0)
    }
    await delivery.ack()

    expect(stored).toEqual(stored.toSorted((a, b) => a - b))
    expect(stored.at(-1)).toBeGreaterThan(190)
  }))
