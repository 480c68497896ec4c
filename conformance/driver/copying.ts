/**
 * The verbs of `millrace copy`: an export shows all of a message and changes nothing, and an import stores it as it is.
 */
import assert from 'node:assert/strict'
import {
  DEFAULT_SETTINGS,
  EXPORTED_STATES,
  type ExportedMessage,
  type ExportedState,
  type QueueDriver,
} from '../../src/contract/driver/driver.ts'
import { type Bench, type Concern, havingVerb, scenario } from '../kit.ts'
import { onStage, type Stage } from './lifecycle-stage.ts'

const LONG_AGO = Date.UTC(2020, 0)
const FAR_AHEAD = Date.UTC(2200, 0)
const NEVER_DUE = Date.UTC(9999, 11, 31)
const ONE_AT_A_TIME = { perKey: { concurrency: 1, whenFailed: 'wait' } } as const
const CLAIMED = {
  state: 'claimed',
  dueAt: LONG_AGO,
  deliveryCount: 1,
  claim: { isAtMostOnce: false, isCancelRequested: false },
} as const
const DEAD = { state: 'dead', death: { at: LONG_AGO + 5, reason: 'no paper', attempts: 2, stack: 'at print' } } as const

function exported(id: string, fields: Partial<ExportedMessage> = {}): ExportedMessage {
  const life = { enqueuedAt: LONG_AGO, arrivedAt: LONG_AGO, attempt: 1, deliveryCount: 0, returns: 0, errors: [] }
  return { id, state: 'ready', bytes: Buffer.from(id), priority: 0, whenExpired: 'drop', ...life, ...fields }
}

function verbsOf({ driver }: Stage): Required<QueueDriver> {
  return driver as Required<QueueDriver>
}

/** Imports each message in a call of its own. */
async function importAll(stage: Stage, messages: readonly ExportedMessage[], fence = 0): Promise<void> {
  for (const [index, message] of messages.entries()) {
    const previous = messages[index - 1]
    const previousId = previous?.state === message.state ? previous.id : undefined
    await verbsOf(stage).importMessages({ messages: [message], previousId, fence })
  }
}

async function exportAll(stage: Stage, states: readonly ExportedState[] = EXPORTED_STATES): Promise<ExportedMessage[]> {
  const all: ExportedMessage[] = []
  for (const state of states) {
    let page = await verbsOf(stage).exportMessages({ state, limit: 2 })
    for (all.push(...page.items); page.next !== undefined; all.push(...page.items))
      page = await verbsOf(stage).exportMessages({ state, limit: 2, after: page.next })
  }
  return all
}

/** Leaves out the fields without a value, and the class of the bytes. */
function plain(messages: readonly ExportedMessage[]): unknown {
  const texts = messages.map(({ bytes, cursor, ...message }) => ({
    ...message,
    bytes: Buffer.from(bytes).toString('hex'),
    cursor: cursor && Buffer.from(cursor).toString(),
  }))
  return JSON.parse(JSON.stringify(texts))
}

