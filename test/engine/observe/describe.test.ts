import { BackendError } from 'millrace'
import { expect, it } from 'vitest'
import { describeReason, topOfStack } from '../../../src/engine/observe/causes/describe.ts'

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

const errorWith = (message: string, fields: object) => Object.assign(new Error(message), fields)
const refused = (host: string) => errorWith(`connect ECONNREFUSED ${host}:80`, { code: 'ECONNREFUSED' })
const bothRefused = Object.assign(new AggregateError(['::1', '127.0.0.1'].map(refused)), { code: 'ECONNREFUSED' })
const BOTH = 'AggregateError [Error: connect ECONNREFUSED ::1:80; Error: connect ECONNREFUSED 127.0.0.1:80]'
const circular = { status: 503, request: { password: 'secret', response: {} } }
circular.request.response = circular
const ownMember = new AggregateError([], 'round')
ownMember.errors.push(ownMember)

it.each<[string, unknown]>([
  [BOTH, bothRefused],
  [`TypeError: fetch failed, because of ${BOTH}`, new TypeError('fetch failed', { cause: bothRefused })],
  ['AggregateError: all [1; 2; 3; and 2 more]', new AggregateError([1, 2, 3, 4, 5], 'all')],
  ['AggregateError: round', ownMember],
  ['Error: socket hang up (code ECONNRESET)', errorWith('socket hang up', { code: 'ECONNRESET' })],
  ['Error: no (code card_declined, status 402)', errorWith('no', { code: 'card_declined', statusCode: 402 })],
  ['Error: no (status 429)', errorWith('no', { response: { status: 429, headers: { cookie: 'secret' } } })],
  ['Error: no (status 403)', errorWith('no', { $metadata: { httpStatusCode: 403 } })],
  ['Error: job 17 (code 1)', errorWith('job 17', { code: 1 })],
  ['Error: killed (signal SIGKILL)', errorWith('killed', { code: null, signal: 'SIGKILL' })],
  ['Error: no (code 23505)', { message: 'no', code: '23505' }],
  ['Error: a: b, because of Error: b (code X)', new Error('a: b', { cause: errorWith('b', { code: 'X' }) })],
  ['Error: two [Error: close; work]', errorWith('two', { error: new Error('close'), suppressed: 'work' })],
  ['Error: to.0: Required', errorWith('[\n  {', { issues: [{ path: ['to', 0], message: 'Required' }] })],
  ['Error: {"to":"missing"}', { message: { to: 'missing' } }],
  ['OutOfStock', new (class OutOfStock extends Error {})()],
  ['TimeoutError: late', new DOMException('late', 'TimeoutError')],
  ['BackendError: no', new BackendError('no')],
  ['Response (status 503)', new Response(null, { status: 503 })],
  ['{"id":"7","error":"Error: no"}', { id: 7n, error: new Error('no') }],
  ['{ status: 503, request: [Object] }', circular],
  ["Map(1) { 'to' => 'missing' }", new Map([['to', 'missing']])],
  ['NaN', Number.NaN],
])('describes %s', (text, thrown) => {
  expect(describeReason(thrown)).toBe(text)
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
