/** The ids in errors and warnings can be pasted into a shell. */

import { execFileSync } from 'node:child_process'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { describeName, shellWord } from '../../src/contract/text/safe-text.ts'

it('a shell reads each name back as it is', async () => {
  const sign = fc.oneof(
    fc.constantFrom(...' \'"$`\\!*~#=-\n\x1b\x9b\u202e'),
    fc.string({ unit: 'binary', maxLength: 1 }),
  )
  const name = fc.array(sign).map((signs) => signs.join('').replaceAll('\0', ''))
  const names = await fc.sample(name, { seed: 31, numRuns: 300 })
  for (const quote of [shellWord, describeName]) {
    const line = names.map(quote).join(' ')
    expect(line).not.toMatch(/[\p{Cc}\u202e]/u)
    expect(String(execFileSync('bash', ['--norc', '-c', `printf '%s\\0' ${line}`])).split('\0')).toEqual([...names, ''])
  }
})
