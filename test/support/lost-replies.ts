/** Loses the reply to each call in the life of a queue, one at a time, after the server has run the call. */
import { type Delivery, mergeMap, pipe, type Queue, type QueueStats, run } from 'millrace'
import { expect } from 'vitest'
import { conserved } from '../../src/testing/conserved.ts'
import { Effects, inGroups } from './rig.ts'
import { gate } from './wait.ts'

/** Two new queues on their own connection, whose replies a test can lose. */
export interface Life {
  readonly queue: Queue<string>
  readonly other: Queue<string>
  /** Whether fences rise by one each time, so that they are equal in all runs. */
  readonly countsFences: boolean
  /** How many calls were sent whose replies can be lost. */
  calls(): number
  /** Loses the reply to the nth call from now on. */
  lose(nth: number): { readonly dropped: Promise<unknown>; cancel(): void }
  stop(): Promise<unknown>
}

export type Sequence = (life: Life) => Promise<readonly unknown[]>

/** All answers, and everything that the store holds at the end. */
export interface Account {
  readonly answers: readonly unknown[]
  readonly stats: readonly QueueStats[]
  readonly calls: number
  /** How many replies were lost. Replies that were lost together with one of them do not count. */
  readonly hit: number
}

/** Plays a sequence of calls in which the replies to the k-th call and to some after it are lost. */
export async function lived(fresh: () => Promise<Life>, sequence: Sequence, k?: number, lost = 1): Promise<Account> {
  const life = await fresh()
  const drops = Array.from({ length: k === undefined ? 0 : lost }, (_, more) => life.lose((k as number) + more))
  let hit = 0
  for (const { dropped } of drops) void dropped.then(() => (hit += 1))
  try {
    const answers = await sequence(life)
    const calls = life.calls()
    const stats = await Promise.all([life.queue.stats(), life.other.stats()])
    return { answers, stats: stats.map((each) => ({ ...each, oldestReadyAgeMs: 0 })), calls, hit }
  } finally {
    for (const drop of drops) drop.cancel()
    await Promise.all([life.queue.close({ graceMs: 0 }), life.other.close({ graceMs: 0 })])
    await life.stop()
  }
}

/** Checks for every k that the sequence ends like one without losses. */
export async function expectSameWithAnyLost(fresh: () => Promise<Life>, sequence: Sequence, lost = 1): Promise<void> {
  // The first run may make more calls, because the server learns its scripts.
  await lived(fresh, sequence)
  const whole = await lived(fresh, sequence)
  await expectSameAs(whole, fresh, sequence, lossesIn(whole, lost), lost)
}

/** Which replies to lose, and how many after each. */
function lossesIn(whole: Account, lost: number): number[] {
  return Array.from({ length: whole.calls - lost + 1 }, (_, index) => index + 1)
}

/** Checks for each of these k that the sequence ends like one without losses. It plays `atOnce` of them side by side. */
export async function expectSameAs(
  whole: Account,
  fresh: () => Promise<Life>,
  sequence: Sequence,
  ks: readonly number[],
  lost: number,
  atOnce = 8,
): Promise<void> {
  for (const stats of whole.stats) expect([stats.claimed, conserved(stats)]).toEqual([0, true])
  expect(lossesIn(whole, lost).length).toBeGreaterThan(3)
  let hits = 0
  await inGroups(ks, atOnce, async (k) => {
    const { answers, stats, hit } = await lived(fresh, sequence, k, lost)
    hits += Math.min(hit, 1)
    expect({ k, answers, stats }).toEqual({ k, answers: whole.answers, stats: whole.stats })
  })
  // Calls that are sent together count as one, so a sequence may make fewer calls than the first one did.
  expect(hits).toBeGreaterThan(0.8 * ks.length)
}

const entry = (payload: string) => ({ payload, id: payload })

/** Without a timeout, a queue waits until it has a message. */
const next = (queue: Queue<string>) => queue.receive() as Promise<Delivery<string>>

type Shown = (delivery: Delivery<string>) => readonly unknown[]

/** Returns the parts of deliveries that are compared, in order. */
function showing({ countsFences }: Life): Shown {
  const last = new Map<string, number>()
  return ({ id, attempt, deliveryCount, fence }) => {
    const rises = fence > (last.get(id) ?? 0)
    last.set(id, fence)
    return [id, attempt, deliveryCount, countsFences ? fence : rises]
  }
}

async function entering({ queue }: Life) {
  return [
    await queue.enqueue('a', { id: 'a' }),
    await queue.enqueueAll(['b', 'c', 'd'].map(entry)),
    await queue.enqueue('a', { id: 'a' }),
    await queue.enqueueAll(['d', 'e'].map(entry)),
    await queue.enqueue('f', { id: 'f', delayMs: 60_000 }),
    await queue.cancel('b'),
    await queue.cancel('b'),
    await queue.cancel('f'),
    await queue.cancel('nobody'),
    await queue.outcome('b', { timeoutMs: 0 }),
    await queue.enqueue('g', { id: 'g', delayMs: 60_000 }),
    await queue.purge({ state: 'delayed' }),
    await queue.enqueue('g', { id: 'g' }),
    await queue.purge(),
    await queue.purge(),
    await queue.enqueue('h', { id: 'h' }),
  ]
}

