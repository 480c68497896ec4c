/** Shrinks a scenario that is a tree of plain data. The trees of `fc.letrec` would keep their depth when they shrink. */
import * as fc from 'fast-check'
import { Random } from '../../support/random.ts'

export interface Shape<Scenario> {
  /** The fields that a scenario can do without. */
  readonly optional: readonly string[]
  /** The fields that can count down to 0. */
  readonly counts: readonly string[]
  /** The lists that can stand in the place of an item, such as the statements inside a loop. */
  innerOf(item: never): readonly (readonly unknown[])[]
  isValid(scenario: Scenario): boolean
}

export class Scenarios<Scenario> extends fc.Arbitrary<Scenario> {
  readonly draw: (random: Random) => Scenario
  readonly shape: Shape<Scenario>

  constructor(draw: (random: Random) => Scenario, shape: Shape<Scenario>) {
    super()
    this.draw = draw
    this.shape = shape
  }

  generate(random: fc.Random): fc.Value<Scenario> {
    return new fc.Value(this.draw(new Random(random.nextInt(-(2 ** 31), 2 ** 31 - 1))), undefined)
  }

  canShrinkWithoutContext(_: unknown): _ is Scenario {
    return false
  }

  shrink(scenario: Scenario): IteratorObject<fc.Value<Scenario>> {
    return (this.#simpler(scenario) as Generator<Scenario>)
      .filter(this.shape.isValid)
      .map((each) => new fc.Value(each, undefined))
  }

  /** Each copy of the data that lacks one item or one optional field, or has the inside of an item in its place. */
  *#simpler(data: unknown): Generator<unknown> {
    if (Array.isArray(data)) yield* this.#simplerArrays(data)
    else if (typeof data === 'object' && data !== null) yield* this.#simplerObjects(data)
  }

  *#simplerArrays(items: readonly unknown[]): Generator<unknown> {
    for (const index of items.keys()) yield items.toSpliced(index, 1)
    for (const [index, item] of items.entries()) {
      for (const inner of this.shape.innerOf(item as never)) yield items.toSpliced(index, 1, ...inner)
      for (const each of this.#simpler(item)) yield items.with(index, each)
    }
  }

  *#simplerObjects(object: object): Generator<unknown> {
    for (const [key, value] of Object.entries(object)) {
      if (this.shape.optional.includes(key) && value !== undefined) yield { ...object, [key]: undefined }
      if (this.shape.counts.includes(key) && value > 0) yield { ...object, [key]: value - 1 }
      for (const each of this.#simpler(value)) yield { ...object, [key]: each }
    }
  }
}
