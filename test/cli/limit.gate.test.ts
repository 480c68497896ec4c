import { drain, mergeMap, pipe, RetryAfter, rateLimit } from 'millrace'
import { expect, it } from 'vitest'
import { millrace, openStore } from '../support/cli/in-process.ts'
import { until } from '../support/wait.ts'

it('limit shows the cooldown of a key, and lets its worker go on', async () => {
  const { url, backend, queue } = await openStore({ onWarning() {} })
  await queue.enqueue(1)
  let calls = 0
  const limit = rateLimit({ name: 'api', backend, limit: 500, perMs: 3_600_000, burst: 500, by: () => ['eu', 7] })
  const call = (): void => {
    if (++calls === 1) throw new RetryAfter('2h')
  }
  const draining = drain(pipe(queue.source(), limit, mergeMap(call, 1)))
  const show = (...words: string[]) => millrace('limit', url, 'api', '--key', '["eu",7]', ...words)
  await until('the key cools down', async () => /has used \d+ of 500 .* It cools down for/.test((await show()).out))
  expect(JSON.parse((await show('--resume', '--json')).out)).toMatchObject({ limit: 500, cooldownMs: 0, resumed: true })
  await draining
  expect((await show('--resume')).out).toContain('It has no cooldown.')
  expect(await millrace('limit', url, 'api')).toMatchObject({ code: 1, err: expect.stringContaining('--key') })
})
