/**
 * The rules that a cancel sweep checks after each run.
 */
import { AssertionError } from 'node:assert'
import type { StoredMessage } from '../contract/driver.js'
import type { Released } from '../contract/events.js'
import type { Inspection } from '../sources/memory/backend.js'
import { conserved } from './conserved.js'

/** The ways to cancel a consumer: abort its signal, unsubscribe, call the source's `stop()`, or leave a `for await` loop. */
export type CancelWay = 'signal' | 'unsubscribe' | 'stop' | 'return'

/** What a sweep expects of its messages. */
interface Expected {
  readonly arrivals: string
  readonly mayFail?: (id: string) => boolean
}

/** What happened in a run. */
export interface Findings {
  /** Ids in the order in which the store has acked them. */
  readonly acks: string[]
  /** Ids of the messages that were requeued. */
  readonly requeues: string[]
  /** Calls of the driver after `stop()` had fulfilled. */
  readonly laterCalls: string[]
  /** The answer of `stop()`. */
  readonly released?: Released
  /** The store when `stop()` fulfilled. */
  readonly atRelease?: Inspection
  /** The store at the end of the run. */
  readonly end?: Inspection
  readonly timersLeft?: number
}

/** Throws for the first broken rule. */
export function verify(findings: Findings, sweep: Expected, way: CancelWay, title: string): void {
  const expect = (holds: boolean, what: string, found: unknown): void => {
    if (!holds) throw new AssertionError({ message: `${what}: not when ${title}; found ${JSON.stringify(found)}` })
  }
  const { released, atRelease, end } = findings
  expect(released !== undefined, 'the cancel comes to its end', released)
  expect(released?.abandoned === 0, 'nothing is abandoned', released)
  for (const store of [atRelease, end])
    expect(store !== undefined && conserved(store.stats), 'messages are conserved', store)
  expect(atRelease?.stats.claimed === 0, 'no claim is left when the cancel has come to its end', atRelease?.stats)
  expect(findings.laterCalls.length === 0, 'the driver is left alone afterwards', findings.laterCalls)
  expect(findings.timersLeft === 0, 'no timer is left', findings.timersLeft)
  expect(new Set(findings.acks).size === findings.acks.length, 'each message is acked once', findings.acks)
  if (!end) return
  for (const message of end.messages) {
    const { id, attempt, state } = message
    const again = findings.requeues.filter((each) => each === id).length
    expect(attempt <= again + 1, `no attempt of ${id} is counted that was not made`, { attempt, requeues: again })
    if (sweep.mayFail?.(id)) continue
    // A delivery that is unsettled when its loop is left has failed, and waits for its retry.
    const wasLeft = way === 'return' && again === 1 && attempt === 2 && state === 'delayed'
    expect(wasLeft || (state === 'ready' && attempt === 1), `message ${id} is acked or as good as new`, {
      attempt,
      state,
    })
  }
  if (sweep.mayFail) return
  expect(end.stats.dead === 0, 'nothing is dead', end.stats)
  expect(
    inOrder(
      end.messages.filter(({ state }) => state === 'ready'),
      sweep.arrivals,
    ),
    'what is back is in its old order',
    end.messages.map(({ id }) => id),
  )
}

/** Returns whether messages of equal priority stand in the order of their arrival. */
function inOrder(messages: readonly StoredMessage[], arrivals: string): boolean {
  return messages.every((message, index) => {
    const before = messages[index - 1]
    if (before?.priority !== message.priority) return true
    return arrivals.indexOf(before.id) < arrivals.indexOf(message.id)
  })
}
