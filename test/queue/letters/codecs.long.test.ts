/** A fixed sample of the round trips of dead letters, on each server. `play-trip.ts` has the property. */
import * as fc from 'fast-check'
import { it } from 'vitest'
import { TRIPS_OF_OWN_JSON, trips } from '../../support/queue/letters/trips.ts'
import { startStores } from '../../support/releases/stores/stores.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { playTrip } from './play-trip.ts'

ignoreStalls()

const { empty } = await startStores({ withPostgres: true })

// A server stores bytes and headers. So the sample has only letters that move between two codecs.
const betweenCodecs = trips.filter(
  ({ backends, wayOut, homeCodec, otherCodec }) =>
    !backends.endsWith('memory') && wayOut !== 'own' && homeCodec !== otherCodec,
)
const SAMPLE = await fc.sample(betweenCodecs, { seed: 1, numRuns: 60 })

it.each(['redis', 'postgres', 'etcd'])(
  'on %s a dead letter returns as it has left, or its sender is told',
  { timeout: 300_000 },
  async (kind) => {
    const placeOn = ({ url, backend }) => ({ url, backend: backend() })
    const store = empty(kind)
    const first = placeOn(store)
    const others = { 'one store': first, 'one store twice': placeOn(store), 'two stores': placeOn(empty(kind)) }
    for (const trip of [...TRIPS_OF_OWN_JSON, ...SAMPLE])
      await playTrip(trip, [first, others[trip.backends]]).catch((cause) => {
        throw new Error(`this trip has failed: ${fc.stringify(trip)}`, { cause })
      })
  },
)
