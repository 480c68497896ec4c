import { BackendError, deadLetter, mergeMap, pipe, Queue, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { frames } from '../../support/marbles/handlers.ts'

it('a dead-letter queue on another backend gets a message once, and the outcome is dead', () =>
  marbles(async ({ testQueue }) => {
    const entry = { payload: 'order', key: 'k', priority: 3, headers: { trace: '1' } }
    const [queue, refused] = [testQueue('a', { a: entry }), testQueue('')]
    const fail = () => Promise.reject(new RangeError('no stock'))
    await frames(1)

    // The other queue stores the message, but this one refuses the ack. So the message fails and moves again.
    queue.backend.inject({ verb: 'settle', kind: 'fail-request', error: new BackendError('read-only') })
    const policy = deadLetter({ to: refused, when: () => true })
    await run(pipe(queue.source({ until: 'idle' }), policy, mergeMap(fail, 1)))

    expect(refused.inspect().stats).toMatchObject({ ready: 1, enqueuedTotal: 1 })
    const moved = await refused.tryReceive()
    await moved?.ack()
    expect(moved).toMatchObject({
      ...entry,
      headers: {
        trace: '1',
        'millrace-reason': 'RangeError: no stock',
        'millrace-attempts': '1',
        'millrace-queue': queue.name,
        'millrace-id': 'a',
      },
    })
    expect(queue.inspect().stats).toMatchObject({ ready: 0, delayed: 0, claimed: 0 })
    const outcome = await queue.outcome('a')
    expect(outcome).toEqual({ state: 'dead', reason: 'RangeError: no stock' })
  }))

it.each(['another test queue', 'a queue of the same backend'])(
  'a message that moves to %s is dead, and not acked',
  (target) =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('-a|')
      const to =
        target === 'another test queue' ? testQueue('') : new Queue<string>('refused', { backend: queue.backend })
      const fail = () => Promise.reject(new RangeError('no stock'))

      expectObservable(pipe(queue.source(), deadLetter({ to, when: () => true }), mergeMap(fail, 1))).toBe('--|')
      expectObservable(queue.dead).toBe('-a')
      expectObservable(queue.acks).toBe('')
    }),
)
