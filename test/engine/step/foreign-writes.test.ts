/** Other code changes the objects of a payload while its call fails. Millrace writes into none of those objects. */
import { batch, flatMapPayload, mapPayload, mergeMap, mergeMapSettled, Outage, outlastOutages } from 'millrace'
import { marbles } from 'millrace/testing'
import { tap } from 'rxjs'
import { describe, expect, it } from 'vitest'
import { upTo, wait } from '../../support/pipelines.ts'
import { fileOf, listed } from '../../support/splits/kit.ts'

class Subscriber {
  isSubscribed = true
}

class SecretSubscriber extends Subscriber {
  readonly #address = 'ada@example.com'
  get address() {
    return this.#address
  }
}

describe.each([
  ['an object inside a row', () => ({ isSubscribed: true }), (subscriber) => ({ text: 'news', subscriber })],
  ['a row', () => ({ isSubscribed: true }), (subscriber) => subscriber],
  ['an instance', () => new Subscriber(), (subscriber) => ({ subscriber })],
  ['an instance with a private field', () => new SecretSubscriber(), (subscriber) => ({ subscriber })],
])('a write to %s stays', (_, newSubscriber, rowOf) => {
  /** All people unsubscribe during the second call, and that call then throws `error`. */
  function newsletter(error) {
    const subscribers = upTo(6).map(newSubscriber)
    let calls = 0
    const send = mergeMap(async () => {
      await wait(10)
      if (++calls !== 2) return
      for (const subscriber of subscribers) subscriber.isSubscribed = false
      throw error
    }, 1)
    const subscribed = () => subscribers.filter(({ isSubscribed }) => isSubscribed)
    return { rows: () => subscribers.map(rowOf), send, subscribed }
  }

  it.each([
    ['an outage', outlastOutages(), new Outage('closed')],
    ['the search of a failed batch', batch({ size: 3, withinMs: 5 }), new Error('a conflict')],
  ])('in %s', (_, operator, error) =>
    marbles(async (helpers) => {
      const { work, state } = await fileOf(helpers, 0)
      const { rows, send, subscribed } = newsletter(error)
      await work([flatMapPayload(rows), operator, send])
      expect([await state(), subscribed()]).toEqual(['done', []])
    }),
  )

  it('when the row is set aside', () =>
    marbles(async (helpers) => {
      const { work, badRows } = await fileOf(helpers, 0)
      const { rows, send, subscribed } = newsletter(new Error('no such address'))
      await work([flatMapPayload(rows, { setAside: { to: badRows, when: () => true } }), send])
      expect([(await listed(badRows.peek())).length, subscribed()]).toEqual([1, []])
    }))
})

it('after an outage, the call for a whole message sees the write', () =>
  marbles(async (helpers) => {
    const { work } = await fileOf(helpers, 0)
    const [subscriber, seen] = [{ isSubscribed: true }, []]
    void wait(5).then(() => (subscriber.isSubscribed = false))
    const send = ({ payload }) => seen.push(payload.isSubscribed) === 1 && Promise.reject(new Outage('closed'))
    await work([outlastOutages(), mapPayload(() => subscriber, { concurrency: 1 }), mergeMap(send, 1)])
    expect(seen).toEqual([true, false])
  }))

describe('the copy of a row', () => {
  /** Each call runs `change`, and the second of two rows meets one outage. Returns the payloads of both calls for that row. */
  async function repeat(newRow, change) {
    const [payloads, ends, warned] = [[], [], []]
    await marbles(async (helpers) => {
      const { work, warnings } = await fileOf(helpers, 0)
      function save({ payload }) {
        change(payload)
        if (payloads.push(payload) === 2) throw new Outage('closed')
      }
      const split = flatMapPayload(() => upTo(2).map(newRow))
      await work([outlastOutages(), split, mergeMapSettled(save, { concurrency: 1 }), tap((end) => ends.push(end))])
      warned.push(...warnings)
    })
    return { first: payloads[1], last: payloads.at(-1), calls: payloads.length, end: ends.at(-1), warned }
  }
  const toCents = ({ line }) => (line.price *= 100)

  it('shares each unchanged object with the original, and the process warns of the copy', async () => {
    const { first, last, end, warned } = await repeat(() => ({ line: { price: 5 }, user: {} }), toCents)
    expect([first.line.price, last.line.price]).toEqual([500, 500])
    expect(last.user).toBe(first.user)
    expect(end.delivery.payload).toBe(last)
    expect(warned).toContainEqual(expect.stringContaining('do not reach the original'))
  })

  it('leads to the same copy by each path, also through frozen objects and cycles', async () => {
    function newRow() {
      const line = { price: 5, row: {} }
      line.row = Object.freeze({ line, byName: new Map([['line', line]]), all: Object.freeze([line]) })
      return line.row
    }
    const { last } = await repeat(newRow, toCents)
    expect([...new Set([last.line, last.byName.get('line'), last.all[0], last.line.row.line])]).toHaveLength(1)
    expect(last.line.price).toBe(500)
  })

  it('keeps classes, getters and the named fields of an array', async () => {
    class Lines extends Array {
      currency = 'CHF'
    }
    const newRow = () => ({
      lines: Lines.of({ price: 5 }),
      get line() {
        return this.lines[0]
      },
    })
    const { last, calls } = await repeat(newRow, toCents)
    expect([last.lines.constructor, last.lines.currency, last.line.price, calls]).toEqual([Lines, 'CHF', 500, 3])
  })

  class Line {
    price = 5
    convert() {
      this.price *= 100
    }
  }
  class PrivateLine extends Line {
    readonly #factor = 100
    override convert() {
      this.price *= this.#factor
    }
  }
  class BoundLine extends Line {
    override convert = () => super.convert()
  }
  const factors = new WeakMap()
  class MappedLine extends Line {
    readonly isKnown = factors.set(this, 100).has(this)
    override convert() {
      this.price *= factors.get(this)
    }
  }

  it.each([
    ['is an instance of the same class', Line, 3],
    ['would lack an inherited private field, so the file starts again', class extends PrivateLine {}, 4],
    ['would call a method of the original, so the file starts again', BoundLine, 4],
    ['would lack its entry in a WeakMap, so the file starts again', MappedLine, 4],
  ])('%s', async (_, Class, expectedCalls) => {
    const { first, last, calls } = await repeat(
      () => new Class(),
      (line) => line.convert(),
    )
    expect([last === first, last.constructor, last.price, calls]).toEqual([false, Class, 500, expectedCalls])
  })
})