function keepsEveryField(bench: Bench): Promise<void> {
  const tried: Partial<ExportedMessage> = {
    ...{ bytes: Buffer.from([0, 255, 10]), priority: 7, key: 'kü', headers: { trace: '1' }, enqueuedAt: LONG_AGO - 9 },
    ...{ ttlMs: 60_000, whenExpired: 'dead-letter', attempt: 3, deliveryCount: 4, returns: 1, errors: ['one', 'two'] },
    ...{ log: [{ at: LONG_AGO, attempt: 1, text: 'begun' }], cursor: Buffer.from('{"page":2}') },
    ...(bench.features.outageMarks && { outage: { since: LONG_AGO, calls: 9, delivery: 3, expiresAt: FAR_AHEAD } }),
    ...(bench.features.retryMarks && { retryMark: { since: LONG_AGO, delivery: 3, after: 'failure', attempts: 4 } }),
  }
  const messages = [
    exported('claimed', { ...tried, ...CLAIMED, claim: { isAtMostOnce: true, isCancelRequested: true } }),
    exported('overdue', { state: 'delayed', dueAt: LONG_AGO }),
    exported('delayed', { ...tried, state: 'delayed', dueAt: FAR_AHEAD }),
    exported('expired', { ttlMs: 1 }),
    exported('empty', { bytes: Buffer.alloc(0) }),
    exported('ready', tried),
    exported('dead', { ...tried, ...DEAD }),
  ]
  return onStage(bench, {}, async (stage) => {
    await importAll(stage, messages)
    assert.deepEqual(plain(await exportAll(stage)), plain(messages))
    const { items } = await verbsOf(stage).exportMessages({ ids: [...messages.map(({ id }) => id), 'unknown'] })
    assert.deepEqual(new Set(plain(items) as []), new Set(plain(messages) as []))
    assert.deepEqual((await verbsOf(stage).exportQueue()).counts, { claimed: 1, delayed: 2, ready: 3, dead: 1 })
    await stage.has({ ready: 3, delayed: 1, dead: 1, cancelledTotal: 1, expiredTotal: 1, enqueuedTotal: 7 })
  })
}

function exportsTheQueue(bench: Bench): Promise<void> {
  return onStage(bench, ONE_AT_A_TIME, async (stage) => {
    await stage.put({ id: 'a' }, { id: 'b' })
    const claim = await stage.one()
    await stage.settle(claim, { kind: 'ack' })
    await stage.driver.pause()
    await stage.driver.pause('k')
    const { now, fence, hasInbox = false, ...queue } = await verbsOf(stage).exportQueue()
    assert.deepEqual(queue, {
      ...{ settings: { ...DEFAULT_SETTINGS, ...ONE_AT_A_TIME }, paused: true, pausedKeys: ['k'], handled: 1 },
      counts: { claimed: 0, delayed: 0, ready: 1, dead: 0 },
    })
    assert.ok(fence >= claim.fence && now >= claim.enqueuedAt && !hasInbox)
    assert.deepEqual((await verbsOf(stage).exportMessages({ ids: ['a'] })).items, [])
  })
}

function keepsTheOrder(bench: Bench): Promise<void> {
  return onStage(bench, {}, async (stage) => {
    const ready = ['z', 'y', 'x'].map((id) => exported(id))
    await importAll(stage, [exported('zz', CLAIMED), ...ready, exported('w', { arrivedAt: Date.now() + 3_600_000 })])
    await stage.put({ id: 'new' })
    assert.deepEqual(await stage.order(), ['zz', 'z', 'y', 'x', 'w', 'new'])
  })
}

function holdsItsKey(bench: Bench): Promise<void> {
  return onStage(bench, ONE_AT_A_TIME, async (stage) => {
    const waiting = exported('waiting', { key: 'k', state: 'delayed', dueAt: FAR_AHEAD, deliveryCount: 1 })
    await importAll(stage, [waiting, exported('behind', { key: 'k' }), exported('other', { key: 'l' })])
    assert.equal((await stage.one()).id, 'other')
    assert.deepEqual(await stage.claim(9), [])
    await stage.driver.retry?.('waiting', stage.token())
    assert.equal((await stage.one()).id, 'waiting')
  })
}

function endsTheLease(bench: Bench): Promise<void> {
  return onStage(bench, { maxDeliveries: 2 }, async (stage) => {
    const followUp = exported('@again/followed', { state: 'delayed', dueAt: NEVER_DUE })
    const claims = [{ id: 'first' }, { id: 'last', attempt: 2 }, { id: 'followed' }]
    await importAll(stage, [...claims.map(({ id, ...fields }) => exported(id, { ...CLAIMED, ...fields })), followUp])
    const claimed = (await stage.claim(9)).map(({ id, attempt, bytes }) => [id, attempt, Buffer.from(bytes).toString()])
    assert.deepEqual(claimed, [
      ['first', 2, 'first'],
      ['followed', 1, '@again/followed'],
    ])
    assert.equal((await stage.driver.outcome('last', false)).state, 'dead')
  })
}

