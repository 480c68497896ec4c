/** Requests as people and other languages write them. Each gives the result of the clean form, or names the cause. */
import { once } from 'node:events'
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { json, MillraceError } from 'millrace'
import { describe, expect, it } from 'vitest'
import { parseExactly } from '../../src/contract/codecs/exact-json.ts'
import { decodeText } from '../../src/http/input/body.ts'
import { membersOf } from '../../src/http/input/json.ts'
import { decodeToken, encodeToken } from '../../src/http/wire.ts'
import { refusal, served, socketPair } from '../support/http/client.ts'
import { expectStats, filled, memoryQueue } from '../support/queues.ts'
import { scaled } from '../support/scale.ts'

const CLEAN = '{"id":"é€","priority":5000,"payload":{"name":"Zoë €"}}'
const windows1252 = Buffer.from(CLEAN.replaceAll('€', '\x80'), 'latin1')
const type = (charset: string) => ({ 'content-type': `application/json; charset=${charset}` })
const coding = (name: string) => ({ 'content-encoding': name })
const nested = (depth: number, inner = '') => `${'['.repeat(depth)}${inner}${']'.repeat(depth)}`

type Form = [what: string, body: string | Buffer, headers?: Record<string, string>]

describe('a body', () => {
  it.each<Form>([
    ["curl's content type", CLEAN, { 'content-type': 'application/x-www-form-urlencoded' }],
    ['a BOM', `\ufeff${CLEAN}`],
    ['a charset that it does not use', CLEAN, type('ISO-8859-1')],
    ['indents', JSON.stringify(JSON.parse(CLEAN), null, '\t').replaceAll('\n', '\r\n')],
    ['escapes', CLEAN.replaceAll('€', '\\u20AC').replace('payload', 'p\\u0061yload')],
    ['a float', CLEAN.replace('5000', '5000.0')],
    ['an exponent', CLEAN.replace('5000', '5E+3')],
    ['17 digits', CLEAN.replace('{', '{"delayMs":-0.10000000000000001,')],
    ['nulls', CLEAN.replace('{', '{"key":null,"payloadBase64":null,"ttlMs":null,"headers":{"a":null},')],
    [
      'base64 beside null',
      CLEAN.replace(/{"name.*?}/, `null,"payloadBase64":"${btoa('{"name": "Zo\\u00eb \\u20ac"}')}"`),
    ],
    ['gzip', gzipSync(CLEAN), coding('GZIP')],
    ['deflate', deflateSync(CLEAN), coding('deflate')],
    ['brotli', brotliCompressSync(CLEAN), coding('br')],
  ])('with %s stores the same as the clean form', async (...[, body, headers]) => {
    const { queue } = memoryQueue()
    expect(await (await served(queue)).call('push', body, headers)).toMatchObject({ status: 200 })
    const { value } = await queue.peek()[Symbol.asyncIterator]().next()
    expect(value).toMatchObject({ id: 'é€', priority: 5_000, state: 'ready', key: undefined })
    expect([String(Buffer.from(value.bytes)), value.headers]).toEqual(['{"name":"Zoë €"}', {}])
  })

  it.each<Form>([
    ['no NaN', '{"payload": [NaN]}'],
    ['no Infinity', '{"payload": -Infinity}'],
    ['true, false and null', '{"payload": True}'],
    ['double quotes', "{'payload': 1}"],
    ['your shell', '{payload:1}'],
    ['No comma', '{"payload": "it\'s NaN",}'],
    ['no comments', '{"payload": 1 /* one */}'],
    ['a form', 'payload=1'],
    ['one object', '{"payload":1}\n{"payload":2}'],
    ['another kind of value', '[{"payload":1}]'],
    ['needs either payload', ''],
    ['push.delay_ms. The options are', '{"payload":1,"delay_ms":1}'],
    ['"payload" twice', '{"payload":1,"p\\u0061yload":2}'],
    ['"a" twice', '{"payload":[{"a":1,"b":{"a":1},"\\u0061":2}]}'],
    ['would become 1', '{"payload":1,"priority":1.0000000000000000001}'],
    ['would become 0', '{"payload":1,"delayMs":1e-400}'],
    ['push.key has half of a surrogate pair', '{"payload":1,"key":"\\ud83d"}'],
    ['push.headers has half', '{"payload":1,"headers":{"\\udc00":"a"}}'],
    ['push.headers has half', '{"payload":1,"headers":{"a":"\\udc00"}}'],
    ['more than 5000 levels', `{"payload":${nested(5_001)}}`],
    ['without line breaks', '{"payloadBase64":"MQ==\\n"}'],
    ['not JSON in UTF-8', `{"payloadBase64":"${btoa('"\xff"')}"}`],
    ['not UTF-8', windows1252],
    ['not UTF-8', Buffer.from(`\ufeff${CLEAN}`, 'utf16le')],
    ['save it as UTF-8', Buffer.from('{"payload":1}', 'utf16le')],
    ['set Content-Encoding', gzipSync(CLEAN)],
    ['"deflate"', gzipSync(CLEAN), coding('deflate')],
    ['"gzip"', CLEAN, coding('gzip')],
    ['"zstd"', Buffer.from('28b52ffd', 'hex'), coding('zstd')],
    ['"gzip"', gzipSync(CLEAN).subarray(0, 20), coding('gzip')],
  ])('is refused with the words: %s', async (...[cause, body, headers]) => {
    const { queue, backend } = memoryQueue()
    const reply = await (await served(queue)).call('push', body, headers)
    expect(reply).toMatchObject({ status: 400, body: { message: expect.stringContaining(cause) } })
    expect(await backend.queues()).toEqual([])
  })

  it('counts with the size that it has once it is decompressed', async () => {
    const { call } = await served(memoryQueue().queue, { maxBodyBytes: 1_000 })
    expect(await call('push', gzipSync(`{"payload":1}${' '.repeat(1_000)}`), coding('gzip'))).toMatchObject(
      refusal(413, 'LIMIT'),
    )
  })

  it.each(['', ' \r\n', 'null', '{"timeoutMs":null}'])('gives no argument as %j', async (body) => {
    const { call } = await served((await filled('a')).queue)
    expect((await call('receive', body)).body).toMatchObject({ payload: 'a' })
  })

  it('with half a surrogate pair in its reason leaves the claim alone', async () => {
    const { queue } = await filled('a')
    const { call, receive } = await served(queue)
    const { token } = await receive()
    expect(await call('fail', { token, reason: 'cut \ud83d' })).toMatchObject(refusal(400, 'INVALID_OPTION'))
    await expectStats(queue, { claimed: 1 })
  })

  it('may be as deep as the limit and then wide', async () => {
    const { call, text } = await served(memoryQueue().queue)
    const payload = nested(4_999, '[],'.repeat(20_000).slice(0, -1))
    await call('push', `{"payload":${payload}}`)
    expect((await text('receive', {})).includes(`"payload":${payload}`)).toBe(true)
  })
})

describe('a URL', () => {
  it.each(['peek/?limit=1', 'peek?limit=1.0', 'peek?limit=%31&state=', 'peek?limit=1&state=None&'])(
    'lists one message as %s',
    async (path) => {
      const { call } = await served((await filled('a', 'b')).queue)
      expect((await call(path)).body).toMatchObject({ messages: [{ payload: 'a' }] })
    },
  )

  it('takes None for a name', async () => {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'None' })
    expect((await (await served(queue)).call('explain?id=None')).body).toMatchObject({ state: 'ready' })
  })

  it('says that an action has no options', async () => {
    const { body } = await (await served(memoryQueue().queue)).call('stats?token=x')
    expect(body['message']).toBe('there is no option stats.token. This action has none')
  })

  it("takes Python's True", async () => {
    const { queue } = await filled('a', 'b')
    const stream = await (await served(queue)).listen('autoAck=True')
    expect([await stream.next(), await stream.next()]).toMatchObject([{ payload: 'a' }, { payload: 'b' }])
  })

  it.each([
    ['%C3%BC+5%25%2B', '"state":"ready"'],
    ['%c3%bc%205%%2b', '"state":"ready"'],
    ['ü', 'must be percent-encoded'],
    ['a b', 'is not valid HTTP/1.1'],
    ['a'.repeat(20_000), 'too long'],
  ])('names an id, or gets the cause: %#', async (id, answer) => {
    const { queue } = memoryQueue()
    await queue.enqueue('a', { id: 'ü 5%+' })
    const { client } = await socketPair((await served(queue)).server.url)
    client.write(`GET /queues/${queue.name}/explain?id=${id} HTTP/1.1\r\nHost: x\r\n\r\n`)
    expect(String(await once(client, 'data'))).toContain(answer)
  })

  it.each(['explain?id=caf%E9', 'stats?group=%ED%A0%80', '../caf%E9/stats'])(
    'must be UTF-8, unlike %s',
    async (path) => {
      const { body } = await (await served(memoryQueue().queue)).call(path)
      expect(body['message']).toContain('UTF-8')
    },
  )
})

