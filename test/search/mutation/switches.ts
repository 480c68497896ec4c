/**
 * The instrumented code calls these switches, as the global `$switches`.
 *
 * A test *reaches* a mutant only if the mutant would change a value there. For example, a test in which `size > 0` is always true
 * cannot notice the mutant that forces it to be true, so that test need not run.
 */

const OPERATIONS = {
  '<': (left: number, right: number) => left < right,
  '<=': (left: number, right: number) => left <= right,
  '>': (left: number, right: number) => left > right,
  '>=': (left: number, right: number) => left >= right,
  '+': (left: number, right: number) => left + right,
  '-': (left: number, right: number) => left - right,
  '*': (left: number, right: number) => left * right,
  '/': (left: number, right: number) => left / right,
  min: Math.min,
  max: Math.max,
  ceil: Math.ceil,
  floor: Math.floor,
}
type Operation = keyof typeof OPERATIONS

export class Switches {
  mutant: number | undefined
  /** Collects the reached mutants during a survey. */
  reached: Set<number> | undefined
  /** No timer can end a loop that blocks the event loop, so the switches ask this function now and then. */
  isOverdue = (): boolean => false
  #steps = 0

  isOn(id: number): boolean {
    this.reached?.add(id)
    if (++this.#steps % 10_000 === 0 && this.isOverdue()) throw new Error('the mutant loops for ever')
    return id === this.mutant
  }

  force(id: number, forced: boolean | undefined, value: unknown): unknown {
    const differs = forced === undefined ? value !== undefined : Boolean(value) !== forced
    return differs && this.isOn(id) ? forced : value
  }

  swap(id: number, from: Operation, to: Operation, ...operands: [number, number]): unknown {
    const value = Reflect.apply(OPERATIONS[from], undefined, operands)
    const swapped = Reflect.apply(OPERATIONS[to], undefined, operands)
    return !Object.is(value, swapped) && this.isOn(id) ? swapped : value
  }
}
