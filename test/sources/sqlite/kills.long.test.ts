/** Processes are killed at random instants while others go on. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type Database from 'better-sqlite3'
import { expect, it } from 'vitest'
import { seeded } from '../../../conformance/wait.ts'
import { bundled } from '../../support/bundled.ts'
import { Child } from '../../support/child.ts'
import { pause } from '../../support/real-time.ts'
import { scaled } from '../../support/scale.ts'
import { backendOn, connect, expectWhole, freshPath, queueOn } from '../../support/sources/sqlite/rig.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import type { Note } from './children/churn.ts'

ignoreStalls()

const KILLS = scaled(16)
/** Starting a process takes most of the time. */
const AT_ONCE = 4

const churn = await bundled(new URL('./children/churn.ts', import.meta.url))

/** Reads the notes of a killed process. Ignores a last line that was cut short. */
function notesIn(log: string): Note[] {
  if (!existsSync(log)) return []
  const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1)
  return lines.map((line) => JSON.parse(line) as Note)
}

/** The states of a message that has ended, by how it was settled. */
const ENDS: Readonly<Record<string, number>> = { ack: 4, deadLetter: 3 }

/** Checks that every confirmed message is stored, and that every confirmed end is final. */
function expectKept(database: Database.Database, notes: readonly Note[]): void {
  const find = database.prepare('SELECT state FROM millrace_messages WHERE id = ?').pluck()
  const stored = notes.flatMap((note) => (note.kind === 'enqueue' && note.answered ? note.ids : []))
  expect(stored.filter((id) => find.get(id) === undefined)).toEqual([])
  expect(ends(notes).filter(({ id, kind }) => find.get(id) !== ENDS[kind])).toEqual([])
  const totals = database.prepare(
    `SELECT (SELECT count(*) FROM millrace_messages) AS held, (SELECT enqueued FROM millrace_queues) AS entered`,
  )
  const { held, entered } = totals.get() as { held: number; entered: number }
  expect(held).toBe(entered)
}

type Delivered = Extract<Note, { kind: 'delivery' }>
type Left = Exclude<Note, { kind: 'delivery' | 'enqueue' }>

function leavings(notes: readonly Note[]): Left[] {
  return notes.filter((note): note is Left => note.kind !== 'delivery' && note.kind !== 'enqueue')
}

/** Returns the settlements that the queue has confirmed, and that ended a message. */
function ends(notes: readonly Note[]): Left[] {
  return leavings(notes).filter(({ kind, answer }) => answer === 'settled' && kind in ENDS)
}

/** Checks that each message had one live claim at a time, and none after its end. */
function expectNoneTwice(notes: readonly Note[]): void {
  const deliveries = notes.filter((note): note is Delivered => note.kind === 'delivery')
  expect(new Set(deliveries.map(({ fence }) => fence)).size).toBe(deliveries.length)
  const latest = new Map<string, Delivered>()
  const left = new Set(leavings(notes).map(({ fence }) => fence))
  for (const delivery of deliveries.sort((a, b) => a.fence - b.fence)) {
    const before = latest.get(delivery.id)
    // After a settlement, also an unconfirmed one, the next claim may come at once. Otherwise the lease must end first.
    if (before && !left.has(before.fence)) expect(delivery.at).toBeGreaterThanOrEqual(before.until)
    latest.set(delivery.id, delivery)
  }
  expect(ends(notes).filter(({ id, fence }) => latest.get(id)?.fence !== fence)).toEqual([])
}

it(
  `${KILLS} kills at any instant lose, repeat and damage nothing`,
  async () => {
    const path = freshPath()
    const queue = queueOn<string>(backendOn(path), { maxDeliveries: 1_000, leaseMs: 250 }, 'churn')
    await queue.configure({ retention: { maxOutcomes: 1_000_000 } })
    const database = connect(path)
    const logs: string[] = []
    const random = seeded(1)
    let started = 0

    async function startAndKill(): Promise<void> {
      started += 1
      const log = join(dirname(path), `${started}.log`)
      logs.push(log)
      const atStart = started % 8 === 0
      const lifeMs = random() * (atStart ? 400 : 40)
      const child = new Child<'working'>(churn, [path, log, String(started)])
      // Some die while they open the file, most while they work.
      if (!atStart) await child.hear()
      await pause(lifeMs)
      await child.kill()
      expectWhole(database)
      expectKept(database, notesIn(log))
    }

    async function killOnAndOn(): Promise<void> {
      while (started < KILLS) await startAndKill()
    }

    await Promise.all(Array.from({ length: AT_ONCE }, killOnAndOn))
    const notes = logs.flatMap(notesIn)
    const answered = notes.filter((note) => note.kind === 'enqueue' && note.answered)
    expect(answered.length).toBeGreaterThan(KILLS)
    expectKept(database, notes)
    expectNoneTwice(notes)

    // The messages of the killed processes come back, and this consumer gets them.
    const source = queue.source({ until: 'idle', leaseMs: 30_000 })
    const seen: string[] = []
    for await (const delivery of source) {
      seen.push(delivery.id)
      await delivery.ack()
    }
    expect(new Set(seen).size).toBe(seen.length)
    expect(await queue.stats()).toMatchObject({ ready: 0, delayed: 0, claimed: 0 })
    expectKept(database, notes)
    expectWhole(database)
  },
  scaled(200_000),
)
