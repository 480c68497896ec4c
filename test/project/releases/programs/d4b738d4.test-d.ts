/** Types as a user of the release d4b738d4 wrote them, where later options, parameters and members could get in their way. */
import { type Failure, gracefulShutdown, type Queue, type QueuedMessage, type QueueWorkerOptions } from 'millrace'
import type { ChangedPage, FailingKeys, KeyFailure, OutageMark, QueueDriver, SettleCommand } from 'millrace/driver'
import { expectTypeOf, it } from 'vitest'

declare const hooks: Queue<string>
declare const inner: QueueDriver

it('a program may purge and resume one key', () => {
  expectTypeOf(hooks.purge({ key: 'anna', state: ['ready', 'delayed'] })).resolves.toEqualTypeOf<number>()
  expectTypeOf(hooks.resume({ key: 'anna' })).resolves.toBeVoid()
})

it('a program may read since when a message waits out an outage', () => {
  expectTypeOf<QueuedMessage<string>['outageSince']>().toEqualTypeOf<number | undefined>()
  expectTypeOf<NonNullable<Failure['outage']>['since']>().toEqualTypeOf<number>()
})

it('a hook for failures may have further parameters, and a program may call it with a failure of its own', () => {
  const log = ({ id, outage }: Failure, level = 'warn') => console.log(level, id, outage?.since)
  const options: QueueWorkerOptions = { ...gracefulShutdown(), onFailure: log }
  options.onFailure?.({
    queue: 'hooks',
    id: 'a',
    attempt: 1,
    error: 503,
    next: 'retry',
    delayMs: 0,
    outage: { since: 0 },
  })
})

it('a driver may write marks, and answer for failing keys', () => {
  const key: KeyFailure = { error: 'refused', isNew: true, probeMs: 1_000 }
  const wait = { kind: 'requeue', id: 'a', token: 't', delayMs: 0, countAttempt: false } as const
  expectTypeOf({ ...wait, outage: { ms: 0, calls: 1, key } }).toExtend<SettleCommand>()
  expectTypeOf({ since: 0, calls: 1, delivery: 1 }).toExtend<OutageMark>()

  const items = [{ key: 'anna', since: 0, error: 'refused', failures: 1, ready: 0, waiting: 1 }]
  const failing: FailingKeys = { keys: 1, ready: 0, waiting: 1, items }
  const page: ChangedPage = { count: 0 }
  const verbs = { failingKeys: async () => failing, endOutageWaits: async () => page, purgeKey: async () => page }
  expectTypeOf({ ...inner, ...verbs }).toExtend<QueueDriver>()
})
