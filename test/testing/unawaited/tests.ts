/** Marble tests without `await`. Each title says how its test must end. */
import assert from 'node:assert/strict'
import { mergeMap, pipe } from 'millrace'
import { cancelSweep, type MarbleHelpers, marbles } from 'millrace/testing'
import { asyncScheduler, delay, of } from 'rxjs'

const expecting =
  (results: string) =>
  ({ testQueue, expectObservable }: MarbleHelpers) => {
    const work = mergeMap(() => of('x').pipe(delay(2)), 1)
    expectObservable(pipe(testQueue('a|').source(), work)).toBe(results)
  }
const right = expecting('--(x|)')
const wrong = expecting('(x|)')

export function register(it: (title: string, body: () => void | Promise<void>) => unknown): void {
  it('fails: wrong marbles', () => {
    void marbles(wrong)
  })
  it('passes: right marbles', () => {
    void marbles(right)
  })
  it('passes: the next test has real time', async () => {
    await new Promise(setImmediate)
    assert.ok(asyncScheduler.now() > Date.UTC(2020))
  })
  it('fails: wrong marbles between right ones', () => {
    for (const test of [right, wrong, right]) void marbles(test)
  })
  it('fails: a body that throws', () => {
    void marbles(() => assert.fail('mine'))
  })
  it('fails: wrong marbles', () => {
    void marbles(wrong)
  })
  it('passes: a sweep that loses nothing', () => {
    void cancelSweep({ arrivals: 'a', frames: 1, scenario: (source) => source })
  })
  it('fails: a sweep that loses a message', () => {
    void cancelSweep({ arrivals: 'a', frames: 1, scenario: (source) => source, handle: (d) => d.deadLetter('lost') })
  })
  it('passes: a failure that the test expects, however late', async () => {
    const failing = marbles(wrong)
    await marbles(right)
    await assert.rejects(failing, /marbles differ/)
  })
  it('fails: wrong marbles in the last test of the file', () => {
    void marbles(wrong)
  })
}
