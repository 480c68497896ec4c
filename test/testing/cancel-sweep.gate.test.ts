/** Checks that a sweep finds each kind of loss. */
import { collect, deadLetter, InvalidOptionError, mergeMap, pipe, type QueueSource, type QueueStats } from 'millrace'
import { type CancelSweep, cancelSweep } from 'millrace/testing'
import { finalize, NEVER } from 'rxjs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { StoredMessage } from '../../src/contract/driver/driver.ts'
import { type Findings, verify } from '../../src/testing/sweep-checks.ts'
import { takes } from '../support/marbles/handlers.ts'

const none = { released: 0, settledDuringGrace: 0, abandoned: 0 }

function stats(changes: Partial<QueueStats> = {}): QueueStats {
  const counts = { ready: 2, delayed: 0, claimed: 0, dead: 0, enqueuedTotal: 2, ackedTotal: 0, forwardedTotal: 0 }
  const gone = { purgedTotal: 0, expiredTotal: 0, cancelledTotal: 0, droppedTotal: 0 }
  return { ...counts, ...gone, oldestReadyAgeMs: 0, paused: false, limited: 0, ...changes }
}

function message(id: string, changes: Partial<StoredMessage> = {}): StoredMessage {
  return {
    id,
    state: 'ready',
    bytes: new Uint8Array(),
    attempt: 1,
    deliveryCount: 0,
    priority: 0,
    enqueuedAt: 0,
    ...changes,
  }
}

const messages = [message('a'), message('b')]
const good: Findings = {
  acks: [],
  requeues: [],
  laterCalls: [],
  released: none,
  atRelease: { stats: stats(), messages },
  end: { stats: stats(), messages },
  timersLeft: 0,
}
const sweep = { arrivals: 'ab', frames: 1, scenario: (source) => source } satisfies CancelSweep<string>

function check(changes: Partial<Findings>, way: 'stop' | 'return' = 'stop', more: Partial<CancelSweep<string>> = {}) {
  return () => verify({ ...good, ...changes }, { ...sweep, ...more }, way, 'cancelled')
}

describe('what must hold after a cancel', () => {
  it('holds for a run in which all went well', () => {
    expect(check({})).not.toThrow()
  })

  const end = (...list: StoredMessage[]) => ({ end: { stats: stats(), messages: list } })
  it.each<[string, Partial<Findings>]>([
    ['nothing is abandoned', { released: { ...none, abandoned: 1 } }],
    ['no message is still claimed', { atRelease: { stats: stats({ ready: 1, claimed: 1 }), messages } }],
    ['no message is lost', { end: { stats: stats({ ready: 1 }), messages } }],
    ['the consumer does not call the store', { laterCalls: ['renew'] }],
    ['no timer is left', { timersLeft: 1 }],
    ['each message is acked once', { acks: ['a', 'a'] }],
    ['the attempt count of message a rises only', end(message('a', { attempt: 2 }))],
    [
      'message a is acked, or is back in the queue with no attempt used',
      { ...end(message('a', { attempt: 2 })), requeues: ['a'] },
    ],
    ['message a is acked, or is back in the queue with no attempt used', end(message('a', { state: 'delayed' }))],
    ['no message becomes a dead letter', { end: { stats: stats({ ready: 1, dead: 1 }), messages } }],
    ['released messages keep their original order', end(message('b'), message('a'))],
  ])('%s', (what, changes) => {
    expect(check(changes)).toThrow(what)
  })

  it('the shutdown completes', () => {
    const { released: _, ...pending } = good
    expect(() => verify(pending, sweep, 'stop', 'cancelled')).toThrow('the shutdown completes')
  })

  it('takes no letter of a duration for a message', () => {
    expect(check(end(message('r'), message('s')), 'stop', { arrivals: 'a 1s r 20ms s' })).not.toThrow()
  })

  it('allows that a message of a loop that was left waits for its retry', () => {
    const seen = { ...end(message('a', { attempt: 2, state: 'delayed' })), requeues: ['a'] }
    expect(check(seen, 'return')).not.toThrow()
    expect(check({ ...seen, requeues: ['a', 'a'] }, 'return')).toThrow('message a')
  })

  it('allows other ends for messages that the scenario itself fails', () => {
    const failed = { ...end(message('a', { attempt: 2, state: 'delayed' })), requeues: ['a'] }
    expect(check(failed, 'stop', { mayFail: (id) => id === 'a' })).not.toThrow()
    expect(check(failed, 'stop', { mayFail: (id) => id === 'b' })).toThrow('message a')
  })
})

