/**
 * The life of a message, row by row: a state, a command, and the state after it.
 *
 * The rows call the driver. So they hold a backend's own code (SQL, Lua) to the same rules as the shared code. Each row
 * runs for a message with one and with two attempts, whose cancel was requested or not, claimed at most once or not.
 */

import assert from 'node:assert/strict'
import type { Claim, SettleState } from '../../src/contract/driver/driver.ts'
import { type Bench, type Concern, havingVerb, type Scenario, scenario, waitingScenario } from '../kit.ts'
import type { Time } from '../time.ts'
import { until } from '../wait.ts'
import { type End, onStage, Stage, type Where } from './lifecycle-stage.ts'

interface Variant {
  readonly maxDeliveries: 1 | 2
  readonly cancelRequested: boolean
  readonly take: boolean
}

const VARIANTS: readonly Variant[] = ([1, 2] as const).flatMap((maxDeliveries) =>
  [false, true].flatMap((cancelRequested) => [false, true].map((take) => ({ maxDeliveries, cancelRequested, take }))),
)

/** Claims the only message in each variant, and plays. All variants play at once. With `time` the lease is short. */
async function claimed(
  bench: Bench,
  play: (stage: Stage, claim: Claim, variant: Variant) => Promise<void>,
  time?: Time,
): Promise<void> {
  const leaseMs = time?.shortLeaseMs ?? 600_000
  const cases = VARIANTS.map((variant) =>
    onStage(bench, { maxDeliveries: variant.maxDeliveries }, async (stage) => {
      await stage.put({})
      const begin = async () => {
        const claim = await stage.one({ take: variant.take, leaseMs })
        if (variant.cancelRequested) assert.equal(await stage.driver.cancel('a', stage.token()), 'cancelling')
        stage.isCancelled = variant.cancelRequested
        return claim
      }
      const claim = await (time ? time.briefly(begin, leaseMs) : begin())
      await play(stage, claim, variant).catch((error) => {
        throw new Error(`${JSON.stringify(variant)}: ${error.message}`, { cause: error })
      })
    }),
  )
  await Promise.all(cases)
}

/** The answer to a settlement, the state of the message after it, and its attempt and delivery count if it waits. */
type Expected = readonly [answer: SettleState, where: Where, attempt?: number, deliveryCount?: number]

const CANCELLED: Expected = ['cancelled', 'cancelled']

function settlement(title: string, end: End, expected: (variant: Variant) => Expected): Scenario {
  return scenario(title, (bench) =>
    claimed(bench, async (stage, claim, variant) => {
      const [answer, where, attempt, deliveryCount] =
        variant.cancelRequested && end.kind !== 'ack' ? CANCELLED : expected(variant)
      assert.deepEqual(await stage.settle(claim, end), { state: answer })
      assert.deepEqual(await stage.settle(claim, end), { state: 'stale' })
      if (where === 'ready' || where === 'delayed') {
        const [message] = await stage.listed(where)
        assert.deepEqual([message?.attempt, message?.deliveryCount], [attempt, deliveryCount])
      }
      await stage.endsIn(where)
    }),
  )
}

const REASON = 'the reason'
const LATER_MS = 60_000

const SETTLEMENTS: readonly Scenario[] = [
  settlement('an ack makes a message done', { kind: 'ack' }, () => ['acked', 'acked']),
  settlement(
    'a release makes an unseen message ready, as if it had not been claimed',
    { kind: 'release', delivered: false },
    () => ['ready', 'ready', 1, 0],
  ),
  settlement('a release makes a message ready, and counts no attempt', { kind: 'release', delivered: true }, () => [
    'ready',
    'ready',
    1,
    1,
  ]),
  ...([0, LATER_MS] as const).flatMap((delayMs) => {
    const state = delayMs ? 'delayed' : 'ready'
    const requeue = { kind: 'requeue', delayMs } as const
    return [
      settlement(
        `a requeue that counts no attempt makes a message ${state}`,
        { ...requeue, countAttempt: false },
        () => [state, state, 1, 1],
      ),
      settlement(
        `a requeue that counts the attempt makes a message ${state}, or dead after the last one`,
        { ...requeue, countAttempt: true },
        ({ maxDeliveries }) => (maxDeliveries === 1 ? ['dead', 'dead'] : [state, state, 2, 1]),
      ),
    ]
  }),
  settlement('a dead-letter makes a message dead', { kind: 'dead-letter', reason: REASON }, () => ['dead', 'dead']),
]

