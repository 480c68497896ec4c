/** The warnings that belong to no queue. A process gets each of them once. */
import { handle, mergeMap } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { TestScheduler } from 'rxjs/testing'
import { expect, it, onTestFinished, vi } from 'vitest'
import { programOf } from '../../support/examples/recipes/excerpt.js'

function recordWarnings(): () => string[] {
  const { mock } = vi.spyOn(process, 'emitWarning').mockImplementation(() => {})
  return () => mock.calls.map(([text, { code }]) => `${code}: ${text}`)
}

it('an operator in the TestScheduler of RxJS names marbles', async () => {
  const warnings = recordWarnings()
  const subscribe = (source) => void source.pipe(rx.map(String), mergeMap(String, 2)).subscribe()
  await marbles(() => subscribe(rx.timer(1)))
  subscribe(rx.of(1))
  new TestScheduler(() => {}).run(
    ({ cold }) =>
      void cold('a')
        .pipe(rx.mergeMap(handle(rx.of)))
        .subscribe(),
  )
  expect(warnings()).toEqual([])
  for (const marble of ['a|', 'b|']) new TestScheduler(() => {}).run(({ cold }) => subscribe(cold(marble)))
  expect(warnings()).toEqual([expect.stringMatching(/^MILLRACE_TEST_SCHEDULER: .*marbles\(\)/)])
})

it('the fake timers of the manual skip a delay, and cause no warning', async () => {
  const warnings = recordWarnings()
  onTestFinished(() => void vi.useRealTimers())
  await programOf({ page: 'manual/testing', from: 'vi.useFakeTimers' })({ vi, expect, memoryBackend })
  expect(warnings()).toEqual([])
})
