import { beforeEach, expect, it } from 'vitest'
import type { KeyValue } from '../../../src/sources/etcd/client/client.ts'
import { Keys } from '../../../src/sources/etcd/records.ts'
import { WaitList } from '../../../src/sources/etcd/wait-list.ts'
import { HandClock } from '../../support/hand-clock.ts'
import { tick } from '../../support/wait.ts'

const keys = new Keys('orders')
let clock: HandClock
let waitList: WaitList

beforeEach(() => {
  clock = new HandClock()
  waitList = new WaitList(keys, 'own', clock)
  waitList.isWatched = true
})

function place(name: string, revision: number, waitMs = 20): KeyValue {
  return { key: keys.waitList + name, value: Buffer.from(String(waitMs)), revision }
}

/** Waits in this wait list. The returned function lets time pass, and says whether our turn has come. */
function waitIn(...places: KeyValue[]): (ms: number) => Promise<boolean> {
  waitList.update(places, true)
  let isTurn = false
  void waitList.awaitTurn().then(() => {
    isTurn = true
  })
  return (ms) => {
    clock.advance(ms)
    return tick().then(() => isTurn)
  }
}

it('a process waits for the one ahead of it for a second at most, also after a long outage', async () => {
  for (let outages = 0; outages < 5; outages += 1) waitList.recordDuration(10_000)
  const isTurnAfter = waitIn(place('other', 1))
  expect(await isTurnAfter(1_000)).toBe(true)
})

it.each([
  ['first', 'second'],
  ['second', 'first'],
])('a process keeps its place until the %s and then the %s have written, however slowly', async (early, late) => {
  const isTurnAfter = waitIn(place('first', 1), place('second', 2), place('own', 3))
  expect(await isTurnAfter(15)).toBe(false)
  waitList.onChange(keys.waitList + early, 4)
  expect(await isTurnAfter(15)).toBe(false)
  waitList.onChange(keys.waitList + late, 5)
  expect(await isTurnAfter(0)).toBe(true)
})

it('a process waits as long as a place asks, and then removes the first of the wait list', async () => {
  const isTurnAfter = waitIn(place('far', 1, 500), place('near', 2))
  expect(await isTurnAfter(499)).toBe(false)
  expect(await isTurnAfter(1)).toBe(true)
  expect(waitList.opsOnCommit).toEqual([{ delete: `${keys.waitList}far` }])
})

it('a process does not wait longer because those behind it write', async () => {
  const isTurnAfter = waitIn(place('gone', 1), place('own', 2), place('behind', 3))
  expect(await isTurnAfter(15)).toBe(false)
  waitList.onChange(`${keys.waitList}behind`, 4)
  expect(await isTurnAfter(5)).toBe(true)
})

it('a process does not wait for a write that the watch has shown before the answer of its own transaction', async () => {
  waitList.onChange(`${keys.waitList}other`, 3)
  const isTurnAfter = waitIn(place('other', 1))
  expect(await isTurnAfter(0)).toBe(true)
})
