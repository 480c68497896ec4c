import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { frames } from '../support/marbles/handlers.ts'

it.each(['receive', 'take', 'outcome', 'request'])('%s has no timer left when its abort returns', (method) =>
  marbles(async ({ testQueue, scheduler }) => {
    const queue = testQueue('')
    const stop = new AbortController()
    const options = { signal: stop.signal, timeoutMs: 77_777 }
    if (method === 'outcome') await queue.enqueue('a', { id: 'a' })
    const waiting = ['receive', 'take'].includes(method) ? queue[method](options) : queue[method]('a', options)
    await frames(10)
    const timeouts = () => scheduler.actions.filter(({ delay }) => delay >= 77_777)
    // The store has a timer of its own, which ends the message of a request.
    const ofStore = method === 'request' ? 1 : 0
    expect(timeouts()).toHaveLength(ofStore + 1)
    stop.abort()
    expect(timeouts()).toHaveLength(ofStore)
    await expect(waiting).rejects.toMatchObject({ name: 'AbortError' })
  }),
)
