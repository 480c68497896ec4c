/** Each row changes a few facts of the usual case, and gives the answer. `test/features/service-outages` plays these rules in whole pipelines. */
import { describe, expect, it } from 'vitest'
import { patienceMs } from '../../../src/engine/outages/rare/until-empty.js'
import { waitsAfter } from '../../../src/engine/outages/rules/after-failure.js'
import { beforeCall } from '../../../src/engine/outages/rules/before-call.js'
import { followsStore, keyStateOf } from '../../../src/engine/outages/rules/keys.js'
import { placeOfWait } from '../../../src/engine/outages/rules/places.js'

const [MINUTE, HOUR] = [60_000, 3_600_000]

function changed(usual, changes) {
  const facts = structuredClone(usual)
  for (const [name, value] of changes.flatMap(Object.entries))
    facts[name] = typeof value === 'object' ? { ...facts[name], ...value } : value
  return facts
}

const key = { hasKey: true }

describe('the waits after a failure', () => {
  const once = { failures: 1, failingMs: 0, isDown: false }
  const firstRefusal = {
    ...{ symptom: 'down', callMs: 10, lanes: 8, hasKey: false, othersSucceed: false, otherProbes: 0 },
    message: { isNew: true, failingMs: 0, callsWithEffect: 0, repeatsStages: false, keepsPlace: false },
    service: { ...once, otherKeySucceeded: false, followsStore: false },
    worker: once,
  }
  const age = (failingMs) => ({ message: { failingMs, isNew: false } })
  const unclear = (callsWithEffect) => ({ symptom: 'unclear', message: { callsWithEffect } })
  const down = (failures, failingMs = HOUR) => ({ service: { failures, failingMs, isDown: true } })
  const allDown = (failures) => ({ worker: { failures, failingMs: HOUR, isDown: true } })
  const beside = (otherProbes) => ({ othersSucceed: true, otherProbes })
  const [stage, address] = [{ message: { repeatsStages: true } }, { symptom: 'address' }]

  it.each([
    ['a first refusal', [], { inStoreMs: 1_000, inLaneMs: 1_000, serviceMs: undefined, claimGapMs: undefined }],
    ['a refusal after 25 s', [age(25_000)], { inStoreMs: 10_000, inLaneMs: 10_000 }],
    ['a refusal after an hour', [age(HOUR)], { inStoreMs: 30_000, storedCalls: 0 }],
    ['a refusal after timeouts', [unclear(46), { symptom: 'down' }], { inStoreMs: 1_000, inLaneMs: 1_000 }],
    ['the 20th timeout', [unclear(20)], { inStoreMs: 31_948, inLaneMs: 31_948, storedCalls: 20 }],
    ['the 46th timeout', [unclear(46)], { inStoreMs: HOUR }],
    ['a delay that blocks its key', [unclear(46), age(HOUR), { message: { keepsPlace: true } }], { inStoreMs: 30_000 }],
    ['a blip in an old outage', [unclear(46), { message: { blipMs: 0 } }], { inLaneMs: 1_000, inStoreMs: HOUR }],
    ['a repeated stage beside healthy work', [stage, beside(0)], { storedCalls: 1 }],
    ['a repeated stage in an outage for all', [stage], { storedCalls: 0 }],

    ['a key that is refused', [key, down(5)], { serviceMs: 30_000, inLaneMs: 30_000, inStoreMs: 31_000 }],
    ['a key that the store closes', [key, down(5), { service: { followsStore: true } }], { inStoreMs: 1_000 }],
    ['ten messages with a 500', [key, down(10), unclear(1)], { serviceMs: 200 }],
    ['a second 500 of one of them', [key, down(10), unclear(2), age(1_000)], { serviceMs: 2_000 }],
    ['ten calls that hang', [key, down(10), unclear(1), { callMs: 5_000 }], { serviceMs: 10_000 }],
    ['ten hours of 500s for all', [key, down(500, 10 * HOUR), unclear(2), age(1)], { serviceMs: 30_000 }],
    ['the same for one key', [key, down(500, 10 * HOUR), unclear(2), age(1), beside(0)], { serviceMs: 6 * MINUTE }],
    ['ten new dead addresses', [down(10), address], { serviceMs: 200 }],
    ['a known dead address', [down(10), address, age(1)], { serviceMs: 30_000 }],

    ['refusals for all, without keys', [allDown(5)], { claimGapMs: 20, workerMs: 3_750 }],
    ['refusals for 100 keys', [key, allDown(100)], { claimGapMs: 20, workerMs: 250 }],
    ['dead addresses for all', [allDown(5), address], { workerMs: 20 }],
    ['refusals after a stage', [allDown(5), stage], { claimGapMs: 30_000, workerMs: 30_000, inStoreMs: 30_000 }],
    ['500s after a stage', [allDown(5), stage, unclear(1)], { claimGapMs: 20 }],
    [
      'one refused key after a stage',
      [allDown(5), stage, { service: { otherKeySucceeded: true } }],
      { claimGapMs: 20 },
    ],
    ['five dead keys in a quiet night', [key, allDown(5), beside(0)], { workerMs: undefined }],

    ['one of 1,000 dead keys', [key, down(5), beside(1_000)], { serviceMs: 250_000, budgetMs: 250_000 }],
    ['one of 1,000 keys that hang', [key, down(5), beside(1_000), { callMs: 8_000 }], { serviceMs: HOUR }],
    ['one of 1,000 failing messages', [age(HOUR), beside(1_000)], { inStoreMs: 250_000, inLaneMs: 30_000 }],
    ['a young failure among them', [age(4_000), beside(1_000)], { inStoreMs: 8_000 }],
    ['1,000 probes without healthy work', [age(HOUR), { otherProbes: 1_000 }], { inStoreMs: 30_000 }],
  ])('%s', (_, changes, waits) => {
    expect(waitsAfter(changed(firstRefusal, changes), 0)).toMatchObject(waits)
  })

  it('chance shortens a wait by a sixth at most', () => {
    expect(waitsAfter(changed(firstRefusal, [age(HOUR)]), 1).inStoreMs).toBe(25_000)
  })
})

