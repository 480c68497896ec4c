/** The page's loop over dead letters, in virtual time. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { DeadSelection } from '../../src/http/dashboard/answers.ts'
import { changeLetters, countLetters } from '../../src/page/state/bulk.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Each step takes up to 300 letters. Letter n has died at the instant n. */
function bulkOver(letters: number) {
  const stop = new AbortController()
  const totals: number[] = []
  const send = async ({ after = '0', limit = 300 }: DeadSelection) => {
    const end = Math.min(letters, Number(after) + limit)
    return { count: end - Number(after), lastDeadAt: end, after: String(end), isDone: end === letters }
  }
  const onProgress = (total: number) => void totals.push(total)
  return { stop, totals, bulk: { selection: { all: true } as const, send, signal: stop.signal, onProgress } }
}

it('counts over all steps, and leaves out the letters that die later', async () => {
  const { bulk, totals } = bulkOver(700)
  expect(await countLetters(bulk)).toEqual({ total: 700, selection: { all: true, diedUntil: 700 } })
  expect(totals).toEqual([300, 600, 700])
})

it('changes no more letters than the user has confirmed', async () => {
  const { bulk, totals } = bulkOver(700)
  expect(await changeLetters(bulk, 250)).toBe(true)
  expect(totals).toEqual([200, 250])
})

it('keeps a rate, and stops without another step', async () => {
  const { bulk, totals, stop } = bulkOver(700)
  const end = changeLetters(bulk, 700, 20)
  await vi.advanceTimersByTimeAsync(999)
  stop.abort()
  expect(await end).toBe(false)
  expect(totals).toEqual([5, 10, 15, 20])
})

it('repeats a step that a busy server has refused, and ends at any other error', async () => {
  const { bulk, totals } = bulkOver(700)
  const send = vi.fn(bulk.send).mockRejectedValueOnce({ code: 'ERR_MILLRACE_BUSY' })
  const end = changeLetters({ ...bulk, send }, 250).catch((error) => error)
  await vi.runAllTimersAsync()
  expect([await end, totals]).toEqual([true, [200, 250]])

  send.mockRejectedValueOnce({ code: 'ERR_MILLRACE_QUEUE_FULL' })
  await expect(countLetters({ ...bulk, send })).rejects.toEqual({ code: 'ERR_MILLRACE_QUEUE_FULL' })
})
