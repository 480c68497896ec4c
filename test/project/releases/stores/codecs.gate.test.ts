/** The routed letters that a release has left in `live/children/fill-codecs.js`. */
import { bytes, json, Queue } from 'millrace'
import { describe, expect, it } from 'vitest'
import { KINDS, startStores } from '../../../support/releases/stores/stores.ts'
import { WITH_LETTER_FORMATS, WITH_NAMED_CODECS } from '../../../support/releases/versions.ts'
import { ignoreStalls } from '../../../support/steady-clock.ts'
import { tripsOf } from '../live/children/fill-codecs.js'

ignoreStalls()

const { written } = await startStores({ withPostgres: true })

const TRIPS = Object.entries(tripsOf({ bytes, json })).map(([name, trip]) => ({ name, ...trip }))
const STORES = WITH_LETTER_FORMATS.flatMap((release) => [...KINDS, 'postgres'].map((kind) => [kind, release]))

describe.each(STORES)('on %s, in a store of %s', (kind, release) => {
  it.each(TRIPS)('a letter of $name returns whole', async ({ name, own, other, payload, mark }) => {
    const backend = (await written(`${release}-codecs`, kind)).backend()
    const home = new Queue(name, { backend, codec: own })
    const from = new Queue(`${name}-refused`, { backend, codec: other })
    expect((await from.peekPage({ state: 'ready' })).items).toMatchObject([
      {
        headers: {
          'millrace-transformed': mark || (WITH_NAMED_CODECS.includes(release) ? `stored as ${own.name}` : ''),
        },
      },
    ])

    expect(await home.deadLetters.requeueAll({ from })).toEqual({ requeued: 1, left: [] })
    expect(await home.take()).toEqual(payload)
  })
})
