/** Each public call waits for a locked file. After `busyTimeoutMs` it fails, and never answers as if the store were empty. */
import { BackendUnavailableError, SettlementUnknownError } from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readSnapshot } from '../../../support/releases/surface/entries.ts'
import {
  BUSY_TIMEOUT_MS,
  copyOf,
  fillShop,
  inHeldTime,
  LOCKED,
  LOCKS,
  objectsOn,
  pass,
  passUntilEnd,
  watch,
} from '../../../support/sources/sqlite/locked-file/shop.ts'
import { backendOn } from '../../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { CONSUMERS, REQUESTS, SETTLEMENTS } from './calls.ts'

ignoreStalls()

const CALLS = { ...REQUESTS, ...CONSUMERS, ...SETTLEMENTS }
/** An extension is repeated for as long as its lease lasts. */
const outlasts = (name: string) => name in CONSUMERS || name === 'Delivery.extend'
/** A consumer names the first sign of an outage, and the silence of a claim comes before its refusal. */
const causeOf = (name: string) => (/^Queue\.(try)?(receive|take)/i.test(name) ? 'does not answer' : LOCKED)

it('the tables have each call of the public types', () => {
  const method = /^(Backend|DeadLetters|Delivery|Queue|Topic|workflow\/(Schedules|Workflow))\.(class\.)?@?\w+\(\)$/
  const isCall = ([path, { direction, types }]) =>
    method.test(path) || (/^(upgrade\/)?\w+\(\)$/.test(path) && direction === 'out' && types[0].startsWith('Promise'))
  const leftOut = [
    // These calls make no request of their own.
    /\.(close|@asyncDispose|nack|enqueueMany|canReach|advance|log|progress|input)$|^(refused|replied|Queue\.@asyncIterator)$/,
    // These calls use the connection of their caller, with its own timeout.
    /(In|Within)$/,
  ]
  const names = [...readSnapshot()].filter(isCall).map(([path]) => path.slice(0, -2))
  const listed = new Set(Object.keys(CALLS).map((name) => name.split(',')[0]))
  expect([...listed].sort()).toEqual(names.filter((name) => !leftOut.some((pattern) => pattern.test(name))).sort())
})

/** Starts each call on a copy of the shop, behind a lock. */
async function startAll(shop: string, lock = (_path: string) => () => {}) {
  const prepared: { name: string; warnings: string[]; start(): Promise<unknown>; unlock(): void }[] = []
  for (const [name, call] of Object.entries(CALLS)) {
    // A connection that has made a claim keeps all others from taking the whole file.
    if (name in SETTLEMENTS && lock === LOCKS['a closing connection']) continue
    const [path, warnings] = [copyOf(shop), [] as string[]]
    const backend = backendOn(path, { busyTimeoutMs: BUSY_TIMEOUT_MS })
    const objects = objectsOn(backend, ({ code }) => warnings.push(code))
    // Some calls leave a claim, whose grace the close of the backend would wait out.
    onTestFinished(async () => void (await objects.orders.close({ graceMs: 0 })))
    if (name in SETTLEMENTS) await objects.refused.size()
    const given = name in SETTLEMENTS ? [await objects.orders.tryReceive(), objects] : [objects]
    prepared.push({ name, warnings, start: async () => call(...given), unlock: lock(path) })
  }
  return prepared.map(({ start, ...rest }) => Object.assign(watch(start()), rest))
}

let usualEnds: Record<string, { answer: string; warnings: string[] }> | undefined

/** Finds what each call answers without a lock. */
async function findUsualEnds(shop: string) {
  if (usualEnds) return usualEnds
  const calls = await startAll(shop)
  await passUntilEnd(100, calls)
  for (const { name, end } of calls) expect(end.error, name).toBeUndefined()
  usualEnds = Object.fromEntries(
    calls.map(({ name, end, warnings }) => [name, { answer: end.answer, warnings: [...warnings] }]),
  )
  return usualEnds
}

function expectRefusal(name: string, { error, afterMs }): void {
  expect.soft(error, name).toBeInstanceOf(name in SETTLEMENTS ? SettlementUnknownError : BackendUnavailableError)
  if (name in REQUESTS) expect.soft(error?.message, name).toContain(causeOf(name))
  expect.soft(afterMs, name).toBeGreaterThanOrEqual(BUSY_TIMEOUT_MS)
}

describe.each(Object.entries(LOCKS))('behind the lock of %s', { timeout: 180_000 }, (holder, lock) => {
  it('each call waits for 300 ms, and gives its usual answer without a warning', async () => {
    const shop = await fillShop()
    await inHeldTime(async () => {
      const usual = await findUsualEnds(shop)
      const calls = await startAll(shop, lock)
      for (const ms of [0, 100, 100, 100]) await pass(ms)
      const early = calls.filter(({ end }) => end).map(({ name }) => name)
      for (const { unlock } of calls) unlock()
      await passUntilEnd(100, calls)
      for (const { name, end, warnings } of calls)
        expect.soft({ answer: end.answer ?? String(end.error), warnings }, name).toEqual(usual[name])
      if (holder === 'a closing connection') expect(early, 'no call can answer before the lock ends').toEqual([])
    })
  })

  it('each request fails after busyTimeoutMs, and each consumer outlasts the lock', async () => {
    const shop = await fillShop()
    await inHeldTime(async () => {
      const usual = await findUsualEnds(shop)
      const calls = await startAll(shop, lock)
      await pass(0)
      await passUntilEnd(
        1_000,
        calls.filter(({ name }) => !outlasts(name)),
      )
      for (const { unlock } of calls) unlock()
      await passUntilEnd(100, calls)
      for (const { name, end } of calls) {
        // A writer does not stop a plain read.
        const hasAnswer = outlasts(name) || (holder === 'a writer' && !end.error)
        if (hasAnswer) expect.soft(end.answer ?? String(end.error), name).toBe(usual[name].answer)
        else expectRefusal(name, end)
      }
    })
  })
})
