import { Workflow } from 'millrace/workflow'
import { expect, it } from 'vitest'
import { millrace, openStore } from '../support/cli/in-process.ts'

const SETTINGS = { perKey: { concurrency: 2 }, rate: { limit: 2, perMs: 1_000, perKey: true } }

it.each(['q', 'w', '@workflow/w'])('key-limits changes only the named limits of a key of %s', async (name) => {
  const { url, backend } = await openStore(SETTINGS)
  await new Workflow('w', { backend }).configure(SETTINGS)
  const run = async (...flags: string[]) => (await millrace('key-limits', url, name, ...flags)).out
  expect(await run()).toBe('No key has limits of its own.\n')
  await run('--key', 'acme', '--concurrency', '20', '--rate-limit', 'api=100', '--rate-limit', 'mail=5')
  expect(await run('--key', 'acme', '--rate', '9')).toMatch(/^acme +20 +9 +api=100 mail=5$/m)
  await run('--key', 'acme', '--concurrency', 'none', '--rate-limit', 'mail=none')
  expect(JSON.parse(await run('--json'))).toEqual([
    { key: 'acme', limits: { rate: { limit: 9 }, rateLimits: { api: 100 } } },
  ])
  expect(await run('--key', 'acme', '--clear')).toBe('Key acme has no limits of its own.\n')
})

it('key-limits lists several pages, and keeps control characters from the terminal', async () => {
  const { url, queue } = await openStore()
  for (let n = 0; n < 120; n++) await queue.setKeyLimits(`\x1b[2J${n}`, { rateLimits: { '\x1b[2J': 1 } })
  const { out } = await millrace('key-limits', url, 'q', '--limit', '200')
  expect([out.trim().split('\n').length, out.includes('\x1b')]).toEqual([121, false])
})

it.each([
  ['q --concurrency 5', 'name the key with --key'],
  ['q --key a --concurrency 0', 'whole number from 1'],
  ['q --key a --concurrency 5', 'replaces perKey.concurrency'],
  ['q --key a --rate-limit 5', 'api=100'],
  ['q --key a --rate-limit api=100,mail=5', '--rate-limit api=100 --rate-limit mail=5'],
  ['q --key a --rate 5 --clear', 'cannot be used with'],
  ['missing --key a', 'missing'],
])('key-limits refuses %s', async (words, text) => {
  const { url } = await openStore()
  expect(await millrace('key-limits', url, ...words.split(' '))).toEqual({
    code: 1,
    out: '',
    err: expect.stringContaining(text),
  })
})
