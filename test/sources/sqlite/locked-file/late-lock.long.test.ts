/** A writer locks the file in the middle of a command: before its first transaction, before its second, and so on. */
import { expect, it } from 'vitest'
import { copyOf, fillShop, inHeldTime, LOCKED } from '../../../support/sources/sqlite/locked-file/shop.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { LINES, runAndLock } from './verbs.ts'

ignoreStalls()

/** The dashboard answers with the parts that it has read. And `copy` repeats each call for ten seconds of real time. */
const SWEPT = LINES.filter((line) => line !== 'serve' && line !== 'copy')

it.each(SWEPT)('%s gives its usual answer, or names the lock', { timeout: 180_000 }, async (line) => {
  const shop = await fillShop()
  await inHeldTime(async () => {
    const usual = await runAndLock(line, copyOf(shop), Number.POSITIVE_INFINITY)
    for (let number = 1; number <= usual.requests; number += 1) {
      const { answer, code, out, err } = await runAndLock(line, copyOf(shop), number)
      if (answer !== usual.answer)
        expect.soft({ number, code, out, err }).toMatchObject({ code: 1, err: expect.stringContaining(LOCKED) })
    }
  })
})
