import { expect, it } from 'vitest'
import { describeReason } from '../../src/engine/reporting/describe.js'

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