describe('the parsers', () => {
  const runs = { seed: 1, numRuns: scaled(200) }
  const space = fc.constantFrom('', ' ', '\r\n', '\t')
  const number = fc.stringMatching(/^-?(0|[1-9]\d{0,25})(\.\d{1,25})?([eE][+-]?\d{1,3})?$/)
  const string = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: fc.constantFrom(...'"\\{}[]:, ') }))
  /** A value with white space, and the same without. */
  const { value } = fc.letrec<{ value: [string, string] }>((tie) => ({
    value: fc.oneof(
      { depthSize: 'small' },
      fc
        .oneof(number, string.map(JSON.stringify as (text: string) => string), fc.constantFrom('null', 'true'))
        .map((text): [string, string] => [text, text]),
      fc.tuple(fc.array(tie('value'), { maxLength: 4 }), space, fc.boolean()).map(([items, gap, isArray]) => {
        const write = (side: number, gap: string) => {
          const parts = items.map((item, at) => (isArray ? '' : `"${at}"${gap}:`) + gap + item[side])
          return `${isArray ? '[' : '{'}${parts.join(`${gap},`)}${gap}${isArray ? ']' : '}'}`
        }
        return [write(0, gap), write(1, '')] as [string, string]
      }),
    ),
  }))

  function answerOrRefusal(parse: () => void): void {
    try {
      parse()
    } catch (error) {
      if (!(error instanceof MillraceError)) throw error
    }
  }

  it('copy each value token for token', async () => {
    const copies = ([first, firstCopy]: string[], [second, secondCopy]: string[]) => {
      const members = [...membersOf(`{"a": ${first}, "b":${second} }`)].map(([name, bytes]) => [name, String(bytes)])
      expect(Object.fromEntries(members)).toEqual({ a: firstCopy, b: secondCopy })
    }
    await fc.assert(fc.property(value, value, copies), runs)
  })

  it('read a damaged body as JSON.parse does, or refuse it', async () => {
    const reads = ([text = '']: string[], at: number, damage: Uint8Array) => {
      const body = Buffer.from(`{"a":${text}}`)
      body.set(damage, at % body.length)
      answerOrRefusal(() => {
        const decoded = decodeText(body)
        const members = [...membersOf(decoded)].map(([name, bytes]) => [name, json().decode(bytes)])
        expect(Object.fromEntries(members)).toEqual(JSON.parse(decoded))
      })
    }
    await fc.assert(fc.property(value, fc.nat(), fc.uint8Array({ maxLength: 1 }), reads), runs)
  })

  it('take each number that JavaScript prints, and keep the digits of each whole number', async () => {
    const takes = (double: number, whole: bigint) => {
      expect(parseExactly(double.toExponential(), 'n')).toBe(double || 0)
      expect(String(parseExactly(String(whole), 'n'))).toBe(String(whole))
    }
    await fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), fc.bigInt(0n, 2n ** 56n), takes),
      runs,
    )
  })

  it('read a token, or refuse it', async () => {
    const forged = fc.array(fc.oneof(fc.string(), fc.nat(), fc.jsonValue()), { maxLength: 4 })
    const reads = (text: string) =>
      answerOrRefusal(() => {
        const token = decodeToken(text)
        expect(token).toEqual({ id: expect.any(String), token: expect.any(String), attempt: expect.any(Number) })
        expect(decodeToken(encodeToken(token))).toEqual(token)
      })
    const encoded = forged.map((parts) => Buffer.from(JSON.stringify(parts)).toString('base64url'))
    await fc.assert(fc.property(fc.oneof(fc.string(), encoded), reads), runs)
  })

  it('answer any arguments without a fault of the server, and without the key', async () => {
    const { text } = await served(memoryQueue().queue)
    const name = fc.constantFrom(
      'id',
      'limit',
      'state',
      'group',
      'token',
      'headers',
      'priority',
      'payload',
      '__proto__',
    )
    const part = fc.constantFrom('sesame-42', 'access_token=', 'key=', '=', '&', '?', '%', '%3D', '%FF', '+', '1', ';')
    const query = fc.array(fc.oneof(name, part), { maxLength: 6 }).map((parts) => parts.join(''))
    const body = fc.array(fc.tuple(name, value), { maxLength: 3 })
    const answers = async (action: string, query: string, members: [string, string[]][]) => {
      const json = `{${members.map(([name, [text]]) => `"${name}":${text}`).join()}}`
      const reply = await text(`${action}?${query}`, /push|ack/.test(action) ? json : undefined)
      expect(reply).not.toMatch(/sesame|INTERNAL/)
    }
    const action = fc.constantFrom('push', 'ack', 'peek', 'explain')
    await fc.assert(fc.property(action, query, body, answers), { ...runs, numRuns: runs.numRuns / 4 })
  })
})