async function settling(life: Life) {
  const { queue, other } = life
  const shown = showing(life)
  const answers: unknown[] = [await queue.enqueueAll(['a', 'b', 'c', 'd', 'e'].map(entry))]
  const a = await next(queue)
  answers.push(shown(a), await a.extend(60_000), await a.ack({ sum: 1 }), await a.ack())
  answers.push(await queue.outcome('a', { timeoutMs: 0 }))
  const b = await next(queue)
  answers.push(shown(b), await b.requeue({ reason: 'again' }))
  const bAgain = await next(queue)
  answers.push(shown(bAgain), await bAgain.release())
  const bAtLast = await next(queue)
  answers.push(shown(bAtLast), await bAtLast.requeue({ delayMs: 60_000 }))
  const c = await next(queue)
  answers.push(shown(c), await c.forward(other, 'from c', { id: 'c2' }))
  const c2 = await next(other)
  answers.push(shown(c2), await c2.ack())
  const d = await next(queue)
  answers.push(shown(d), await queue.cancel('d'), await d.requeue(), await queue.outcome('d', { timeoutMs: 0 }))
  const e = await next(queue)
  answers.push(shown(e), await e.ack())
  answers.push(await queue.tryReceive())
  return answers
}

async function deadLettering(life: Life) {
  const { queue } = life
  const shown = showing(life)
  const answers: unknown[] = [await queue.enqueueAll(['a', 'b', 'c', 'd'].map(entry))]
  for (const reason of ['bad', 'worse', 'worst']) {
    const delivery = await next(queue)
    answers.push(shown(delivery), await delivery.deadLetter(reason))
  }
  answers.push(await queue.deadLetters.requeue('a'), await queue.deadLetters.requeue('a'))
  answers.push(await queue.deadLetters.purge('b'), await queue.deadLetters.purge('b'))
  answers.push(await queue.deadLetters.requeueAll())
  for (let count = 0; count < 2; count += 1) {
    const delivery = await next(queue)
    answers.push(shown(delivery), await delivery.ack())
  }
  const last = await next(queue)
  answers.push(shown(last), await last.deadLetter('late'), await queue.deadLetters.purgeAll())
  answers.push(await queue.purge({ state: ['ready', 'dead'] }))
  return answers
}

/** A pipeline with four lanes that acks, requeues, dead-letters and forwards until the queue is empty. */
async function flowing({ queue, other }: Life) {
  const effects = new Effects()
  const ids = Array.from({ length: 24 }, (_, index) => `m${String(index).padStart(2, '0')}`)
  const enqueued = await Promise.all(ids.map((id) => queue.enqueue(id, { id })))
  const handler = async (delivery: Delivery<string>) => {
    const number = Number(delivery.id.slice(1))
    effects.note(`${delivery.id} ${delivery.attempt}`)
    if (number % 4 === 1 && delivery.attempt === 1) await delivery.requeue()
    else if (number % 4 === 2) await delivery.deadLetter('every fourth')
    else if (number % 4 === 3) await delivery.forward(other, delivery.payload, { id: delivery.id })
  }
  const flow = pipe(queue.source({ until: 'idle' }), mergeMap(handler, 4))
  const there = pipe(
    other.source({ until: 'idle' }),
    mergeMap(({ id }: Delivery<string>) => effects.note(`other ${id}`), 4),
  )
  const summaries = [await run(flow), await run(there)]
  return [enqueued, effects.doubled, effects.size, summaries]
}

/** Stops a source in the middle of its work, so that its messages go back. */
async function stopping(life: Life) {
  const { queue } = life
  const shown = showing(life)
  const enqueued = await queue.enqueueAll(['a', 'b', 'c', 'd', 'e', 'f'].map(entry))
  const working = gate()
  const cancel = new AbortController()
  let started = 0
  const handler = async (delivery: Delivery<string>) => {
    if (delivery.id === 'a') return
    started += 1
    if (started === 3) working.open()
    await new Promise((resolve) => delivery.signal.addEventListener('abort', resolve))
    throw delivery.signal.reason
  }
  const running = run(pipe(queue.source(), mergeMap(handler, 3)), { signal: cancel.signal, graceMs: 1_000 })
  await working.promise
  cancel.abort()
  const summary = await running
  const source = queue.source()
  const taken: unknown[] = []
  for await (const delivery of source) {
    taken.push(shown(delivery)[0], delivery.attempt)
    await delivery.ack()
    if (taken.length === 4) break
  }
  const stopped = await source.stop({ graceMs: 0 })
  const ready = await queue.size()
  return [enqueued, summary, taken, stopped, ready]
}

/** Sequences that together make every call of a driver. */
export const SEQUENCES = { entering, settling, deadLettering, flowing, stopping } as const
