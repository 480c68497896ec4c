import * as fc from 'fast-check'
import { consume, deadLetter, json, pipe } from 'millrace'
import { describe, expect, it } from 'vitest'
import { memoryQueue, queueOn } from '../support/queues.ts'

const textOf = (value: unknown) => Buffer.from(json().encode(value)).toString()
const nested = (depth: number, inner = '1') => `${'{"a":'.repeat(depth)}${inner}${'}'.repeat(depth)}`

describe('json()', () => {
  it('gives every JSON value back, at any depth and beside -0', async () => {
    const roundTrip = (value: unknown, depth: number) => {
      const text = nested(depth, `[${JSON.stringify(value)},-0]`)
      expect(textOf(JSON.parse(text))).toBe(text)
      expect(json().decode(json().encode(value))).toEqual(value)
    }
    await fc.assert(fc.property(fc.jsonValue({ stringUnit: 'binary' }), fc.nat(100), roundTrip), { seed: 1 })
  })

  it('takes 5 000 levels, refuses more, and still reads more', () => {
    expect(textOf(JSON.parse(nested(5_000)))).toBe(nested(5_000))
    const deeper = json().decode(Buffer.from(nested(5_001)))
    expect(() => json().encode(deeper)).toThrow('payload has more than 5000 levels')
  })

  it('takes toJSON and __proto__ as the names of data', () => {
    const text = '{"toJSON":1,"__proto__":{"a":"\\ud800"}}'
    expect(textOf(JSON.parse(text))).toBe(text)
  })

  it('refuses an array that would write itself as another value', () => {
    expect(() => json().encode({ list: Object.assign([1], { toJSON: () => 2 }) })).toThrow('payload.list is')
  })

  it('takes one object in two places, and leaves out undefined', () => {
    const shared = { zero: -0, absent: undefined }
    expect(textOf([shared, shared])).toBe('[{"zero":-0},{"zero":-0}]')
  })
})

describe('a number with more digits than JavaScript holds', () => {
  const text = '[1234567890123456789,1e400]'
  const verbatim = { name: 'json', encode: (text: string) => Buffer.from(text), decode: String }
  const schema = { '~standard': { version: 1 as const, vendor: 'test', validate: (value: unknown) => ({ value }) } }

  it.each([{}, { schema }])('reaches a handler as a string, and deadLetter({ to }) whole: %o', async (more) => {
    const { queue, backend } = memoryQueue<unknown>(more)
    await queueOn(backend, { codec: verbatim }, queue.name).enqueue(text)
    const to = queueOn<unknown>(backend, more)
    const seen: unknown[] = []
    const flow = pipe(queue.source({ until: 'empty' }), deadLetter({ to, when: () => true }))
    await consume(flow, ({ payload }) => Promise.reject(seen.push(payload)), { onFailure() {} })
    expect(seen).toEqual([['1234567890123456789', Number.POSITIVE_INFINITY]])
    expect(await queueOn(backend, { codec: verbatim }, to.name).tryTake()).toBe(text)
  })
})