describe('a sweep', () => {
  const acked = (source: QueueSource<string>) => pipe(source, mergeMap(takes(1), 1))

  it('cancels twice in each frame in which something happens and at each call, in each way', async () => {
    const { runs, steps } = await cancelSweep({ arrivals: 'abc', frames: 3, scenario: acked })
    expect(steps).toBeGreaterThanOrEqual(4)
    expect(runs).toBe(4 * 2 * (4 + steps))
  })

  it('cancels a sink by its signal and by stop()', async () => {
    let aborts = 0
    const { runs, steps } = await cancelSweep({
      arrivals: 'a',
      frames: 2,
      scenario: (source, { signal }) => {
        signal.addEventListener('abort', () => {
          aborts += 1
        })
        return collect(acked(source))
      },
    })
    expect(runs).toBe(2 * 2 * (3 + steps))
    expect(aborts).toBe(runs / 2)
  })

  it('names the way and the instant of a cancel that lost something', async () => {
    const costly = cancelSweep({
      arrivals: 'a',
      frames: 4,
      scenario: (source) =>
        pipe(
          source,
          mergeMap((d) => NEVER.pipe(finalize(() => void d.requeue())), 1),
        ),
    })
    await expect(costly).rejects.toThrow(
      /message a is acked, or is back in the queue with no attempt used, but this check failed when cancelled by stop at the end of frame 4; found/,
    )
  })

  it('finds a store that does not confirm', async () => {
    const unconfirmed = cancelSweep({
      arrivals: 'a',
      frames: 2,
      scenario: acked,
      options: { latencies: { settle: 's' } },
    })
    await expect(unconfirmed).rejects.toThrow('nothing is abandoned')
  })

  it('fails if its frames end before the first message, unless a slow store is the reason', async () => {
    await expect(cancelSweep({ arrivals: '-----a', frames: 2, scenario: acked })).rejects.toThrow('Raise "frames"')
    const { runs } = await cancelSweep({
      arrivals: 'a',
      frames: 2,
      scenario: acked,
      options: { latencies: { claim: '-s-----r' } },
    })
    expect(runs).toBeGreaterThan(0)
  })

  it('finds a timer that outlives the cancel', async () => {
    const forgetful = cancelSweep({
      arrivals: '',
      frames: 1,
      scenario: (source, { scheduler }) => {
        scheduler.schedule(() => {}, 2_000_000)
        return source
      },
    })
    await expect(forgetful).rejects.toThrow('no timer is left')
  })
})

describe('a sweep whose scenario fails message b', () => {
  const failB = mergeMap(({ id }) => (id === 'b' ? Promise.reject(new Error('bad')) : undefined), 1)
  const failing = { arrivals: 'ab', frames: 2, ways: ['stop'], scenario: (source) => pipe(source, failB) } as const
  const mayFail = (id: string) => id === 'b'

  /** The kinds of the warnings that the process gets. */
  async function printedBy(changes: object): Promise<string[]> {
    const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
    onTestFinished(() => emitWarning.mockRestore())
    await cancelSweep({ ...failing, mayFail, ...changes })
    return emitWarning.mock.calls.map(([{ kind }]) => kind)
  }

  it('shows the option that allows the failure', async () => {
    await expect(cancelSweep({ ...failing, options: { onWarning() {} } })).rejects.toThrow(
      "mayFail: (id) => id === 'b'",
    )
  })

  it.each([
    ['mayFail', ['b']],
    ['mayFail', true],
    ['handle', 'ack'],
    ['scenario', undefined],
    ['frames', -1],
    ['ways', ['abort']],
  ])('names the field if %s is %j', async (field, value) => {
    const error = await cancelSweep({ ...failing, mayFail, [field]: value }).catch((error) => error)
    expect(error).toBeInstanceOf(InvalidOptionError)
    expect(error.message).toContain(`cancelSweep.${field}`)
  })

  it.each([
    ['a retry', failing.scenario],
    ['a dead letter', (source) => pipe(source, deadLetter({ when: () => true }), failB)],
  ])('prints no warning for %s that mayFail allows', async (_, scenario) => {
    expect(await printedBy({ scenario })).toEqual([])
  })

  it('prints another warning once, and not for each run', async () => {
    const scenario = (source) => pipe(source, deadLetter({ when: () => Promise.reject(new Error('typo')) }), failB)
    expect(await printedBy({ scenario })).toEqual(['MILLRACE_ERROR:callback'])
  })
})
