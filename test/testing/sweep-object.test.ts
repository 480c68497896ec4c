import { mergeMap, pipe } from 'millrace'
import { type CancelSweep, cancelSweep } from 'millrace/testing'
import { expect, it } from 'vitest'

it('a sweep may be an instance of a class', async () => {
  class FailsB implements CancelSweep<string> {
    readonly arrivals = 'ab'
    readonly frames = 2
    readonly ways = ['stop'] as const
    readonly #failing = 'b'

    scenario(source) {
      return pipe(
        source,
        mergeMap(({ id }) => (id === 'b' ? Promise.reject(new Error('bad')) : undefined), 1),
      )
    }

    mayFail(id: string) {
      return id === this.#failing
    }
  }
  expect((await cancelSweep(new FailsB())).runs).toBeGreaterThan(0)
})
