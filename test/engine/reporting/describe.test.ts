import { expect, it } from 'vitest'
import { describeReason, topOfStack } from '../../../src/engine/reporting/describe.js'

it('describes an error with its causes, each once', () => {
  const refused = new Error('connect ECONNREFUSED 127.0.0.1:80')
  const failed = new TypeError('fetch failed', { cause: refused })
  expect(describeReason(failed)).toBe('TypeError: fetch failed, because of Error: connect ECONNREFUSED 127.0.0.1:80')
  expect(describeReason(new Error(`no page: ${refused.message}`, { cause: refused }))).toBe(
    'Error: no page: connect ECONNREFUSED 127.0.0.1:80',
  )
})

it('describes an error that is its own cause', () => {
  const error = new Error('round')
  error.cause = error
  expect(describeReason(error)).toBe('Error: round')
})

it('takes five short frames of a stack, and none that the message quotes', () => {
  function ship() {
    return new Error('the child said:\n    at quoted (child.js:1:1)')
  }
  expect(topOfStack(ship())).toMatch(/^at ship \(.*describe\.test\.ts/)
  const stack = `Error: no${`\n    at ${'x'.repeat(1_000)}`.repeat(9)}`
  expect(topOfStack({ message: 'no', stack }).split('\n')).toEqual(Array(5).fill(`at ${'x'.repeat(297)}`))
})

it.each([undefined, null, 'text', 7, { stack: 7 }, { message: 'no' }])('finds no stack in %o', (thrown) => {
  expect(topOfStack(thrown)).toBe('')
})
