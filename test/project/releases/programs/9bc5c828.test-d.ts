/** Types as a user of the release 9bc5c828 wrote them, where later parameters and members could get in their way. */
import { type ConsumeOptions, type MessageStatus, type Queue, type RetryDelay, retryLater } from 'millrace'
import type { Run } from 'millrace/workflow'
import { expectTypeOf, it } from 'vitest'

declare const hooks: Queue<string>
declare const run: Run

it('a program may fake the answer of get, and switch over all its states', () => {
  expectTypeOf({ id: 'a', state: 'ready' } as const).toExtend<MessageStatus<string>>()
  expectTypeOf<MessageStatus<string>['state']>().toEqualTypeOf<
    'cancelled' | 'claimed' | 'dead' | 'delayed' | 'done' | 'expired' | 'ready'
  >()
})

it('a program may call its retry function itself, and share it with a workflow', () => {
  const retry: RetryDelay = (attempt) => attempt * 1_000
  void retry(1, new Error('refused'))
  retryLater(retry)
  void run.do('ship', () => 1, { retry })
  expectTypeOf({ retry }).toExtend<ConsumeOptions>()
})

it('a retry function may have a further parameter with a default', () => {
  const retry = (attempt: number, _error: unknown, baseMs = 1_000) => attempt * baseMs
  retryLater(retry)
  void hooks.work(() => {}, { retry })
})

it('a program may set, read and remove the limits of a key', async () => {
  await hooks.setKeyLimits('anna', { concurrency: 2, rate: { limit: 5 }, rateLimits: { api: 9 } })
  await hooks.setKeyLimits('ben', (await hooks.keyLimits('anna')) ?? null)
  expectTypeOf(['a'].map((id) => hooks.get(id))).toExtend<Promise<MessageStatus<string> | undefined>[]>()
})