function keepsALiveClaim(bench: Bench): Promise<void> {
  return onStage(bench, ONE_AT_A_TIME, async (stage) => {
    await importAll(stage, [
      exported('held', { ...CLAIMED, key: 'k', dueAt: FAR_AHEAD }),
      exported('next', { key: 'k' }),
    ])
    assert.deepEqual(await stage.claim(9), [])
    await stage.driver.cancel('held', stage.token())
    await stage.driver.retry?.('held', stage.token())
    assert.equal((await stage.one()).id, 'next')
  })
}

function passesLimits(bench: Bench): Promise<void> {
  const limits = { maxLength: 1, maxBytes: 1, maxPayloadBytes: 1, whenFull: 'dropOldest', maxClaimed: null } as const
  return onStage(bench, { limits }, async (stage) => {
    const messages = ['one', 'two', 'three'].map((id) => exported(id))
    await importAll(stage, messages.slice(0, 2))
    await importAll(stage, messages)
    await stage.has({ ready: 3, enqueuedTotal: 3 })
    assert.equal(await verbsOf(stage).usedBytes(), 11)
  })
}

function replacesAnOutcome(bench: Bench): Promise<void> {
  return onStage(bench, {}, async (stage) => {
    await stage.put({ id: 'a' })
    await stage.driver.cancel('a', stage.token())
    await importAll(stage, [exported('a')])
    assert.deepEqual(plain(await exportAll(stage)), plain([exported('a')]))
  })
}

function raisesTheFence(bench: Bench): Promise<void> {
  return onStage(bench, {}, async (stage) => {
    const fence = 2 ** 52
    await importAll(
      stage,
      ['a', 'b', 'c', 'd'].map((id) => exported(id)),
      fence,
    )
    const claims = await stage.claim(4)
    assert.deepEqual(
      claims.map((claim) => claim.fence - fence),
      [1, 2, 3, 4],
    )
    for (const claim of claims) assert.equal((await stage.settle(claim, { kind: 'ack' })).state, 'acked')
  })
}

function boundsAPage(bench: Bench): Promise<void> {
  return onStage(bench, {}, async (stage) => {
    await stage.put(...['a', 'b', 'c'].map((id) => ({ id, bytes: Buffer.alloc(600_000) })))
    const { items, next = '' } = await verbsOf(stage).exportMessages({ state: 'ready', limit: 9 })
    const rest = await verbsOf(stage).exportMessages({ state: 'ready', limit: 9, after: next })
    assert.deepEqual(
      [items, rest.items].map((page) => page.map(({ id }) => id)),
      [['a', 'b'], ['c']],
    )
  })
}

export const copying: Concern = {
  name: 'copying',
  needs: havingVerb('importMessages'),
  scenarios: [
    scenario('an export answers each field of an imported message, and neither does what is due', keepsEveryField),
    scenario('an export has the settings, the pauses and the counts of a queue, but no outcome', exportsTheQueue),
    scenario('imported messages of one millisecond keep their order, and a new one comes last', keepsTheOrder),
    scenario('an imported message that waits for its retry holds the place of its key', holdsItsKey),
    scenario('an imported claim ends as a lost lease does, and its follow-up takes its place', endsTheLease),
    scenario('an imported claim counts for its key while its lease lasts, and a retry can end it', keepsALiveClaim),
    scenario('no limit refuses or drops an imported message, and a repeat stores nothing', passesLimits),
    scenario('an imported message takes the place of an outcome', replacesAnOutcome),
    scenario('the claims after an import have higher fences than those of the source', raisesTheFence),
    scenario('a page of an export ends at its size in bytes', boundsAPage),
  ],
}
