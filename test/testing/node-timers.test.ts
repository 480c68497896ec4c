// biome-ignore-all lint/plugin: these timers are virtual, which is what the file tests
import { setTimeout as setTimer } from 'node:timers'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { abortable, delay, forever } from 'abort-controller-x'
import { mergeMap, pipe } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'

describe.each<[string, (signal: AbortSignal, ms: number) => Promise<unknown>]>([
  ["abort-controller-x's delay", delay],
  ['node:timers/promises', (signal, ms) => sleep(ms, undefined, { signal })],
  ['node:timers', (signal, ms) => abortable(signal, new Promise((resolve) => setTimer(resolve, ms)))],
  ['a promisified setTimeout', (signal, ms) => promisify(setTimeout)(ms, undefined, { signal })],
  [
    'AbortSignal.timeout',
    (signal, ms) =>
      abortable(
        signal,
        forever(AbortSignal.timeout(ms)).catch(() => {}),
      ),
  ],
])('a handler that sleeps with %s', (_, wait) => {
  const play = (shipped: string, released: string) =>
    marbles(({ testQueue, expectObservable }) => {
      const queue = testQueue('-a-b')
      const ship = ({ payload, signal }) => wait(signal, 3).then(() => payload)
      expectObservable(pipe(queue.source(), mergeMap(ship, 1)), '^-----!').toBe(shipped)
      expectObservable(queue.released).toBe(released)
    })

  it('passes with the right diagram', () => play('----a', '------b'))

  it('fails with the diagram of a handler that never wakes', async () => {
    await expect(play('', '------a')).rejects.toMatchObject({ name: 'AssertionError' })
  })
})

it("an aborted sleep rejects with Node's own error, and a cleared timer never fires", () =>
  marbles(async ({ scheduler }) => {
    clearTimeout(setTimeout(() => expect.unreachable(), 2))
    const error = await sleep(10, undefined, { signal: AbortSignal.timeout(4) }).catch((error) => error)
    expect(error).toMatchObject({ name: 'AbortError', code: 'ABORT_ERR', cause: { name: 'TimeoutError' } })
    expect(scheduler.now()).toBe(4)
  }))

it('a real timer can be cleared in a marble test, and all timers are real again after a failed one', async () => {
  const timers = () => [setTimeout, clearTimeout, setTimer, sleep, AbortSignal.timeout]
  const before = timers()
  const real = setTimeout(() => expect.unreachable(), 3_600_000)
  const count = () => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length
  const failing = marbles(() => {
    const counted = count()
    clearTimeout(real)
    throw new Error(`cleared ${counted - count()}`)
  })
  await expect(failing).rejects.toThrow('cleared 1')
  expect(timers()).toEqual(before)
})
