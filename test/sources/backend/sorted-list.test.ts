import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { SortedList } from '../../../src/sources/backend/sorted-list.ts'
import { scaled } from '../../support/scale.ts'

interface Item {
  readonly key: number
  readonly number: number
}

const compare = (a: Item, b: Item) => a.key - b.key || a.number - b.number

/** A list and a sorted array, side by side. */
class Pair {
  readonly list = new SortedList<Item>(compare)
  sorted: Item[] = []
  #count = 0

  insert(key: number): void {
    this.#count += 1
    const item = { key, number: this.#count }
    this.list.insert(item)
    this.sorted = [...this.sorted, item].sort(compare)
  }

  remove(index: number): void {
    const item = this.sorted[index]
    if (!item) return
    this.list.remove(item)
    this.sorted = this.sorted.filter((other) => other !== item)
  }

  expectEqual(): void {
    expect([this.list.size, this.list.head]).toEqual([this.sorted.length, this.sorted[0]])
    expect(this.list.first(1_000_000)).toEqual(this.sorted)
  }
}

const KINDS = ['append', 'insert', 'insert', 'shift', 'remove'] as const
const STEPS = {
  append: (pair: Pair, _key: number, _pick: number, repeat: number) => {
    for (let times = repeat; times > 0; times -= 1) pair.insert(100)
  },
  insert: (pair: Pair, key: number) => pair.insert(key),
  shift: (pair: Pair) => pair.remove(0),
  remove: (pair: Pair, _key: number, pick: number) => pair.remove(pick % Math.max(1, pair.sorted.length)),
}

describe('SortedList', () => {
  it('stays sorted, whatever is inserted and removed', async () => {
    const step = fc.tuple(fc.constantFrom(...KINDS), fc.nat(40), fc.nat())
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 100 }), fc.constantFrom(1, 300), (steps, repeat) => {
        const pair = new Pair()
        for (const [kind, key, pick] of steps) STEPS[kind](pair, key, pick, repeat)
        pair.expectEqual()
      }),
      { seed: 1, numRuns: scaled(30) },
    )
  })

  it('continues after an item that was removed', () => {
    const pair = new Pair()
    for (let key = 0; key < 1_000; key += 1) pair.insert((key * 7_919) % 1_000)
    const gone = pair.sorted[499] as Item
    pair.remove(499)
    expect(pair.list.first(2, (item) => compare(item, gone) > 0)).toEqual(pair.sorted.slice(499, 501))
    expect(pair.list.first(2, () => false)).toEqual([])
  })
})
