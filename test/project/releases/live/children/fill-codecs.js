/**
 * Leaves a routed letter with each mark of its format, on any release from dfe95eff on. `stores/codecs.ts` continues from there.
 * Stored letters need these codecs, so never change one.
 */

const write = (value) => Buffer.from(JSON.stringify(value))
const read = (stored) => JSON.parse(Buffer.from(stored).toString())

/** Stores a date in a wrapping of JSON, which a queue of `json()` would take for the payload. */
const wrapped = {
  name: 'wrapped',
  encode: (date) => write({ ms: date.getTime() }),
  decode: (stored) => new Date(read(stored).ms),
}

/** Stores bytes behind a first byte. */
const framed = {
  name: 'framed',
  encode: (file) => Uint8Array.of(1, ...file),
  decode: (stored) => Uint8Array.from(stored).slice(1),
}

const lacksKey = () => {
  throw new Error('no key')
}

/** For each first queue: its codec, the codec of its router if that differs, the codec of the other queue, and the letter. */
export const tripsOf = ({ bytes, json }) => ({
  dates: { own: wrapped, other: json(), payload: new Date(0), mark: 'stored as wrapped' },
  files: { own: framed, other: bytes(), payload: Uint8Array.of(1, 2), mark: 'stored as bytes' },
  undecoded: {
    own: framed,
    router: { ...framed, decode: lacksKey },
    other: bytes(),
    payload: Uint8Array.of(3),
    mark: '',
  },
})

export async function fillCodecs(millrace, backend) {
  const { Queue, deadLetter, drain, mergeMap, pipe } = millrace
  const fail = mergeMap(() => Promise.reject(new Error('no funds')), 1)

  for (const [name, { own, router = own, other, payload }] of Object.entries(tripsOf(millrace))) {
    await new Queue(name, { backend, codec: own }).enqueue(payload, { id: 'a' })
    const home = new Queue(name, { backend, codec: router })
    const to = new Queue(`${name}-refused`, { backend, codec: other })
    const all = name !== 'files'
    await drain(pipe(home.source(), deadLetter({ to, when: () => true, all }), fail), { onFailure() {} })
  }
}
