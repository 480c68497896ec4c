import assert from 'node:assert/strict'
import type { BookReply, BookRequest } from '../../src/contract/driver/driver.ts'
import { LIMIT } from '../../src/contract/reserved/names.ts'
import { type Bench, type Concern, havingVerb, type Scenario, scenario } from '../kit.ts'
import { range } from '../wait.ts'
import { Stage } from './lifecycle-stage.ts'

const HOUR_MS = 3_600_000
/** A cost of 1 takes an hour of the pace, so the speed of the machine changes no answer. */
const RATE = { limit: 10, perMs: 10 * HOUR_MS }

type Book = (request: BookRequest, key?: string) => Promise<BookReply>

function turn(cost: number, withinHours: number, catchUpHours = 0): BookRequest {
  return { wish: { kind: 'turn', ...RATE, cost, withinMs: withinHours * HOUR_MS, catchUpMs: catchUpHours * HOUR_MS } }
}

function permit(id: string, cost: number, validHours = 0, withinHours = 0): BookRequest {
  return { wish: { kind: 'permit', ...RATE, id, cost, validMs: validHours * HOUR_MS, withinMs: withinHours * HOUR_MS } }
}

async function answers(reply: Promise<BookReply>, answer: 'granted' | 'refused', waitHours: number): Promise<void> {
  const { isGranted, waitMs } = await reply
  assert.deepEqual([isGranted ? 'granted' : 'refused', Math.round(waitMs / HOUR_MS)], [answer, waitHours])
}

async function onLimit(bench: Bench, play: (book: Book) => Promise<void>): Promise<void> {
  const { driver, name } = new Stage(bench, LIMIT)
  try {
    await play((request, key = '') => driver.book?.(key, request) as Promise<BookReply>)
    assert.ok(!(await bench.backend.queues()).includes(name), 'a limit is not a queue')
  } finally {
    await driver.close()
  }
}

function booking(title: string, play: (book: Book, bench: Bench) => Promise<void>): Scenario {
  return scenario(title, (bench) => onLimit(bench, (book) => play(book, bench)), havingVerb('book'))
}

/** The driver keeps the state of a shared `rateLimit`. */
export const bookings: Concern = {
  name: 'shared limits',
  scenarios: [
    booking('each turn delays the next by its cost, unless it is refused', async (book) => {
      await answers(book(turn(2, 0)), 'granted', 0)
      await answers(book(turn(5, 1)), 'refused', 2)
      await answers(book(turn(3, 2)), 'granted', 2)
      await answers(book(turn(1, 9)), 'granted', 5)
    }),

    booking('turns make up for catchUpMs of unused time, and no more', async (book) => {
      for (const hours of [0, 0, 0, 1]) await answers(book(turn(1, 9, 2)), 'granted', hours)
    }),

    booking('a permit waits until enough others have been over for a window', async (book) => {
      await answers(book(permit('late', 5.5, 3)), 'granted', 0)
      await answers(book(permit('early', 4.5, 1)), 'granted', 0)
      await answers(book(permit('small', 4.5)), 'refused', 11)
      await answers(book(permit('large', 5, 2, 13)), 'granted', 13)
      await answers(book(permit('next', 6)), 'refused', 25)
    }),

    booking('a cost above the limit gets a window to itself', async (book) => {
      await answers(book(permit('first', 25)), 'granted', 0)
      await answers(book(permit('second', 25)), 'refused', 10)
    }),

    booking('wishes at the same time get no more than the limit', async (book) => {
      const replies = await Promise.all(range(25).map((n) => book(permit(`p${n}`, 1))))
      assert.equal(replies.filter(({ isGranted }) => isGranted).length, RATE.limit)
    }),

    booking('many keys at the same time each get their own answers', async (book) => {
      const keys = range(60)
      const wishes = [...keys, ...keys.toReversed()].map((n, nth) => book(permit(`p${nth}`, 6 + n / 100), `k${n}`))
      const granted = (await Promise.all(wishes)).flatMap(({ isGranted, used }, nth) =>
        isGranted ? [[Math.min(nth, 119 - nth), Math.round(100 * (used - 6))]] : [],
      )
      assert.deepEqual(
        granted.sort(([one = 0], [other = 0]) => one - other),
        keys.map((n) => [n, n]),
      )
    }),

    booking('a refused permit delays the turns for some seconds', async (book) => {
      await book(permit('all', 10))
      const refused = await book(permit('more', 1))
      const { isGranted, now, waitMs } = await book(turn(1, 1))
      assert.ok(isGranted && now + waitMs >= refused.now + 4_000)
    }),

    booking('a spent permit counts as it was used, and never for more', async (book) => {
      const { now } = await book(permit('p', 10, 5))
      await book({ spent: [{ id: 'p', cost: 4, until: now + HOUR_MS }] })
      const spent = ['p', 'unknown'].map((id) => ({ id, cost: 9, until: now + 9 * HOUR_MS }))
      assert.equal((await book({ spent })).used, 4)
      await answers(book(permit('q', 7)), 'refused', 11)
      await answers(book({ ...permit('r', 10), spent: [{ id: 'p', cost: 4, until: now - RATE.perMs }] }), 'granted', 0)
    }),

    booking('old permits keep their cost', async (book) => {
      const { now } = await book({})
      for (const n of range(8)) await book(permit(`p${n}`, 1))
      await book({ spent: range(8).map((n) => ({ id: `p${n}`, cost: 1, until: now - (n < 4 ? 6 : 2) * HOUR_MS - n })) })
      await answers(book(permit('six', 6)), 'refused', 4)
      await answers(book(permit('seven', 7)), 'refused', 8)
    }),

    booking('the longest cooldown refuses all wishes, until a request ends it', async (book) => {
      await book({ cooldownMs: 3 * HOUR_MS })
      await answers(book({ ...turn(1, 9), cooldownMs: HOUR_MS }), 'refused', 3)
      await answers(book(permit('p', 1, 0, 9)), 'refused', 3)
      assert.equal(Math.round((await book({})).cooldownMs / HOUR_MS), 3)
      assert.equal((await book({ cooldownMs: 0 })).cooldownMs, 0)
      await answers(book(turn(1, 0)), 'granted', 0)
      await answers(book(permit('q', 10)), 'granted', 0)
    }),

    booking('each name and each key has a state of its own', async (book, bench) => {
      const stateOf = ({ used, limit, perMs }: BookReply): number[] => [used, limit, perMs]
      await book(permit('p', 3), 'a')
      assert.deepEqual(stateOf(await book({}, 'a')), [3, RATE.limit, RATE.perMs])
      assert.deepEqual(stateOf(await book({}, 'A')), [0, 0, 0])
      await onLimit(bench, async (other) => assert.deepEqual(stateOf(await other({}, 'a')), [0, 0, 0]))
    }),
  ],
}