/** A message for another queue. */
function carried(to: Stage): Pick<Extract<End, { kind: 'ack' }>, 'carry'> {
  return { carry: [{ queue: to.name, message: { id: 'b', bytes: Buffer.from('b'), priority: 0, delayMs: 0 } }] }
}

const CARRIES = [
  { title: 'an ack', end: { kind: 'ack' }, answer: 'forwarded', outcome: 'done' },
  { title: 'a dead-letter', end: { kind: 'dead-letter', reason: REASON }, answer: 'dead', outcome: 'dead' },
] as const

const FORWARDS: readonly Scenario[] = CARRIES.flatMap(({ title, end, answer, outcome }) => [
  scenario(`${title} that carries a message makes its own ${outcome}, and enqueues the other`, (bench) =>
    claimed(bench, (stage, claim, { cancelRequested }) =>
      onStage(bench, {}, async (target) => {
        const isCancelled = cancelRequested && end.kind !== 'ack'
        const { state } = await stage.settle(claim, { ...end, ...carried(target) })
        assert.equal(state, isCancelled ? 'cancelled' : answer)
        await target.has(isCancelled ? {} : { ready: 1, enqueuedTotal: 1 })
        await (isCancelled ? stage.endsIn('cancelled') : stage.endsIn('forwarded', outcome))
      }),
    ),
  ),

  scenario(`${title} that carries a message for which there is no room leaves its own claimed`, (bench) =>
    claimed(bench, (stage, claim, { cancelRequested }) =>
      onStage(bench, {}, async (target) => {
        await target.put({})
        await target.limit({ maxLength: 1 })
        const result = await stage.settle(claim, { ...end, ...carried(target) })
        await target.has({ ready: 1, enqueuedTotal: 1 })
        if (cancelRequested && end.kind !== 'ack') return stage.endsIn('cancelled')
        assert.deepEqual([result.state, (result.error as { limit?: string }).limit], ['refused', 'maxLength'])
        assert.equal((await stage.settle(claim, { kind: 'ack' })).state, 'acked', 'the claim is live')
        await stage.endsIn('acked')
      }),
    ),
  ),
])

const END_OF_LEASE: Scenario = waitingScenario(
  'the end of a lease makes a message ready or dead, dropped after a take, and cancelled after a cancel',
  async (bench) => {
    const leaseMs = bench.shortLeaseMs
    const play = async (stage: Stage, claim: Claim, { cancelRequested, take, maxDeliveries }: Variant) => {
      await bench.pass(claim.leaseMs + 20)
      assert.equal((await stage.settle(claim, { kind: 'ack' })).state, 'stale')
      const [renewal] = await stage.driver.renew([{ id: 'a', token: claim.token, leaseMs }])
      assert.equal(renewal?.state, 'stale')
      await until('the lease ends', async () => (await stage.driver.stats()).claimed === 0)
      if (cancelRequested) return stage.endsIn('cancelled')
      if (take) return stage.endsIn('dropped')
      const reason = `the lease ended on attempt 1 of ${maxDeliveries}`
      if (maxDeliveries === 1) {
        const [letter] = (await stage.driver.deadLetters({ limit: 1 })).items
        assert.deepEqual([letter?.reason, letter?.attempts, letter?.errors], [reason, 1, [reason]])
        return stage.endsIn('dead')
      }
      const [message] = await stage.listed('ready')
      assert.deepEqual([message?.lastError, message?.attempt, message?.deliveryCount], [reason, 2, 1])
      return stage.endsIn('ready')
    }
    await claimed(bench, play, bench)
  },
)

const RENEWAL: Scenario = scenario(
  'a renewal keeps a message claimed, with a lease from now and its progress',
  (bench) =>
    claimed(bench, async (stage, claim, { cancelRequested }) => {
      const renewal = { id: 'a', token: claim.token, leaseMs: 1_200_000 }
      await stage.driver.renew([{ ...renewal, progress: Buffer.from('half') }])
      const [renewed] = await stage.driver.renew([renewal])
      assert.equal(renewed?.state, cancelRequested ? 'cancelled' : 'renewed')
      assert.ok(renewed.leaseExpiresAt > claim.leaseExpiresAt, 'the lease is longer')
      const [shown] = await stage.listed('claimed')
      assert.equal(shown?.leaseExpiresAt, renewed.leaseExpiresAt)
      assert.equal(Buffer.from(shown.progress ?? []).toString(), 'half')
      await stage.endsIn('claimed')
    }),
)

