/** Code outside the pipeline that keeps objects of the rows, and writes to those objects. */
import { sleep } from '../../workload/actor.ts'
import { world } from '../world.ts'
import type { Row } from './rows.ts'

export const TARGETS = {
  'the row': (row: Row): object => row,
  'a nested object': (row: Row): object => row.line.tax,
  'an object of the application': (row: Row): object => row.subscriber,
}

export class OtherCode {
  readonly target: keyof typeof TARGETS | undefined
  writes = 0
  /** The last write to each object. */
  readonly #stamps = new Map<object, number>()
  readonly #overwritten = new Set<object>()

  constructor(target: keyof typeof TARGETS | undefined) {
    this.target = target
  }

  /** Writes once: soon enough to meet the call that has got the row, or late enough to meet its wait. */
  async writeLater(row: Row): Promise<void> {
    if (!this.target) return
    const object = TARGETS[this.target](row)
    await sleep(world.current.random.span(row.id % 2 === 0 ? 30 : 3_000))
    this.#check(object)
    this.#stamps.set(Object.assign(object, { stamp: ++this.writes }), this.writes)
  }

  /** Counts the objects that have lost a write. */
  countOverwritten(): number {
    for (const object of this.#stamps.keys()) this.#check(object)
    return this.#overwritten.size
  }

  #check(object: object): void {
    if (this.#stamps.has(object) && Reflect.get(object, 'stamp') !== this.#stamps.get(object))
      this.#overwritten.add(object)
  }
}