describe('the next message for a failing service', () => {
  const untried = { isFresh: true, claimedAfterMs: 0, service: { isDown: true } }
  const [failed, marked, paced] = [{ hasFailedHere: true }, { isMarked: true }, { hasTurn: true }]
  const [youngKey, allDown] = [{ ...key, keyStaysOpen: true }, { workerWaits: true }]
  const [unclear, lane] = [{ service: { mayBeUp: true } }, { service: { hasWaitingLane: true } }]

  it.each([
    ['an untried message after 500s', [unclear], 'nothing', false],
    ['an untried message of a key that is open', [youngKey], 'nothing', false],
    ['an untried message of a key that is gone', [key], 'next probe', false],
    ['an untried message without a key', [paced, allDown, { claimedAfterMs: -5 }], 'nothing', true],
    ['a message that has failed', [youngKey, failed], 'next probe', false],
    ['a message that was refused elsewhere', [youngKey, marked], 'next probe', false],
    ['a message that got a 500 elsewhere', [unclear, marked], 'nothing', false],
    ['a message that an operator retries', [failed, { isEarly: true }], 'nothing', true],
    ['the probe of a closed key', [key, failed, paced], 'nothing', true],
    ['a probe that another failure has overtaken', [key, paced, { claimedAfterMs: -5 }], 'next probe', false],
    ['a fresh message beside a waiting lane', [paced, lane], 'next round', false],
    ['the same a second later', [paced, lane, { claimedAfterMs: 1_000 }], 'next round', true],
    ['the work in that lane', [failed, lane, { isFresh: false, isEarly: true }], 'next probe', false],
    ['a key that has failed with all others', [key, failed, allDown], 'next round', false],
    [
      'a key that has failed alone',
      [key, failed, allDown, { service: { otherKeySucceeded: true } }],
      'next probe',
      false,
    ],
  ])('%s', (_, changes, waitsFor, opensService) => {
    expect(beforeCall(changed(untried, changes))).toMatchObject({ waitsFor, opensService })
  })
})

describe('the place of a wait', () => {
  const afterStage = { repeatsStages: true, outageMs: MINUTE, lanes: 8, otherWaitingLanes: 3 }
  const [crowded, blip, alone] = [{ otherWaitingLanes: 4 }, { outageMs: 5_000 }, { failsAlone: true }]

  it.each([
    ['a message after a stage', [], 'lane'],
    ['a fresh message', [blip, { isFresh: true }], 'store'],
    ['a wait that would outlast the claim', [blip, { outlastsClaim: true }], 'store'],
    ['a row that a cursor keeps', [{ repeatsStages: false }], 'store'],
    ['the same row in a blip', [blip, { repeatsStages: false }], 'lane'],
    ['a 500 without evidence', [{ mayBePayload: true }], 'store'],
    ['a 500 while others succeed', [{ mayBePayload: true }, alone], 'lane'],
    ['the fifth of eight lanes', [crowded], 'store'],
    ['that lane, if other keys may borrow it', [crowded, { isLaneLent: true }], 'lane'],
    ['that lane, if all need the service', [crowded, { allNeedService: true }], 'lane'],
    ['that lane, if others succeed after all', [crowded, { allNeedService: true }, alone], 'store'],
    ['that lane, in a failing branch of a broadcast', [crowded, { stopsBroadcast: true }], 'lane'],
    ['a row that holds its split', [{ holdsSplit: true }], 'store'],
    ['the same row while others succeed', [{ holdsSplit: true }, alone], 'lane'],
  ])('%s', (_, changes, place) => {
    expect(placeOfWait(changed(afterStage, changes))).toBe(place)
  })
})

it.each([
  [{ isTracked: false, recordMs: HOUR }, 'untracked', false],
  [{ isTracked: true, recordMs: undefined }, 'healthy', true],
  [{ isTracked: true, recordMs: 5 * MINUTE - 1 }, 'failing', false],
  [{ isTracked: true, recordMs: 5 * MINUTE }, 'gone', true],
])('a key with %j is %s', (facts, state, follows) => {
  expect([keyStateOf(facts), followsStore(keyStateOf(facts))]).toEqual([state, follows])
})

it.each([
  [20, 2_500],
  [200, 12.5 * MINUTE],
])("for %i refused messages, a source with until: 'empty' waits %i ms", (messages, ms) => {
  expect(patienceMs(messages, 8)).toBe(ms)
})
