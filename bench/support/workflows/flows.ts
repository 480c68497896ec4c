/** The flows that all contenders run, and the work of their steps. */
import assert from 'node:assert/strict'

export const LANES = 50

export interface Flow {
  /** `'fan'`: each child adds 1 to its number, and the parent sums them up. `'chain'`: each step adds 1 to the last result. */
  readonly shape: 'fan' | 'chain'
  readonly size: number
}

/** A contender whose workers run. */
export interface Product {
  readonly name: string
  /** Starts a run, and fulfils with its result. */
  run(flow: Flow): Promise<unknown>
  /** The calls of scripts that its Redis has served so far. */
  calls?(): Promise<number>
  close(): Promise<void>
}

export const numbers = (length: number): number[] => Array.from({ length }, (_, number) => number)
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

export async function runChecked(product: Product, flow: Flow): Promise<void> {
  const { shape, size } = flow
  assert.equal(await product.run(flow), shape === 'fan' ? sum(numbers(size)) + size : size, product.name)
}

export async function addOne(value: number): Promise<number> {
  return value + 1
}

/** The function of a workflow, with the contender's own kind of step. */
export async function play(
  { shape, size }: Flow,
  step: (name: string, value: number) => Promise<number>,
): Promise<number> {
  if (shape === 'fan') return sum(await Promise.all(numbers(size).map((at) => step(`step ${at}`, at))))
  let last = 0
  for (const at of numbers(size)) last = await step(`step ${at}`, last)
  return last
}

/** Hands results from a worker to their callers in memory. That saves a peer its poll, or the wait for an event. */
export class Callers {
  readonly #resolvers: ((result: number) => void)[] = []

  wait(start: (caller: number) => Promise<unknown>): Promise<number> {
    return new Promise((resolve, reject) => void start(this.#resolvers.push(resolve) - 1).catch(reject))
  }

  answer(caller: number, result: number): number {
    this.#resolvers[caller]?.(result)
    return result
  }
}
