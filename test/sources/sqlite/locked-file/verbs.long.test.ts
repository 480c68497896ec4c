/** Each verb of the command waits for a locked file. After `busyTimeoutMs` it fails, and never prints an empty store. */
import { expect, it } from 'vitest'
import { programFor } from '../../../../src/cli/program.ts'
import {
  BUSY_TIMEOUT_MS,
  copyOf,
  fillShop,
  inHeldTime,
  LOCKED,
  LOCKS,
  pass,
  passUntilEnd,
  watch,
} from '../../../support/sources/sqlite/locked-file/shop.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { LINES, runAndLock, runLine } from './verbs.ts'

ignoreStalls()

it('the table has each verb of the command', () => {
  const verbs = programFor([]).commands.map((verb) => verb.name())
  expect([...new Set(LINES.map((line) => line.split(' ')[0]))]).toEqual(verbs.sort())
})

it.each(LINES)('%s waits for a lock of 300 ms, and fails for one that outlasts busyTimeoutMs', async (line) => {
  const shop = await fillShop()
  await inHeldTime(async () => {
    const usual = watch(runLine(line, copyOf(shop)))
    await passUntilEnd(100, [usual])
    // Only this line is refused, with the advice where to send the letter.
    expect(usual.end.answer).toContain(line.includes('--payload') ? 'To take it back' : '"code":0')

    const path = copyOf(shop)
    const unlock = LOCKS['a closing connection'](path)
    const delayed = watch(runLine(line, path))
    for (const ms of [0, 150, 150]) await pass(ms)
    unlock()
    await passUntilEnd(100, [delayed])
    expect.soft(delayed.end.answer).toBe(usual.end.answer)
    expect.soft(delayed.end.afterMs).toBeGreaterThanOrEqual(300)

    LOCKS['a closing connection'](path)
    const running = runLine(line, path)
    const refused = watch(running)
    await passUntilEnd(2_500, [refused])
    expect(await running).toEqual({ code: 1, out: '', err: expect.stringContaining(LOCKED) })
    expect(refused.end.afterMs).toBeGreaterThanOrEqual(BUSY_TIMEOUT_MS)
  })
})

it('dead shows the own letters, and then names a lock that has hidden the routed ones', async () => {
  const shop = await fillShop()
  await inHeldTime(async () => {
    // With --json, the command does not search for routed letters.
    const { requests } = await runAndLock('dead orders --json', copyOf(shop), Number.POSITIVE_INFINITY)
    const { code, out, err } = await runAndLock('dead orders', copyOf(shop), requests + 1)
    expect([code, out, err]).toEqual([1, expect.stringContaining('no paper'), expect.stringContaining(LOCKED)])
  })
})