/** Brings the only message of a queue into a state. */
const STATES = {
  ready: (stage: Stage) => stage.put({}),
  delayed: (stage: Stage) => stage.put({ delayMs: LATER_MS }),
  claimed: async (stage: Stage) => [await stage.put({}), await stage.one()],
  dead: (stage: Stage) => endedBy(stage, { kind: 'dead-letter', reason: REASON }),
  acked: (stage: Stage) => endedBy(stage, { kind: 'ack' }),
  forwarded: (stage: Stage) => endedBy(stage, { kind: 'ack', ...carried(new Stage(stage.bench)) }),
  purged: async (stage: Stage) => [await stage.put({}), await stage.driver.purge(['ready'], 10, stage.token())],
  cancelled: async (stage: Stage) => [await stage.put({}), await stage.driver.cancel('a', stage.token())],
  expired: (stage: Stage) => stage.put({ ttlMs: 1 }),
} satisfies Partial<Record<Where, (stage: Stage) => Promise<unknown>>>

type State = keyof typeof STATES

async function endedBy(stage: Stage, end: End): Promise<void> {
  await stage.put({})
  await stage.settle(await stage.one(), end)
}

/** Plays one row for each of these states, all at once. The row of an expired message has to wait, so it runs apart. */
function inEach<T>(
  title: string,
  expected: Readonly<Partial<Record<State, T>>>,
  play: (stage: Stage, expected: T, state: State) => Promise<void>,
): Scenario[] {
  const row = (bench: Bench, state: State, wait?: () => Promise<void>) =>
    onStage(bench, {}, async (stage) => {
      await STATES[state](stage)
      await wait?.()
      await play(stage, expected[state] as T, state).catch((error) => {
        throw new Error(`${state}: ${error.message}`, { cause: error })
      })
    })
  const states = (Object.keys(expected) as State[]).filter((state) => state !== 'expired')
  return [
    scenario(title, async (bench) => void (await Promise.all(states.map((state) => row(bench, state))))),
    waitingScenario(`${title} (expired)`, (bench) => row(bench, 'expired', () => bench.pass(20))),
  ]
}

const TAKEN = { claimed: 'duplicate', dead: 'duplicate', acked: 'duplicate', forwarded: 'duplicate' } as const
const FREE = { purged: 'enqueued', cancelled: 'enqueued', expired: 'enqueued' } as const
const NEW = { bytes: Buffer.from('new'), headers: {}, priority: 7 }

/** How many messages were stored, and how many of them have ended. */
const ENQUEUES: readonly Scenario[] = (['keep', 'replace'] as const).flatMap((ifExists) =>
  [0, LATER_MS].flatMap((delayMs) => {
    const waits = ifExists === 'replace' ? 'replaced' : 'duplicate'
    return inEach(
      `an enqueue with ifExists '${ifExists}' and ${delayMs ? 'a' : 'no'} delay answers by the state of the message with its id`,
      { ready: waits, delayed: waits, ...TAKEN, ...FREE },
      async (stage, answer, state) => {
        assert.deepEqual(await stage.put({ ...NEW, ifExists, delayMs }), [answer])
        if (answer === 'duplicate') return stage.endsIn(state)
        const [message, ...others] = await stage.listed(delayMs ? 'delayed' : 'ready')
        assert.deepEqual([message?.priority, message?.attempt, message?.bytes.byteLength], [7, 1, 3])
        assert.deepEqual(
          [others.length, (await stage.driver.stats()).enqueuedTotal],
          [0, answer === 'replaced' ? 1 : 2],
        )
      },
    )
  }),
)

const CANCELS = inEach(
  'a cancel ends a waiting message, marks a claimed one, and leaves an ended one alone',
  {
    ready: ['cancelled', 'cancelled'],
    delayed: ['cancelled', 'cancelled'],
    claimed: ['cancelling', 'claimed'],
    dead: ['finished', 'dead'],
    acked: ['finished', 'acked'],
    forwarded: ['finished', 'forwarded'],
    cancelled: ['finished', 'cancelled'],
    expired: ['finished', 'expired'],
    purged: ['unknown', 'purged'],
  } as const,
  async (stage, [answer, where]) => {
    assert.equal(await stage.driver.cancel('a', stage.token()), answer)
    stage.isCancelled = answer === 'cancelling'
    await stage.endsIn(where)
  },
)

