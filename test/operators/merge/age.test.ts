import { describe, expect, it } from 'vitest'
import { Age } from '../../../src/operators/merge/age.ts'

/** The claims of messages that have waited so long, from a store whose clock shows 5,000. */
const waited = (...times: number[]) =>
  times.map((ms) => ({ claim: { enqueuedAt: 5_000 - ms, leaseMs: 100, leaseExpiresAt: 5_100 } }))

describe('the next message of a merged source', () => {
  it('has no age before the first answer', () => {
    const age = new Age()
    age.onReady(100)
    expect(age.since).toBeUndefined()
  })

  it.each([
    ['is as old as the last message of a full answer', waited(70, 30), 70],
    ['is new after a short answer', waited(70), 100],
    ['is new after an empty answer', waited(), 100],
    ['is new if the broker keeps no times', waited(Number.NaN, Number.NaN), 100],
    ['does not come from the future', waited(-9, -9), 100],
  ])('%s', (_, granted, since) => {
    const age = new Age()
    age.onAnswer(2, granted, 100)
    expect(age.since).toBe(since)
  })

  it.each([
    ['gets younger with a later message', 20, 180],
    ['does not get older with a retry', 190, 70],
  ])('%s', (_, waitedMs, since) => {
    const age = new Age()
    age.onAnswer(1, waited(30), 100)
    age.onAnswer(1, waited(waitedMs), 200)
    expect(age.since).toBe(since)
  })

  it.each([
    ['has arrived when an empty source first wants to claim again', waited(), 200],
    ['keeps its age when a source with a backlog wants to claim again', waited(30), 70],
  ])('%s', (_, granted, since) => {
    const age = new Age()
    age.onAnswer(1, granted, 100)
    age.onReady(200)
    age.onReady(300)
    expect(age.since).toBe(since)
  })
})
