import { adaptive, mapPayload, mergeMap } from 'millrace'
import { marbles } from 'millrace/testing'
import { of } from 'rxjs'
import { expect, it } from 'vitest'
import { stopAt } from '../../support/pipelines.ts'

it('each step refuses more lanes than a heap can hold', () =>
  marbles(async ({ testQueue }) => {
    expect(() => mergeMap(String, 1e9)).toThrow('mergeMap.n must be a whole number from 1 to 1000000')
    expect(() => mapPayload(String, { concurrency: 1e9 })).toThrow('mapPayload.concurrency')
    for (const concurrency of [1e9, of(1e9)])
      await expect(testQueue('a').work(String, { concurrency })).rejects.toThrow(/concurrency .* to 1000000/)
  }))

it.each([1e9, of(1e9)])('the max of adaptive may be huge: %#', (max) =>
  marbles(async ({ testQueue }) => {
    const working = testQueue('a').work(String, { concurrency: adaptive({ max }), signal: stopAt(10) })
    expect(await working).toMatchObject({ acked: 1 })
  }),
)