const RETRIES: readonly Scenario[] = [
  ...inEach(
    'a retry makes a delayed, claimed or dead message ready, and leaves the others alone',
    {
      ready: ['ready', 'ready'],
      delayed: ['promoted', 'ready'],
      claimed: ['reclaimed', 'ready'],
      dead: ['requeued', 'ready'],
      acked: ['finished', 'acked'],
      forwarded: ['finished', 'forwarded'],
      cancelled: ['finished', 'cancelled'],
      expired: ['finished', 'expired'],
      purged: ['unknown', 'purged'],
    } as const,
    async (stage, [answer, where]) => {
      assert.equal(await stage.driver.retry?.('a', stage.token()), answer)
      await stage.endsIn(where)
    },
  ),

  scenario('a retry ends a claim without an attempt, ends a cancelled message, and leaves a take alone', (bench) =>
    claimed(bench, async (stage, claim, { cancelRequested, take }) => {
      assert.equal(await stage.driver.retry?.('a', stage.token()), take || cancelRequested ? 'finished' : 'reclaimed')
      assert.deepEqual(await stage.settle(claim, { kind: 'ack' }), { state: take ? 'acked' : 'stale' })
      if (take || cancelRequested) return stage.endsIn(take ? 'acked' : 'cancelled')
      const next = await stage.one()
      assert.deepEqual([next.attempt, next.deliveryCount, next.lostLeases], [1, 2, undefined])
      await stage.endsIn('claimed')
    }),
  ),
].map((row) => ({ ...row, needs: havingVerb('retry') }))

const NO_CLAIM: Pick<Claim, 'id' | 'token'> = { id: 'a', token: 'no live claim has it' }
const ENDS: readonly End[] = [
  { kind: 'ack' },
  { kind: 'release', delivered: false },
  { kind: 'requeue', delayMs: 0, countAttempt: true },
  { kind: 'dead-letter', reason: REASON },
]

const STALE = inEach(
  'a settlement and a renewal with a token that is not the live one change nothing',
  Object.fromEntries(Object.keys(STATES).map((state) => [state, true])),
  async (stage, _, state) => {
    for (const end of ENDS) assert.deepEqual(await stage.settle(NO_CLAIM, end), { state: 'stale' })
    const [renewal] = await stage.driver.renew([{ ...NO_CLAIM, leaseMs: 1_000 }])
    assert.equal(renewal?.state, 'stale')
    await stage.endsIn(state)
  },
)

const HELD = ['ready', 'delayed', 'claimed', 'dead'] as const

const PURGES = inEach(
  'a purge of all states deletes every stored message, and leaves the outcomes',
  { ready: 1, delayed: 1, claimed: 1, dead: 1, acked: 0, forwarded: 0, cancelled: 0, expired: 0 },
  async (stage, count, state) => {
    assert.equal(await stage.driver.purge(HELD, 10, stage.token()), count)
    await stage.endsIn(count === 1 ? 'purged' : state)
  },
)

const DEAD_LETTERS = (['purgeDead', 'requeueDead'] as const).flatMap((verb) =>
  inEach(
    `${verb} changes a dead message, and none in another state`,
    Object.fromEntries(Object.keys(STATES).map((state) => [state, state === 'dead'])),
    async (stage, isDead, state) => {
      assert.deepEqual(await stage.driver[verb](['a', 'nobody', 'a'], stage.token()), [isDead, false, false])
      if (!isDead) return stage.endsIn(state)
      if (verb === 'purgeDead') return stage.endsIn('purged')
      const [message] = await stage.listed('ready')
      assert.deepEqual([message?.attempt, message?.deliveryCount, message?.lastError], [1, 0, undefined])
      await stage.endsIn('ready')
    },
  ),
)

const CLAIMS = inEach(
  'a claim gets a ready message, and none in another state or during a pause',
  Object.fromEntries(Object.keys(STATES).map((state) => [state, state === 'ready'])),
  async (stage, isReady, state) => {
    await stage.driver.pause()
    assert.deepEqual(await stage.claim(1), [], 'the queue is paused')
    await stage.driver.resume()
    const [claim] = await stage.claim(1, { consumer: 'somebody' })
    assert.equal(claim !== undefined, isReady)
    if (!isReady) return stage.endsIn(state)
    assert.deepEqual([claim?.attempt, claim?.deliveryCount], [1, 1])
    const [shown] = await stage.listed('claimed')
    assert.deepEqual([shown?.consumer, shown?.leaseExpiresAt], ['somebody', claim?.leaseExpiresAt])
    await stage.endsIn('claimed')
  },
)

export const lifecycle: Concern = {
  name: 'the life of a message',
  scenarios: [
    ...ENQUEUES,
    ...CLAIMS,
    ...CANCELS,
    ...RETRIES,
    ...STALE,
    ...SETTLEMENTS,
    ...FORWARDS,
    RENEWAL,
    END_OF_LEASE,
    ...PURGES,
    ...DEAD_LETTERS,
  ],
}
