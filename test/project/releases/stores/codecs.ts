/** The routed letters that a release has left in `live/children/fill-codecs.js`. */
import { bytes, json, Queue } from 'millrace'
import { expect, it } from 'vitest'
import type { Kind, Written } from '../../../support/releases/stores/stores.ts'
import { WITH_NAMED_CODECS } from '../../../support/releases/versions.ts'
import { tripsOf } from '../live/children/fill-codecs.js'

const TRIPS = Object.entries(tripsOf({ bytes, json })).map(([name, trip]) => ({ name, ...trip }))

export function testCodecs(written: Written, kind: Kind, release: string): void {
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
}
