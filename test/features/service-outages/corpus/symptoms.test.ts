/** What Millrace reads from each recorded error. */
import { describe, expect, it } from 'vitest'
import { namesAddress } from '../../../../src/engine/recovery/symptoms/addresses.ts'
import { symptomOf } from '../../../../src/engine/recovery/symptoms/symptoms.ts'
import { CORPUS, type Entry, HIDDEN_BAD, PAYLOAD } from './corpus.ts'

const titleOf = ({ client, what }: Entry) => `${client}: ${what}`
const errorWith = (message: string, fields: object) => Object.assign(new Error(message), fields)

it.each([
  ['a refused connection means that the service is down', ({ what }) => what === 'refused', 'down'],
  ['a failing resolver means that the service is down', ({ what }) => what === 'resolver fails', 'down'],
  [
    'a broken stream, session or body may be an outage',
    ({ what, truth }) => what.startsWith('HTTP/') && /blip|busy/.test(truth),
    'unclear',
  ],
  ['wrong credentials look like no outage', ({ what }) => what === 'credentials', undefined],
])('under each client, %s', (_, isChosen, expected) => {
  const chosen = CORPUS.filter(isChosen)
  expect(chosen.length).toBeGreaterThan(10)
  expect(chosen.filter(({ error }) => symptomOf(error, PAYLOAD) !== expected).map(titleOf)).toEqual([])
})

it('a bad message looks like no outage, unless its client hides the cause', () => {
  const bad = CORPUS.filter(({ truth }) => truth === 'bad')
  expect(bad.filter(({ error }) => symptomOf(error, PAYLOAD)).map(titleOf)).toEqual(HIDDEN_BAD)
})

it('a crash or an internal error never clears the message, which may have caused it', () => {
  const chosen = CORPUS.filter(({ what }) => what === 'killed in mid-call' || what === 'internal error')
  expect(chosen.filter(({ error }) => symptomOf(error) === 'down').map(titleOf)).toEqual([])
})

it.each([
  ['too many parts', 'down'],
  ['too many queries', 'down'],
  ['memory limit', 'unclear'],
])('after "%s" of ClickHouse, the service is %s', (what, expected) => {
  const entry = CORPUS.find((each) => titleOf(each) === `clickhouse: ${what}`)
  expect(symptomOf(entry?.error)).toBe(expected)
})

describe('the words of a payload', () => {
  const WORDS = ['Login timed out', 'connect ECONNREFUSED 10.0.0.1:80', 'HTTP 503', 'LOADING dock', 'Bad Gateway']

  it.each(WORDS)('make no outage of an error that quotes "%s"', (note) => {
    const payload = { rows: [{ note }] }
    for (const text of [`${note} is no state`, `invalid: ${JSON.stringify(payload)}`])
      expect(symptomOf(new Error(text), payload)).toBeUndefined()
  })

  it('hide no recorded outage', () => {
    const outages = CORPUS.filter(({ truth }) => truth !== 'bad')
    expect(outages.filter(({ error }) => symptomOf(error, WORDS) !== symptomOf(error)).map(titleOf)).toEqual([])
  })

  it('hide no error that a handler has noted in the payload', () => {
    const error = new Error('Connection terminated unexpectedly')
    expect(symptomOf(error, { lastError: error.message })).toBe('unclear')
  })

  it.each(['cause', 'meta', 'row'])('are no codes of an error that carries the payload as its %s', (field) => {
    const payload = { status: 503 }
    expect(symptomOf(errorWith('invalid', { [field]: payload }), payload)).toBeUndefined()
  })
})

describe('the text "fetch failed"', () => {
  it.each(['fetch failed', 'Request error: fetch failed', 'got TypeError: fetch failed while sending'])(
    'may be an outage if a client has dropped its cause: %s',
    (text) => {
      expect(symptomOf(new Error(text))).toBe('unclear')
      expect(symptomOf(new Error('not sent', { cause: new Error(text) }))).toBe('unclear')
    },
  )

  it.each([
    ['its cause is no outage', new TypeError('fetch failed', { cause: new Error('redirect count exceeded') })],
    ['a server has rejected the call', errorWith('image: fetch failed', { status: 400 })],
    ['it is a part of other words', new Error('avatar fetch failed')],
    ['it goes on with a reason', new Error('fetch failed: 404')],
  ])('is no outage if %s', (_, error) => expect(symptomOf(error)).toBeUndefined())
})

it('a final answer of a mail server is no outage, whatever its text', () => {
  const error = errorWith('554 5.7.1 Service unavailable; host blocked', { responseCode: 554, command: 'RCPT TO' })
  expect(symptomOf(error)).toBeUndefined()
})

it('a wrapper with the status 400 hides no lost connection inside it', () => {
  expect(symptomOf(errorWith('not saved', { status: 400, cause: new Error('Connection terminated') }))).toBe('unclear')
})

it('an error and a payload may contain themselves', () => {
  const [error, payload] = [new Error('timed out'), { bytes: Buffer.alloc(9) }]
  expect(symptomOf(Object.assign(error, { parent: error }), Object.assign(payload, { payload }))).toBe('unclear')
})

describe('a dead address', () => {
  const unknown = errorWith('no', { code: 'ENOTFOUND', hostname: 'shop.example' })
  const closed = (address: string, port: number) => errorWith('no', { code: 'ECONNREFUSED', address, port })

  it.each(CORPUS.filter(({ truth }) => truth === 'address'))('is found under $client: $what', ({ error }) => {
    const urls = ['https://typo.invalid/hook', 'http://127.0.0.1:34647/hook']
    expect([urls, ['https://other.invalid']].map((payload) => namesAddress(error, payload))).toEqual([true, false])
    expect(symptomOf(error, urls)).toBe('down')
  })

  it.each([
    [{ hook: { url: 'https://me@SHOP.example/a' } }, true, unknown],
    [{ url: new URL('https://shop.example') }, true, unknown],
    ['7,https://shop.example,paid', true, unknown],
    [{ host: 'shop.example' }, true, unknown],
    ['https://my.shop.example', false, unknown],
    ['ann@shop.example', false, unknown],
    ['db', false, errorWith('no', { code: 'ENOTFOUND', hostname: 'db' })],
    ['https://10.0.0.1/a', true, closed('10.0.0.1', 443)],
    ['http://[::1]:81', true, closed('::1', 81)],
    [{ host: '10.0.0.1', port: 22 }, true, closed('10.0.0.1', 22)],
    ['http://localhost:81', true, new AggregateError([closed('::1', 81), closed('127.0.0.1', 81)])],
    [{ ip: '10.0.0.1' }, false, closed('10.0.0.1', 5432)],
    ['order:5432', false, closed('10.0.0.1', 5432)],
    ['http://10.0.0.2:81', false, closed('10.0.0.1', 81)],
    ['https://shop.example/logo.png', false, closed('10.0.0.1', 443)],
  ])('is named by %j: %s', (payload, expected, error) => expect(namesAddress(error, payload)).toBe(expected))
})
