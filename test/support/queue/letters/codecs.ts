/** Codecs as users write them, for any release. A written store has letters in their formats, so never change one. */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import { deserialize, serialize } from 'node:v8'
import { gunzipSync, gzipSync } from 'node:zlib'

const KEY = Buffer.alloc(32, 7)
const INSTANT = /^[+-]?\d{4,6}-\d\d-\d\dT[\d:.]+Z$/
const write = (value) => Buffer.from(JSON.stringify(value))
const read = (stored, reviver?) => JSON.parse(Buffer.from(stored).toString(), reviver)
const reviveDate = (_, value) => (typeof value === 'string' && INSTANT.test(value) ? new Date(value) : value)

function onlyBytes(value) {
  if (!(value instanceof Uint8Array)) throw new TypeError('this codec takes only bytes')
  return value
}

/** The codecs for orders, with the `json` of one release. */
export function codecsOfValues({ json }) {
  const gzip = {
    name: 'gzip',
    encode: (value) => gzipSync(write(value)),
    decode: (stored) => read(gunzipSync(stored)),
  }
  return {
    json: json(),
    loose: json({ strict: false }),
    gzip,
    'strict gzip': { ...gzip, name: 'strict gzip', encode: (value) => gzipSync(json().encode(value)) },
    // Returns the bytes in a payload as a view of the stored message.
    v8: { name: 'v8', encode: serialize, decode: deserialize },
    // JSON in a wrapping that names the dates, as superjson writes it.
    wrapped: {
      name: 'wrapped',
      encode: (value) => write({ value, dates: Object.keys(value).filter((name) => value[name] instanceof Date) }),
      decode(stored) {
        const { value, dates } = read(stored)
        for (const name of dates) value[name] = new Date(value[name])
        return value
      },
    },
    // Plain JSON, whose dates the decoder recognises.
    revived: {
      name: 'revived',
      encode: write,
      decode: (stored) => read(stored, reviveDate),
    },
    // Async encryption, in an envelope of JSON that is new at each call.
    sealed: {
      name: 'sealed',
      async encode(value) {
        const iv = randomBytes(12)
        const cipher = createCipheriv('aes-256-gcm', KEY, iv)
        const data = Buffer.concat([cipher.update(serialize(value)), cipher.final()])
        return write([iv, data, cipher.getAuthTag()].map((part) => part.toString('base64')))
      },
      async decode(stored) {
        const [iv, data, tag] = read(stored).map((part) => Buffer.from(part, 'base64'))
        const decipher = createDecipheriv('aes-256-gcm', KEY, iv).setAuthTag(tag)
        return deserialize(Buffer.concat([decipher.update(data), decipher.final()]))
      },
    },
  }
}

/** The codecs for files, with the `bytes` of one release. */
export function codecsOfFiles({ bytes }) {
  const applyKey = (data) => new Uint8Array(createCipheriv('aes-256-ctr', KEY, Buffer.alloc(16)).update(data))
  return {
    bytes: bytes(),
    'zipped file': {
      name: 'zipped file',
      encode: (file) => gzipSync(onlyBytes(file)),
      decode: (stored) => new Uint8Array(gunzipSync(stored)),
    },
    // A cipher without a signature decodes any bytes.
    'ciphered file': { name: 'ciphered file', encode: (file) => applyKey(onlyBytes(file)), decode: applyKey },
  }
}

/** Raw bytes, two of which happen to have the format of a codec. */
export const FILES = {
  binary: Uint8Array.of(0, 49, 255),
  json: new Uint8Array(write({ amount: 25 })),
  zipped: new Uint8Array(gzipSync('25')),
}
